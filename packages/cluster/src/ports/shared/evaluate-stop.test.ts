import { expect, test } from 'vitest';
import { MAX_LAG_BYTES } from '@proxpanel/failover/operations/plans';
import type { ArchiverFacts, SenderFacts } from '../postgres-ports.ts';
import { evaluateStop } from './evaluate-stop.ts';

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
