/** Updates a real pair from each release while clients write (docs/updating.md). It builds the releases from the git history. */
import { mkdtempDisposable, rm, symlink } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { areCompatible } from '@proxpanel/failover/versions/panel-versions';
import { builtBffPath } from '@proxpanel/testbed/bff-process';
import type { Writers } from '@proxpanel/testbed/ha/writers';
import type { TestServer } from '@proxpanel/testbed/server';
import { makePair, panelOf, waitUntilSettled, type Pair } from '@proxpanel/testbed/pair';
import { eventTypesOf } from '../support/promotions.ts';
import { readRejects } from '../support/radius.ts';
import { refusals, signIn, type SignedIn } from '../support/sessions.ts';
import { askToSwitch, expectNothingLost, startClients, waitForOperation } from '../support/switchovers.ts';
import { storeBoundaryRows, storeBoundarySettings } from './boundary-values.ts';
import { findFailingReads, readRows } from './read-everything.ts';
import { buildRelease, mainPathIn, readRecorded, releases } from './releases.ts';

/** Without today's schema, because the server may be old. */
function statusOf(pair: Pair, server: TestServer): Promise<ClusterStatus> {
  const panel = panelOf(pair, server);
  return panel.expectOk(panel.get<ClusterStatus>('/api/cluster/status'));
}

/** Main acknowledges writes, and a new setting reaches the secondary: so both understand a heartbeat and its reply. */
async function expectWorking(pair: Pair, writers: Writers, main: TestServer): Promise<void> {
  const acknowledged = () => writers.acks.filter(({ server }) => server === main.name).length;
  await expect.poll(acknowledged).toBeGreaterThan(acknowledged() + 20);
  await expect.poll(async () => (await statusOf(pair, main)).writes.allowed).toBe(true);
  const panel = panelOf(pair, main);
  const setting = { failover_after_ms: 120_000 + writers.acks.length };
  await panel.expectOk(panel.patch('/api/cluster/settings', setting));
  const secondary = main === pair.one ? pair.other : pair.one;
  await expect.poll(async () => (await statusOf(pair, secondary)).cluster?.settings).toMatchObject(setting);
  await expectNothingLost(main, writers);
}

/** The updated secondary forwards each of these calls that the old main offers. */
async function expectForwarding(pair: Pair, release: string): Promise<void> {
  const panel = panelOf(pair, pair.other);
  // The first release knows only the shared session key (CHANGELOG.md#clusters-with-shared-logins).
  const refused = { status: 409, body: { code: 'NOT_MAIN', error: expect.stringContaining('its own page') } };
  const served = { status: 200, body: { checks: expect.arrayContaining([expect.objectContaining({ ok: true })]) } };
  expect(await panel.post('/api/cluster/rehearse', {})).toMatchObject(release === '3729eb0f' ? refused : served);
  const offered = readRecorded(release, 'interface.json.gz');
  for (const [path, type, body] of [
    ['/api/cluster/backup-done', 'backup_done', { tool: 'pg_dump', server: 'Updated', size_bytes: 1 }],
    ['/api/cluster/nightly-backup', 'nightly_backup', { state: 'verified', server: 'Updated' }],
  ] as const) {
    if (!offered.includes(`"POST ${path}"`)) continue;
    await panel.expectOk(panel.post(path, body));
    expect(await eventTypesOf(pair.one)).toContain(type);
  }
}

/** Both servers accept and renew each session so far, and one more that begins on `place`. */
async function expectSignedIn({ one, other }: Pair, sessions: SignedIn[], place: TestServer): Promise<void> {
  sessions.push(await signIn(place));
  for (const server of [one, other])
    for (const session of sessions) expect(await refusals(server, session), server.name).toEqual([200, 200]);
}

async function switchTo(pair: Pair, candidate: TestServer): Promise<void> {
  const main = candidate === pair.one ? pair.other : pair.one;
  const id = await askToSwitch(pair, main, { confirm: (await statusOf(pair, candidate)).server.display_name });
  expect(await waitForOperation(pair, main, id)).toMatchObject({ state: 'completed' });
  expect((await waitUntilSettled(pair)).main.name).toBe(candidate.name);
}

/** Both servers start the program at `link`. A running panel keeps the build that the link named at its start. */
function makePairAt(link: string): Promise<Pair> {
  return makePair({
    environment: { AUTO_FAILOVER: 'true' },
    arbiter: true,
    timers: 'long',
    writers: true,
    bffMainPath: link,
  });
}

test.each(releases)('a pair of %s is updated under a writer', { timeout: 900_000 }, async (release) => {
  const oldBuild = mainPathIn(await buildRelease(release));
  await using directory = await mkdtempDisposable(join(tmpdir(), 'proxpanel-update-'));
  const link = join(directory.path, 'main.js');
  await symlink(oldBuild, link);
  const pair = await makePairAt(link);
  await using _testbed = pair.testbed;
  const { one, other } = pair;
  // The first release's sessions end with the shared key (CHANGELOG.md#clusters-with-shared-logins).
  const hasMemberKeys = release !== '3729eb0f';
  const sessions = hasMemberKeys ? [await signIn(one), await signIn(other)] : [];
  const install = async (server: TestServer, build: string): Promise<void> => {
    await rm(link);
    await symlink(build, link);
    await server.bff.restart();
    await panelOf(pair, server).signIn();
    if (hasMemberKeys) await expectSignedIn(pair, sessions, server);
  };
  await storeBoundaryRows(panelOf(pair, one));
  await storeBoundarySettings(panelOf(pair, one));
  const rows = await readRows(panelOf(pair, one));
  // This is no stored value, but the address of the present main.
  Object.assign(rows['/api/nas'] as object, { radius_address: expect.any(String) });
  const writers = startClients(pair);
  await expectWorking(pair, writers, one);

  await install(other, builtBffPath);
  await expectWorking(pair, writers, one);
  // Only main knows the progress of a bulk action, and a main up to 2.2.0 has none. The page ignores that refusal.
  const failingReads = await findFailingReads(panelOf(pair, other));
  expect(failingReads.filter((failure) => !failure.startsWith('/api/subscriber-changes/progress: 404'))).toEqual([]);
  expect(await readRows(panelOf(pair, other))).toMatchObject(rows);
  await expectForwarding(pair, release);
  const { servers } = await readRejects(panelOf(pair, other), 1);
  const mainsStates = release === '87156a36' ? ['outdated'] : ['outdated', 'no_answer'];
  expect(servers.map(({ state }) => state)).toEqual([expect.toBeOneOf(mainsStates), 'not_set_up']);

  // As `proxpanel-cluster update` does on main: it hands over first, if the versions allow that.
  const [old, updated] = await Promise.all([statusOf(pair, one), statusOf(pair, other)]);
  expect(updated.cluster?.promises).toHaveLength(5);
  const isCompatible = areCompatible(old.server.version, updated.server.version);
  const [main, secondary] = isCompatible ? [other, one] : [one, other];
  if (isCompatible) await switchTo(pair, main);
  await expectWorking(pair, writers, main);
  expect(await readRows(panelOf(pair, one))).toMatchObject(rows);
  await install(one, builtBffPath);
  await expectWorking(pair, writers, main);

  await switchTo(pair, secondary);
  await expectWorking(pair, writers, secondary);
  expect(await readRows(panelOf(pair, secondary))).toMatchObject(rows);

  // The way back: the release opens what this version has stored.
  if (isCompatible) await install(main, oldBuild);
  await expectWorking(pair, writers, secondary);
  await writers.stop();
  await expectNothingLost(secondary, writers);
});
