/** Whoever was shut out stays out, wherever PostgreSQL or Redis has delivered that (docs/safety.md#credentials). */
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { ReplyOf } from '@proxpanel/contracts/api/endpoints';
import type { ErrorReply } from '@proxpanel/contracts/fault';
import { IN_CLEAR, makePair, type Pair } from '@proxpanel/testbed/pair';
import type { TestServer } from '@proxpanel/testbed/server';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { cli } from '../support/command-line.ts';
import { expectRefusal } from '../support/panel-status.ts';
import { promoteWhenLost, waitForEnd } from '../support/promotions.ts';
import { meStatus, signIn } from '../support/sessions.ts';
import {
  answersWhileStarting,
  hire,
  keysOf,
  otherAnswers,
  passwordKey,
  type Admin,
  type ShutOut,
} from '../support/shut-out.ts';

const ROUNDS = ['start', 'no-database', 'standstill', 'diverged'] as const;

const revokedIn = (server: TestServer) => server.redis.command('ZCARD', 'proxpanel:revoked');
const accountsIn = (server: TestServer) => server.postgres.query('SELECT * FROM users ORDER BY id');

describe.each([
  { who: 'several admins', isAlone: false },
  { who: 'a single admin', isAlone: true },
])('with $who', ({ isAlone }) => {
  let pair: Pair;
  let a: TestServer;
  let b: TestServer;
  let admin: Admin;
  let last: ShutOut;
  const rounds = {} as Record<(typeof ROUNDS)[number], (main: TestServer) => Promise<ShutOut>>;
  const panelOn = (server: TestServer) => server.panel().useToken(admin.session.token);

  beforeAll(async () => {
    // With TLS, Redis delivers nothing while a panel is off.
    pair = await makePair({
      environment: IN_CLEAR,
      names: { main: 'a', secondary: 'b' },
      one: { name: 'a' },
      other: { name: 'b' },
    });
    ({ one: a, other: b } = pair);
    admin = { isAlone, password: a.adminPassword, session: await signIn(a) };
    for (const round of ROUNDS) rounds[round] = await hire(admin, round, [a, b]);
  }, 300_000);
  afterAll(() => pair.testbed.dispose());

  /** Another server reads the revocations once a second. Passwords are tried only then, because guesses are limited. */
  async function expectShutOut(server: TestServer): Promise<void> {
    const tokens = last.oldKeys.filter(({ isPassword }) => isPassword !== true);
    await expect.poll(() => otherAnswers(server, tokens, 401)).toEqual([]);
    await expectStillShutOut(server);
  }

  async function expectStillShutOut(server: TestServer): Promise<void> {
    expect(await otherAnswers(server, last.oldKeys, 401), server.name).toEqual([]);
    expect(await otherAnswers(server, [...last.newKeys, ...keysOf('admin', admin.session)], 200), server.name).toEqual(
      [],
    );
  }

  async function goBackTo(old: TestServer): Promise<void> {
    const panel = panelOn(old);
    const { lists } = await waitFor(
      () => panel.expectOk(panel.get<ReplyOf<'lostRowLists'>>('/api/cluster/lost-rows')),
      {
        describe: 'the list',
        deadlineMs: 60_000,
        until: (reply) => reply.lists[0]?.node_name === old.name,
      },
    );
    const path = `/api/cluster/lost-rows/${String(lists[0]?.id)}/go-back`;
    await waitFor(() => panel.expectOk(panel.get<ReplyOf<'previewGoBack'>>(path)), {
      describe: 'nothing to speak against going back',
      until: ({ reasons }) => reasons.length === 0,
    });
    const { operation_id: id } = await panel.expectOk(panel.post<ReplyOf<'goBack'>>(path, { confirm: old.name }));
    const { state, outcome } = await waitForEnd(panel, id);
    expect(state, String(outcome)).toBe('completed');
  }

  test('a panel that was off admits nobody while it starts', async () => {
    await b.bff.stop();
    last = await rounds.start(a);
    await expectStillShutOut(a);
    await expect.poll(() => accountsIn(b)).toEqual(await accountsIn(a));
    expect(await answersWhileStarting(b, last.oldKeys, 401)).toEqual([]);
    await expectStillShutOut(b);
  });

  test('nor does it without its PostgreSQL, and the admin keeps the cluster', async () => {
    await b.bff.stop();
    await b.postgres.stop();
    last = await rounds['no-database'](a);
    await expect.poll(() => revokedIn(b)).toBe(await revokedIn(a));
    const { true: passwords = [], undefined: tokens = [] } = Object.groupBy(last.oldKeys, (key) =>
      String(key.isPassword),
    );
    expect(await answersWhileStarting(b, tokens, 401)).toEqual([]);
    expect(await otherAnswers(b, passwords, 503)).toEqual([]);
    expect(await otherAnswers(b, last.newKeys, 200)).toEqual([]);
    expect((await panelOn(b).get('/api/cluster/status')).status).toBe(200);
  });

  test('without its copy of the accounts too, it answers 503 until PostgreSQL is back', async () => {
    await b.bff.stop();
    await rm(join(b.stateDirectory, 'accounts.json'));
    expect(await answersWhileStarting(b, keysOf('admin', admin.session), 503)).toEqual([]);
    await b.postgres.start();
    await expect.poll(() => meStatus(b, admin.session)).toBe(200);
    await expect.poll(() => accountsIn(b)).toEqual(await accountsIn(a));
    await expectStillShutOut(b);
  });

  test('a secondary whose replication stands still admits nobody', async () => {
    const sender = "SELECT pid FROM pg_stat_replication WHERE state = 'streaming'";
    const [streaming] = await waitFor(() => a.postgres.query<{ pid: number }>(sender), {
      describe: 'the WAL sender',
      until: ({ length }) => length === 1,
    });
    process.kill(Number(streaming?.pid), 'SIGSTOP');
    const before = await accountsIn(b);
    last = await rounds.standstill(a);
    await expectStillShutOut(a);
    await expectShutOut(b);
    expect(await accountsIn(b)).toEqual(before);
  });

  test('nor after a failover that has missed the rows', async () => {
    const before = await accountsIn(b);
    await a.kill();
    await promoteWhenLost(panelOn(b));
    expect(await accountsIn(b)).toEqual(before);
    await expectStillShutOut(b);
  });

  test('a diverged server admits nobody whom main has shut out', async () => {
    // Now both servers have removed the token, which must not leave a gap in their lists.
    const removals =
      "SELECT FROM audit_log WHERE entity = 'api_token' AND action = 'remove' AND changes ->> 'name' = 'standstill'";
    await expect.poll(() => b.postgres.query(removals)).toHaveLength(1);
    await a.start();
    await a.waitUntilUsable();
    await expectStillShutOut(a);
    // Its Redis has restarted empty. If it became main like that, no Redis would replicate (docs/safety.md#redis).
    await expect.poll(() => a.redis.command('INFO', 'replication')).toContain('master_link_status:up');
    await goBackTo(a);
    last = await rounds.diverged(a);
    await expectStillShutOut(a);
    await expectShutOut(b);
  });

  test('nor after going back to it', async () => {
    await goBackTo(b);
    for (const server of [a, b]) await expectStillShutOut(server);
  });

  test('the refusal names the way back, and a new password on main is that way', async () => {
    const username = isAlone ? 'admin' : 'password.diverged';
    const refusal = (await passwordKey(username, 'password of diverged').ask(b)).body as ErrorReply;
    expect(refusal.error).toMatch(/proxpanel-cluster promote.*proxpanel-cluster user password NAME/);
    const { people } = await panelOn(b).expectOk(panelOn(b).get<ReplyOf<'listPeople'>>('/api/people'));
    expect(people.find((person) => person.username === username)).toMatchObject({ needs_new_password: true });
    if (isAlone) expectRefusal(await panelOn(b).post('/api/auth/end-other-sessions', {}), 'BLOCKED');
    expect((await cli(b, 'user', 'sign-out', username)).stderr).toContain('needs a new password');
    const { stdout } = await cli(b, 'user', 'password', username);
    const session = await signIn(b, username, /: (\S+) \(/.exec(stdout)?.[1]);
    expect(await meStatus(b, session)).toBe(200);
    expect(await otherAnswers(b, last.oldKeys, 401)).toEqual([]);
  });
});
