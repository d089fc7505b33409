/** Tests what happens when main's PostgreSQL does not stop in time (docs/safety.md#limits). */
import { formatLsn } from '@proxpanel/failover/replication/lsn';
import { inTurn } from '@proxpanel/contracts/messages/say';
import { expect, test } from 'vitest';
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import { Fault } from '@proxpanel/contracts/fault';
import { membershipOf, peerOf, recordingLog, temporaryNodeFile } from '../testing/node-file.ts';
import { createClusterMemory, type ClusterContext } from '../loops/cluster-context.ts';
import { beginHandover } from '../state/handover.ts';
import type { PostgresControlPort, ShutdownRecord } from '../ports/postgres-ports.ts';
import { shutDatabase } from './shut-database.ts';
import { senderOfNode } from '../testing/seen-cluster.ts';
import { testClock } from '../testing/test-clock.ts';

const id = 'aaaaaaaa-0000-4000-8000-000000000000';
const operation = { id } as Operation;
const atGate = { lsn: 0x5000000n, timeline: 3, systemIdentifier: '7001' };
const record: ShutdownRecord = { lsn: 0x5000100n, timeline: 3, systemIdentifier: '7001' };

/** A stop that ends only when it is aborted, like `pg_ctl stop` while the archiver hangs. */
const hang: PostgresControlPort['stop'] = async (signal) => {
  const { promise, reject } = Promise.withResolvers<void>();
  signal.addEventListener('abort', () => reject(signal.reason as Error), { once: true });
  return promise;
};

async function startShutting(control: Partial<PostgresControlPort>, way: 'stop' | 'demote' = 'stop') {
  const temporary = await temporaryNodeFile(membershipOf({ peers: [peerOf(1), peerOf(2)] }));
  const calls: string[] = [];
  const noted = <T>(name: string, result: () => Promise<T>) => {
    return () => {
      calls.push(name);
      return result();
    };
  };
  const log = recordingLog();
  const context = {
    log,
    clock: testClock(),
    memory: createClusterMemory(),
    nodeFile: temporary.file,
    own: { stopLimitMs: 30 },
    database: { suspendConnections: noted('suspend', () => Promise.resolve(() => void calls.push('resume'))) },
    replication: {
      demote: noted('demote', () => Promise.resolve()),
      endOfWal: noted('endOfWal', () => Promise.resolve(0x5000300n)),
    },
    postgresControl: {
      kind: 'pg_ctl',
      stop: noted('stop', () => Promise.resolve()),
      latestCheckpoint: noted('latestCheckpoint', () => Promise.resolve(0x5000200n)),
      shutdownRecord: noted('shutdownRecord', () => Promise.resolve(record)),
      ...control,
    },
  } as unknown as ClusterContext;
  await beginHandover(context, {
    operation_id: id,
    side: 'main',
    candidate_node_id: 2,
    term: 1,
    state: 'shutting',
    way,
    own_timeline: 3,
    good_until: null,
  });
  context.memory.handover.shut = { operationId: id, atBootMs: 0, ...atGate };
  return {
    context,
    calls,
    log,
    shut: () => shutDatabase(context, operation, AbortSignal.timeout(60_000)),
    [Symbol.asyncDispose]: () => temporary[Symbol.asyncDispose](),
  };
}

test('a stop that ends in time asks for nothing more than before', async () => {
  await using main = await startShutting({});
  await main.shut();
  expect(main.calls).toEqual(['suspend', 'stop', 'resume', 'latestCheckpoint']);
  expect(main.context.memory.handover.end).toEqual({
    operationId: id,
    lastLsn: '0/5000200',
    isCheckpoint: true,
    isEndOfWal: true,
  });
});

test.each([
  ['another program starts PostgreSQL again at once, so PostgreSQL itself is asked', 'stop', ['stop', 'endOfWal']],
  ['PostgreSQL is put into recovery, and nothing is stopped', 'demote', ['demote', 'endOfWal']],
] as const)('where the WAL ends: %s', async (_, way, calls) => {
  await using main = await startShutting({ kind: 'supervised' }, way);
  await main.shut();
  expect(main.calls).toEqual(calls);
  expect(main.context.memory.handover.end).toEqual({
    operationId: id,
    lastLsn: '0/5000300',
    isCheckpoint: false,
    isEndOfWal: true,
  });
});

test('shut down, but not ended in time: the change goes on from the record of the shutdown', async () => {
  await using main = await startShutting({ stop: hang });
  expect(inTurn((await main.shut()).detail).sentence).toContain('has not ended within');
  // The panel opens no connection while it reads the record of the shutdown. It does not ask for the latest checkpoint, as
  // it would for a PostgreSQL that has ended.
  expect(main.calls).toEqual(['suspend', 'shutdownRecord', 'resume']);
  expect(main.context.memory.handover.end).toEqual({
    operationId: id,
    lastLsn: '0/5000100',
    isCheckpoint: true,
    isEndOfWal: true,
  });
});

test.each([
  ['is not written yet', null],
  ['is older than the shut gate', { ...record, lsn: atGate.lsn - 1n }],
  ['is of another timeline', { ...record, timeline: 2 }],
  ['is of other data', { ...record, systemIdentifier: '7002' }],
])('not ended in time, and the record of a shutdown %s: rolled back', async (_, found) => {
  await using main = await startShutting({ stop: hang, shutdownRecord: () => Promise.resolve(found) });
  await expect(main.shut()).rejects.toMatchObject({ code: 'HOST_FAULT', message: /not shut down within/ });
  expect(main.calls.at(-1)).toBe('resume');
  expect(main.context.memory.handover.end).toBeNull();
  // The log has both positions, so that a person can see why.
  const seen = { timeline: 3, lsn: '0/5000000', system: '7001' };
  const lsn = found === null ? null : formatLsn(found.lsn);
  expect(main.log.lines.at(-1)?.fields).toEqual({
    seen,
    found: { timeline: found?.timeline, lsn, system: found?.systemIdentifier },
  });
});

test.each([
  ['of another change', { operationId: 'bbbbbbbb-0000-4000-8000-000000000000' }],
  ['without a position', { lsn: null }],
])('not ended in time, and the gate was shut %s: rolled back', async (_, shut) => {
  await using main = await startShutting({ stop: hang });
  main.context.memory.handover.shut = { operationId: id, atBootMs: 0, ...atGate, ...shut };
  await expect(main.shut()).rejects.toMatchObject({ code: 'HOST_FAULT', message: /not shut down within/ });
});

test('a shutdown directly after the gate was shut has the same position, and counts', async () => {
  const shutdownRecord = () => Promise.resolve({ ...record, lsn: atGate.lsn });
  await using main = await startShutting({ stop: hang, shutdownRecord });
  await expect(main.shut()).resolves.toBeDefined();
});

test('not ended in time, and the control file cannot be read: rolled back', async () => {
  const shutdownRecord = () => Promise.reject(new Fault('HOST_FAULT', 'No such container.'));
  await using main = await startShutting({ stop: hang, shutdownRecord });
  await expect(main.shut()).rejects.toMatchObject({ code: 'HOST_FAULT', message: /not shut down within/ });
});

test('a stop that fails by itself says why, and no record is looked for', async () => {
  const stop = () => Promise.reject(new Fault('HOST_FAULT', 'pg_ctlcluster could not stop PostgreSQL.'));
  await using main = await startShutting({ stop });
  await expect(main.shut()).rejects.toThrow('pg_ctlcluster could not stop');
  expect(main.calls).toEqual(['suspend', 'resume']);
});

test('safety.md#shutdown: once the machine shuts down, main ends its clients and delivers its WAL twice before it demotes', async () => {
  await using main = await startShutting({}, 'stop');
  const { context, calls } = main;
  Object.assign(context.memory, { shutdown: {} });
  Object.assign(context.replication, {
    withoutClients: (work: () => Promise<void>) => (calls.push('withoutClients'), work()),
    positions: async () => (calls.push('positions'), { currentLsn: 1_000n, senders: [senderOfNode(2)] }),
  });
  await main.shut();
  expect(calls).toEqual(['withoutClients', 'positions', 'positions', 'demote', 'endOfWal']);
});
