/** Tests which lease a panel leaves when it ends, and which one the next panel restores (docs/safety.md#planned-restart). */
import { expect, test } from 'vitest';
import type { LeaseResult } from '../ports/arbiter-ports.ts';
import type { Membership } from '../ports/node-file.ts';
import { membershipOf } from '../testing/node-file.ts';
import { arbiterWith } from '../testing/secondary-in-memory.ts';
import { aServerInMemory } from '../testing/server-in-memory.ts';
import { extendLeaseForRestart, restoreLeaseLength } from './planned-restart.ts';

const hold = {
  until: '2030-01-01T00:00:00.000Z',
  set_at: '2026-01-01T00:00:00.000Z',
  actor: 'admin',
  reason: 'update',
};
const withSettings = (changes: Partial<Membership['settings']>): Partial<Membership> => ({
  settings: { ...membershipOf({}).settings, ...changes },
});

/** Creates a main that takes writes. `asked` are the lengths of the leases that it asks for. */
async function aMain(changes: Partial<Membership> = {}, leaseMs = 10_000) {
  const asked: number[] = [];
  const deadlines: number[] = [];
  const replaceLease = (_clusterId: never, leaseId: string, ttlMs: number): LeaseResult => {
    asked.push(ttlMs);
    return { taken: true, leaseId: `${leaseId}+`, term: 1, startedMs: main.outside.bootMs, ttlMs };
  };
  const renewLease = () => ({ renewed: true, startedMs: main.outside.bootMs, ttlMs: asked.at(-1) ?? leaseMs });
  const keep = (deadlineMs: number): boolean => deadlines.push(deadlineMs) > 0;
  const main = await aServerInMemory(changes, { arbiter: { replaceLease, renewLease }, guard: { keep } });
  main.outside.arbiter = arbiterWith({});
  main.outside.seeDatabase('writable');
  main.context.memory.lease = { leaseId: '7', term: 1, ttlMs: leaseMs, renewedMs: 99_000, lost: false };
  return Object.assign(main, { asked, deadlines });
}

type Main = Awaited<ReturnType<typeof aMain>>;

test.each<[string, Partial<Membership>, boolean, number[]]>([
  ['without a hold', {}, false, [25_000]],
  ['after a hold', { hold: { ...hold, until: '2025-12-31T00:00:00.000Z' } }, false, [25_000]],
  ['under a hold', { hold }, false, [120_000]],
  ['in a shutdown', {}, true, []],
  ['in a shutdown under a hold', { hold }, true, [120_000]],
  ['if 15 s may be lost', withSettings({ max_failover_lag_seconds: 15 }), false, [25_000]],
  ['if 14 s may be lost', withSettings({ max_failover_lag_seconds: 14 }), false, []],
  ['if all may be lost', withSettings({ max_failover_lag_seconds: 'no_limit' }), false, [25_000]],
  ['with sync', withSettings({ max_failover_lag_seconds: 1, durability: 'sync' }), false, [25_000]],
])('the lease that a panel asks for when it ends %s', async (_, changes, isSystemStopping, lengths) => {
  await using main = await aMain(changes);
  await extendLeaseForRestart(main.context, isSystemStopping);
  expect(main.asked).toEqual(lengths);
});

test('the guard shuts main before the extended lease ends', async () => {
  await using main = await aMain();
  await extendLeaseForRestart(main.context, false);
  expect(main.deadlines).toEqual([(main.context.memory.lease?.renewedMs ?? 0) + 22_500]);
});

test.each([25_000, 60_000])('a configured lease of %i ms is left alone', async (leaseMs) => {
  await using main = await aMain({}, leaseMs);
  await extendLeaseForRestart(main.context, false);
  expect(main.calls).toEqual([]);
});

test.each<[string, Partial<Membership>, (main: Main) => unknown]>([
  ['its database is down', {}, ({ outside }) => outside.seeDatabase('down')],
  ['its database is in recovery', {}, ({ outside }) => outside.seeDatabase('recovery')],
  ['its database is in recovery under a hold', { hold }, ({ outside }) => outside.seeDatabase('recovery')],
  ['its guard is dead', {}, ({ context }) => (context.memory.guardAlive = false)],
  ['its disk is full', {}, ({ context }) => Object.assign(context.nodeFile, { lastWriteFailed: () => true })],
])('main does not delay a failover when %s', async (_, changes, damage) => {
  await using main = await aMain(changes);
  damage(main);
  await extendLeaseForRestart(main.context, false);
  expect(main.asked).toEqual([]);
});

test.each([
  ['goes on', 'writable', [25_000]],
  ['stops a moment later', 'down', []],
] as const)('in docker, the panel ends and PostgreSQL %s', async (_, state, lengths) => {
  await using main = await aMain();
  const { own } = main.context;
  Object.assign(own, { installation: { ...own.installation, installed_by: 'docker' } });
  main.clock.startTimer(900, () => main.outside.seeDatabase(state));
  await extendLeaseForRestart(main.context, false);
  expect(main.asked).toEqual(lengths);
});

test.each([
  { lease: 25_000, own: 10_000, cluster: 10_000, restored: [10_000] },
  { lease: 120_000, own: 60_000, cluster: 60_000, restored: [60_000] },
  { lease: 120_000, own: 25_000, cluster: 25_000, restored: [25_000] },
  { lease: 25_000, own: 3_000, cluster: 10_000, restored: [3_000] },
  { lease: 25_000, own: 30_000, cluster: 10_000, restored: [10_000] },
  { lease: 25_000, own: 10_000, cluster: 25_000, restored: [] },
  { lease: 25_000, own: 30_000, cluster: 30_000, restored: [] },
  { lease: 20_000, own: 10_000, cluster: 10_000, restored: [] },
])('a lease of $lease with LEASE_TTL_MS=$own and $cluster in the arbiter becomes $restored', async (row) => {
  await using main = await aMain({}, row.lease);
  const held = { nodeId: 1, term: 1, ttlMs: row.cluster, grantedTtlMs: row.lease, leaseId: '7' };
  main.context.memory.arbiter.view = arbiterWith({}, { main: held });
  Object.assign(main.context.own, { leaseTtlMs: row.own });
  await restoreLeaseLength(main.context);
  await restoreLeaseLength(main.context);
  expect(main.asked).toEqual(row.restored);
  expect(main.context.memory.leaseRestores.size).toBe(0);
});

test('a panel that ends while it restores the lease extends it afterwards', async () => {
  await using main = await aMain({}, 25_000);
  await Promise.all([restoreLeaseLength(main.context), extendLeaseForRestart(main.context, false)]);
  await restoreLeaseLength(main.context);
  expect(main.asked).toEqual([10_000, 25_000]);
});

test.each([
  ['outside docker', 'debian', true],
  ['without a lease', 'docker', false],
])('%s, the panel does not wait for other containers before it ends', async (_, installedBy, hasLease) => {
  await using main = await aMain({}, 25_000);
  const { own, memory } = main.context;
  Object.assign(own, { installation: { ...own.installation, installed_by: installedBy } });
  if (!hasLease) memory.lease = null;
  const startMs = main.clock.steadyMs();
  await extendLeaseForRestart(main.context, false);
  expect(main.clock.steadyMs()).toBe(startMs);
});
