/** What one failover keeps: sessions, API tokens, used codes, idempotency keys and images. Each test is the next stage. */
import { beforeAll, expect, test, describe } from 'vitest';
import type { ReplyOf } from '@proxpanel/contracts/api/endpoints';
import { noisePng } from '@proxpanel/panel/testing/png';
import { createAuthenticatorApp } from '@proxpanel/testbed/authenticator-app';
import type { PanelClient } from '@proxpanel/testbed/panel-client';
import type { TestServer } from '@proxpanel/testbed/server';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { promoteWhenLost } from '../support/promotions.ts';
import {
  idOf,
  isInDatabase,
  meStatus,
  refresh,
  refusals,
  signIn,
  signOut,
  waitUntilRefused,
  type SignedIn,
} from '../support/sessions.ts';
import { cli } from '../support/command-line.ts';
import { addAdminWithFactor, SECRET, signInWithCode } from '../support/second-factor.ts';
import { putImage, sha256Of, shownHash, waitForImage } from '../support/uploads.ts';
import { sharedPair } from '../support/shared-pair.ts';

const app = createAuthenticatorApp(SECRET);
const images = [
  ['logo', noisePng(60, 40)],
  ['login_background', noisePng(300, 300)],
] as const;

let main: TestServer;
let secondary: TestServer;
let panel: PanelClient;
let sessions: Record<'ended' | 'ofMain' | 'ofSecondary', SignedIn>;
/** Sessions that the secondary began and renewed while main was dead. */
let meanwhile: Record<'begun' | 'renewed', SignedIn>;
let apiTokens: string[];
let recoveryCodes: string[];
let usedCodes: string[];
let sale: unknown;
/** The id under which the old main has listed it. */
let mistake: string | undefined;

const bearer = (token: string) => ({ headers: { authorization: `Bearer ${token}` } });
const sell = (on: PanelClient) =>
  on.post('/api/subscribers', { username: 'keyed' }, { headers: { 'idempotency-key': 'sale 1' } });
const tryApiTokens = () =>
  Promise.all(apiTokens.map(async (token) => (await panel.get('/api/cluster/status', bearer(token))).status));
const tryUsedCodes = async () => [
  await signInWithCode(secondary, 'dana', usedCodes[0]),
  await signInWithCode(secondary, 'dana', usedCodes[1]),
];
const storedSignIns = (session: SignedIn) =>
  secondary.postgres.query('SELECT FROM sign_ins WHERE jti = $1', [idOf(session)]);

beforeAll(async () => {
  const pair = await sharedPair();
  const { onePanel: admin } = pair;
  ({ one: main, other: secondary, otherPanel: panel } = pair);
  sale = await admin.expectOk(sell(admin));
  await main.postgres.query("INSERT INTO subscribers (username) VALUES ('by-mistake-1'), ('by-mistake-2')");
  mistake = (await admin.expectOk(admin.get<ReplyOf<'listMassChanges'>>('/api/subscriber-changes'))).rows[0]?.id;
  const createToken = async (name: string): Promise<string> => {
    const body = { name, scopes: ['cluster:read'], own_password: main.adminPassword };
    return (await admin.expectOk(admin.post<ReplyOf<'createToken'>>('/api/cluster/tokens', body))).token;
  };
  apiTokens = [await createToken('kept'), await createToken('leaked')];
  await waitFor(tryApiTokens, { describe: 'the tokens to be replicated', until: (seen) => seen.join() === '200,200' });
  for (const [kind, image] of images) await putImage(admin, kind, image);
  for (const [kind, image] of images) await waitForImage(secondary, kind, image);
  recoveryCodes = await addAdminWithFactor(pair, 'dana', app);
  sessions = { ended: await signIn(main), ofMain: await signIn(main), ofSecondary: await signIn(secondary) };
  await waitFor(async () => (await storedSignIns(sessions.ofMain)).length === 1, {
    describe: 'the session to be replicated',
  });
  await signOut(main, sessions.ended);
  await waitFor(() => isInDatabase(secondary, sessions.ended), { describe: 'the sign-out to be replicated' });
  await main.kill();
});

test('without main, the secondary begins and renews sessions, and takes each code once', async () => {
  const { token } = await panel.expectOk(refresh(secondary, sessions.ofMain));
  meanwhile = { begun: await signIn(secondary), renewed: { ...sessions.ofMain, token } };
  expect(await meStatus(secondary, meanwhile.renewed)).toBe(200);
  usedCodes = [await app.nextCode(), recoveryCodes[0] ?? ''];
  expect(await tryUsedCodes()).toEqual(['signed in', 'signed in']);
  expect(await tryUsedCodes()).toEqual(['WRONG_CODE', 'WRONG_CODE']);
});

test('API tokens, their revocation and used codes outlast a restart without the database', async () => {
  await secondary.postgres.stop();
  expect((await cli(secondary, 'token', 'revoke', 'leaked')).exitCode).toBe(0);
  await secondary.bff.restart();
  expect(await tryApiTokens()).toEqual([200, 401]);
  await secondary.postgres.start();
  await panel.signIn();
  expect(await tryUsedCodes()).toEqual(['WRONG_CODE', 'WRONG_CODE']);
});

describe('on the new main', () => {
  beforeAll(() => promoteWhenLost(panel));

  test('open sessions go on, and an ended one stays ended', async () => {
    expect(await refusals(secondary, sessions.ended)).toEqual([401, 401]);
    for (const session of [sessions.ofMain, sessions.ofSecondary])
      expect(await refusals(secondary, session)).toEqual([200, 200]);
    const write = await panel.post(
      '/api/subscribers',
      { username: 'by-an-old-session' },
      bearer(meanwhile.renewed.token),
    );
    expect(write.status).toBe(201);
  });

  test('the list has the sessions of the lost main, and those begun without it', async () => {
    await expect.poll(() => storedSignIns(meanwhile.begun)).toHaveLength(1);
    const list = await panel.expectOk(
      panel.get<ReplyOf<'listSessions'>>('/api/auth/sessions', bearer(meanwhile.begun.token)),
    );
    expect(list.sessions.map(({ id }) => id)).toEqual(
      expect.arrayContaining([sessions.ofMain, meanwhile.begun].map(idOf)),
    );
  });

  test('a change of the old main can be undone, and a repeat gets the counts', async () => {
    const undo = () =>
      panel.post(`/api/subscriber-changes/${mistake}/undo`, {}, { headers: { 'idempotency-key': 'undo 1' } });
    expect((await undo()).body).toMatchObject({ counts: { removed: 2 }, examples: [{}, {}] });
    expect((await undo()).body).toMatchObject({ counts: { removed: 2 }, examples: [] });
  });

  test('an API token works, and a revoked one does not', async () => {
    expect(await tryApiTokens()).toEqual([200, 401]);
  });

  test('used codes stay used, and another recovery code works', async () => {
    expect(await tryUsedCodes()).toEqual(['WRONG_CODE', 'WRONG_CODE']);
    expect(await signInWithCode(secondary, 'dana', recoveryCodes[1])).toBe('signed in');
  });

  test("an idempotency key replays the old main's reply", async () => {
    expect(await panel.expectOk(sell(panel))).toEqual(sale);
  });

  test('all images are there, and can be replaced', async () => {
    for (const [kind, image] of images) expect(await shownHash(secondary, kind)).toBe(sha256Of(image));
    const next = noisePng(20, 20);
    await putImage(panel, 'logo', next);
    expect(await shownHash(secondary, 'logo')).toBe(sha256Of(next));
  });

  test('the old main, back and read-only, refuses what was ended while it was away', async () => {
    const session = await signIn(secondary);
    await signOut(secondary, session);
    await main.start();
    await waitUntilRefused(main, session);
  });

  test('an ended session stays ended after a restart', async () => {
    await secondary.bff.restart();
    expect(await refusals(secondary, sessions.ended)).toEqual([401, 401]);
  });
});
