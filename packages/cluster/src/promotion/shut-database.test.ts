/** Tests what happens when main's PostgreSQL does not stop in time (docs/safety.md#limits). */
import { MAX_LAG_BYTES } from '@proxpanel/failover/operations/plans';
import { formatLsn } from '@proxpanel/failover/replication/lsn';
import { inTurn } from '@proxpanel/contracts/messages/say';
import { expect, test } from 'vitest';
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import { Fault } from '@proxpanel/contracts/fault';
import { membershipOf, peerOf, recordingLog, temporaryNodeFile } from '../testing/node-file.ts';
import { createClusterMemory, type ClusterContext } from '../loops/cluster-context.ts';
import { beginHandover } from '../state/handover.ts';
import type { PostgresControlPort, ShutdownRecord, ArchiverFacts, SenderFacts } from '../ports/postgres-ports.ts';
import { shutDatabase, evaluateStop } from './shut-database.ts';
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
  expect(main.context.memory.handover.end).toEqual({ operationId: id, lastLsn: '0/5000200', isCheckpoint: true });
});

test.each([
  ['another program starts PostgreSQL again at once, so PostgreSQL itself is asked', 'stop', ['stop', 'endOfWal']],
  ['PostgreSQL is put into recovery, and nothing is stopped', 'demote', ['demote', 'endOfWal']],
] as const)('where the WAL ends: %s', async (_, way, calls) => {
  await using main = await startShutting({ kind: 'supervised' }, way);
  await main.shut();
  expect(main.calls).toEqual(calls);
  expect(main.context.memory.handover.end).toEqual({ operationId: id, lastLsn: '0/5000300', isCheckpoint: false });
});

test('shut down, but not ended in time: the change goes on from the record of the shutdown', async () => {
  await using main = await startShutting({ stop: hang });
  expect(inTurn((await main.shut()).detail).sentence).toContain('has not ended within');
  // The panel opens no connection while it reads the record of the shutdown. It does not ask for the latest checkpoint, as
  // it would for a PostgreSQL that has ended.
  expect(main.calls).toEqual(['suspend', 'shutdownRecord', 'resume']);
  expect(main.context.memory.handover.end).toEqual({ operationId: id, lastLsn: '0/5000100', isCheckpoint: true });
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

const codesOf = (facts: Partial<ArchiverFacts>): string[] => {
  const idle = { waiting: 0, oldestMs: null, lastSuccessMs: null, lastFailureMs: null };
  const { refusals, warnings } = evaluateStop({ archiver: { ...idle, ...facts }, senders: [] });
  return [...refusals, ...warnings].map(({ code }) => code);
};

test('safety.md#limits: an archiver that hangs or is far behind is seen before main is shut', () => {
  expect(codesOf({})).toEqual([]);
  expect(codesOf({ waiting: 1, oldestMs: 900, lastSuccessMs: 1_000 })).toEqual([]);
  expect(codesOf({ waiting: 1, oldestMs: 15_000 })).toEqual([]);
  expect(codesOf({ waiting: 3, oldestMs: 411_000, lastSuccessMs: 412_000 })).toEqual(['ARCHIVER_BEHIND']);
  // The archiver has hung since its first file.
  expect(codesOf({ waiting: 1, oldestMs: 60_000 })).toEqual(['ARCHIVER_BEHIND']);
  // The archiver failed long ago, and now it hangs.
  expect(codesOf({ waiting: 1, oldestMs: 60_000, lastFailureMs: 400_000 })).toEqual(['ARCHIVER_BEHIND']);
  expect(codesOf({ waiting: 1, oldestMs: 60_000, lastFailureMs: 150_000 })).toEqual(['ARCHIVER_BEHIND']);
  const fails = { waiting: 9, oldestMs: 60_000, lastFailureMs: 5_000 };
  expect(codesOf({ ...fails, lastSuccessMs: 90_000 })).toEqual(['ARCHIVER_FAILS']);
  expect(codesOf(fails)).toEqual(['ARCHIVER_FAILS']);
  // Its last try was a success, so it works, and has much to do.
  expect(codesOf({ ...fails, lastSuccessMs: 4_000 })).toEqual(['ARCHIVER_BEHIND']);
});

test('safety.md#limits: a backup that runs, and a receiver of WAL that is far behind, are named', () => {
  const evaluateSender = (facts: SenderFacts) => evaluateStop({ archiver: null, senders: [facts] }).refusals;
  const sender = { name: 'pg_basebackup', address: '203.0.113.9', state: 'streaming', sinceMs: 61_000 };
  expect(evaluateSender({ ...sender, behindBytes: 1_000 })).toEqual([]);
  expect(evaluateSender({ ...sender, behindBytes: null })).toEqual([]);
  expect(evaluateSender({ ...sender, behindBytes: MAX_LAG_BYTES })).toEqual([]);
  const [local] = evaluateSender({ ...sender, address: null, behindBytes: 900_000_000 });
  expect(local?.sentence).toMatch(/^"pg_basebackup" receives WAL/);
  const [far] = evaluateSender({ ...sender, behindBytes: 900_000_000 });
  expect(far).toMatchObject({ code: 'WAL_SENDER_BEHIND' });
  expect(far?.sentence).toContain('"pg_basebackup" at 203.0.113.9 receives WAL and is 900 MB behind');
  const [backup] = evaluateSender({ ...sender, state: 'backup', behindBytes: null });
  expect(backup).toMatchObject({ code: 'BACKUP_RUNS' });
  expect(backup?.sentence).toMatch(
    /^"pg_basebackup" at 203\.0\.113\.9 has been taking a backup of PostgreSQL for 61 s/,
  );
  const [localBackup] = evaluateSender({ ...sender, address: null, state: 'backup', behindBytes: null });
  expect(localBackup?.sentence).toMatch(/^"pg_basebackup" has been taking/);
});

test('safety.md#limits: an archiver whose last failure is no newer than its last success is behind, and does not fail', () => {
  const archiver = { waiting: 9, oldestMs: 3_600_000, lastSuccessMs: 1_000, lastFailureMs: 1_000 };
  expect(evaluateStop({ archiver, senders: [] }).refusals).toMatchObject([{ code: 'ARCHIVER_BEHIND' }]);
});
