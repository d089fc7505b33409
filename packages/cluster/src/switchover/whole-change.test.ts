/** Tests whole switchovers between two servers (docs/failover.md#switchover). */
import { expect, test } from 'vitest';
import { arbiterWith } from '../testing/secondary-in-memory.ts';
import { lastOperation, twoServersInMemory, type Server } from '../testing/two-servers.ts';
import { switchOver } from './switch-over.ts';

const wish = { mode: 'switchover', reason: 'New disks.' } as const;

/** Returns what the server did, without what it wrote about its operation. */
const doneBy = ({ calls }: Server) => calls.filter((name) => !name.startsWith('operationFiles'));
const positionOf = ({ outside, context }: Server) => ({
  database: outside.database.state,
  takesWrites: context.roles.view().writesAllowed,
  gateShutBy: context.roles.view().gateShutBy,
  followsMain: outside.positions.receiver !== null,
});
const newMain = { database: 'writable', takesWrites: true, gateShutBy: null };
const oldMain = { database: 'recovery', takesWrites: false, gateShutBy: null, followsMain: true };

test('safety.md#stop: main stops its PostgreSQL, the candidate takes over with all rows, and the old main follows it', async () => {
  await using two = await twoServersInMemory();
  const { main, second, said, copied } = two;
  const { id } = await switchOver(main.context, wish, 'rania');
  await main.clock.runFor(10_000);
  expect(two.everBothWrote).toBe(false);
  expect([positionOf(main), positionOf(second)]).toMatchObject([oldMain, newMain]);
  expect(doneBy(main)).toEqual([
    ...['peerStatus 2', 'replication.positions', 'replication.checkForShutdown', 'prepare 2', 'rows.appendEvents'],
    // Clients still write.
    ...['prepare 2', 'replication.findFullDisk', 'replication.checkpoint'],
    ...['replication.positions', 'replication.writeStandbySignal', 'node.json'],
    // Nobody writes.
    ...['stop', 'latestCheckpoint', 'prepare 2', 'node.json'],
    // Node 2 may be main. No probe delays its promotion.
    ...['node.json', 'endStop', 'node.json', 'start'],
    ...['rows.listPromotions', 'replication.receivedHistory', 'replication.positions', 'node.json'],
    ...['replication.positions', 'replication.setStandbySource', 'replication.positions', 'node.json'],
  ]);
  const order = { operation_id: id, term: 1, candidate_node_id: 2, actor: 'rania', reason: 'New disks.' };
  const open = { kind: 'switchover', last_lsn: null, last_is_checkpoint: false };
  expect(said.slice(0, 4)).toEqual([
    { name: 'prepare', body: { ...order, ...open, stage: 'rehearse', operation_id: expect.not.stringMatching(id) } },
    { name: 'prepare', body: { ...order, ...open, stage: 'check' } },
    {
      name: 'prepare',
      body: { ...order, kind: 'switchover', stage: 'take_over', last_lsn: '0/3000000', last_is_checkpoint: true },
    },
    { name: 'grant', body: { operation_id: id, term: 1, candidate_node_id: 2, received_lsn: '0/3000028' } },
  ]);
  const known = { id, kind: 'switchover', actor: 'rania', reason: 'New disks.', from_node_id: 1, to_node_id: 2 };
  expect([lastOperation(main), lastOperation(second)]).toMatchObject([
    { ...known, state: 'completed', outcome: '"Node 2" is the main server, and this one follows it.', granted: true },
    { ...known, state: 'completed', outcome: '"Node 2" is the main server.' },
  ]);
  expect(lastOperation(second)).not.toHaveProperty('replaces');
  expect(lastOperation(main)?.phases.every(({ state }) => state === 'completed')).toBe(true);
  expect(lastOperation(second)?.phases[0]).toMatchObject({ name: 'prepare_candidate', state: 'skipped' });
  const details = { operation_id: id, reason: 'New disks.' };
  expect([...copied.events, ...main.context.nodeFile.get().journal]).toMatchObject([
    { type: 'promote_requested', actor: 'rania', node_id: 2, details: { ...details, way: 'stop' } },
    { type: 'switchover_started', actor: 'rania', details },
    { type: 'switchover_completed', actor: 'rania', details: { ...details, term: 2, timeline: 2 } },
    { type: 'main_demoted', actor: 'rania', node_id: 1, details: { operation_id: id, term: 2 } },
  ]);
});

test('safety.md#demote: a main that cannot stop its PostgreSQL puts it into recovery instead', async () => {
  await using two = await twoServersInMemory({ control: null });
  const { main, second, said, copied } = two;
  await switchOver(main.context, { mode: 'switchover' }, 'rania');
  await main.clock.runFor(10_000);
  expect(two.everBothWrote).toBe(false);
  expect([positionOf(main), positionOf(second)]).toMatchObject([oldMain, newMain]);
  const shutBy = doneBy(main).filter((name) => ['stop', 'start', 'endStop', 'replication.demote'].includes(name));
  expect(shutBy).toEqual(['replication.demote']);
  // PostgreSQL itself writes standby.signal when it is demoted.
  expect(main.calls).not.toContain('replication.writeStandbySignal');
  expect(said[2]?.body).toMatchObject({ last_lsn: '0/3000028', last_is_checkpoint: false, reason: null });
  expect(copied.events[0]).toMatchObject({ details: { way: 'demote', reason: null } });
});

test('safety.md#grant: with an arbiter, the candidate gets the lease directly from main', async () => {
  await using two = await twoServersInMemory();
  const { main, second } = two;
  main.outside.arbiter = arbiterWith({});
  main.context.memory.lease = {
    leaseId: '7',
    term: 1,
    ttlMs: 10_000,
    renewedMs: main.outside.bootMs,
    lost: false,
  };
  await switchOver(main.context, wish, 'rania');
  await main.clock.runFor(10_000);
  expect([positionOf(main), positionOf(second)]).toMatchObject([oldMain, newMain]);
  expect(main.outside.arbiter.main).toMatchObject({ nodeId: 2, term: 2 });
  expect([main.context.memory.lease, second.context.memory.lease]).toMatchObject([null, { term: 2 }]);
  // The guard has a first deadline before main shuts anything, and the real one before the promotion.
  const steps = ['guard.keep', 'grant 1', 'arbiter.takeLease', 'replication.promote'];
  const done = second.calls.filter((name) => steps.includes(name));
  expect(done).toEqual(['guard.keep', 'grant 1', 'arbiter.takeLease', 'guard.keep', 'replication.promote']);
});
