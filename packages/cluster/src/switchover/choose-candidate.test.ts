import type { ParityFacts } from '@proxpanel/contracts/health/parity';
import { expect, test } from 'vitest';
import { MAX_LAG_BYTES } from '@proxpanel/failover/operations/plans';
import { BOOT_MS, mainsPositions, seenByMain, senderOfNode } from '../testing/seen-cluster.ts';
import { evaluateSwitchover } from './choose-candidate.ts';

const codesWith = (version: string) => {
  const { blockers, warnings } = evaluateSwitchover(seenByMain([{ version }]).context);
  return { blockers: blockers.map(({ code }) => code), warnings: warnings.map(({ code }) => code) };
};

test('safety.md#becoming-main: another version is only a warning if it is compatible', () => {
  expect(codesWith('1.0.0')).toEqual({ blockers: [], warnings: [] });
  expect(codesWith('1.4.0')).toEqual({ blockers: [], warnings: ['versions_differ'] });
  expect(codesWith('2.0.0')).toEqual({ blockers: ['versions_differ'], warnings: [] });
});

test('a candidate with another C library takes over only after the admin has read what that does to searches', () => {
  const factsOf = (version: string) => ({ text_order: { c: version } }) as unknown as ParityFacts;
  const warningsWith = (version: string) => {
    const { context } = seenByMain([{ parity: factsOf(version) }]);
    context.memory.parity = factsOf('glibc 2.36');
    return evaluateSwitchover(context).warnings;
  };
  expect(warningsWith('glibc 2.36')).toEqual([]);
  expect(warningsWith('glibc 2.41')).toMatchObject([
    { code: 'text_order_differs', sentence: expect.stringContaining('with glibc 2.41.') as string },
  ]);
  expect(warningsWith('glibc 2.41')[0]?.sentence).toContain('"DC1 Primary"');
});

/** Says how far each secondary has replayed main's WAL, which ends at `endLsn`. */
function withLags(replayedLsns: readonly bigint[], endLsn = 1_000_000_000n) {
  const seen = seenByMain(replayedLsns.map(() => ({})));
  const { memory } = seen.context;
  const senders = replayedLsns.map((replayLsn, index) => senderOfNode(index + 2, { replayLsn }));
  memory.positions = mainsPositions({ currentLsn: endLsn, senders });
  return seen;
}

test('the secondary with the least lag takes over, unless the admin chooses another one', () => {
  const { context } = withLags([999_000_000n, 999_999_999n, 999_999_000n]);
  expect(evaluateSwitchover(context).candidate?.node_id).toBe(3);
  expect(evaluateSwitchover(context, 4).candidate?.node_id).toBe(4);
  const nobody = { candidate: null, warnings: [] };
  expect(evaluateSwitchover(context, 1)).toMatchObject({ ...nobody, blockers: [{ code: 'no_such_node' }] });
  expect(evaluateSwitchover(seenByMain([]).context)).toMatchObject({ ...nobody, blockers: [{ code: 'no_secondary' }] });
  const secondary = seenByMain([{}], { main_node_id: 2 });
  expect(evaluateSwitchover(secondary.context)).toMatchObject({ ...nobody, blockers: [{ code: 'not_main' }] });
  // A secondary without a WAL sender comes last.
  const positions = mainsPositions({ currentLsn: 1_000_000_000n, senders: [senderOfNode(3, { replayLsn: 1n })] });
  context.memory.positions = positions;
  expect(evaluateSwitchover(context).candidate?.node_id).toBe(3);
});

test('safety.md#limits: a candidate that is too far behind would keep everybody from writing', () => {
  const end = 1_000_000_000n;
  const codesAt = (lagBytes: number) => {
    const { blockers } = evaluateSwitchover(withLags([end - BigInt(lagBytes)], end).context);
    return blockers.map(({ code }) => code);
  };
  expect([codesAt(MAX_LAG_BYTES), codesAt(MAX_LAG_BYTES + 1)]).toEqual([[], ['lag']]);
});

test('an admin who would stop writes for more than 5 s is told before', () => {
  const warningsAt = (seconds: number) => {
    const { context } = withLags([1_000n], 1_001n);
    // Main wrote the first byte that the candidate lacks so long ago.
    context.memory.lsnHistory = [
      { lsn: 1_000n, atMs: BOOT_MS - 100_000 },
      { lsn: 1_001n, atMs: BOOT_MS - seconds * 1_000 },
    ];
    return evaluateSwitchover(context).warnings;
  };
  expect(warningsAt(5)).toEqual([]);
  expect(warningsAt(6)).toMatchObject([{ code: 'lag_over_5_s', sentence: expect.stringContaining('6 s') as string }]);
});

type Seen = ReturnType<typeof seenByMain>['context'];
const handover = {
  operation_id: 'a3f0c1de-0000-4000-8000-000000000009',
  candidate_node_id: 2,
  term: 1,
  own_timeline: 1,
  side: 'main' as const,
  state: 'shutting' as const,
  way: 'stop' as const,
  good_until: null,
};

test.each<[string, string[], (context: Seen) => unknown]>([
  [
    'main takes no writes itself',
    ['database_not_writable'],
    (context) =>
      Object.assign(context, { database: { view: () => ({ state: 'recovery', sentence: 'It is in recovery.' }) } }),
  ],
  [
    'another operation runs',
    ['operation_running'],
    (context) => Object.assign(context, { lock: { running: () => ({ sentence: 'a promotion' }) } }),
  ],
  [
    'the arbiter was never heard',
    ['arbiter_away'],
    (context) => Object.assign(context, { arbiter: { configured: true } }),
  ],
  [
    'the arbiter is silent',
    ['arbiter_away'],
    (context) => {
      Object.assign(context, { arbiter: { configured: true } });
      context.memory.lease = { leaseId: '7', term: 1, ttlMs: 10_000, renewedMs: BOOT_MS, lost: false };
      context.memory.arbiter.silent = true;
    },
  ],
  ['its panel was never heard', ['candidate_silent'], (context) => context.memory.probes.clear()],
  [
    'its panel does not answer any more',
    ['candidate_silent'],
    (context) => {
      const probe = context.memory.probes.get(2);
      if (probe !== undefined) context.memory.probes.set(2, { ...probe, lastFailure: 'It is silent.' });
    },
  ],
  [
    'no WAL is sent to it',
    ['not_streaming'],
    (context) => {
      context.memory.positions = mainsPositions({ senders: [senderOfNode(2, { state: 'startup' })] });
    },
  ],
  ['main has not read its WAL yet', ['not_streaming'], (context) => (context.memory.positions = null)],
])('a planned change is refused if %s', (_, codes, change) => {
  const { context } = seenByMain();
  change(context);
  expect(evaluateSwitchover(context).blockers.map(({ code }) => code)).toEqual(codes);
});

test('safety.md#grant: a change that is not settled yet forbids another one, and a settled one does not', () => {
  const codesWith = (change: object) => {
    const { context } = seenByMain([{}], { handover: { ...handover, ...change } });
    return evaluateSwitchover(context).blockers.map(({ code }) => code);
  };
  expect(codesWith({})).toEqual(['handover_open']);
  expect(codesWith({ side: 'candidate', state: 'discarded' })).toEqual([]);
});

test('main believes what its candidate says of itself, but for streaming and lag, which main knows better', () => {
  const says = (code: string) => ({ code, sentence: 'Its disk is full.' });
  const planned = ['not_streaming', 'disk_full', 'lag'].map(says);
  const { context } = seenByMain([{ blocks: { automatic: [], hand_over: [], planned } }]);
  const { blockers } = evaluateSwitchover(context);
  expect(blockers).toMatchObject([{ code: 'disk_full', sentence: '"Node 2" says: Its disk is full.' }]);
  const older = seenByMain([{ blocks: undefined }]);
  expect(evaluateSwitchover(older.context).blockers).toEqual([]);
});

test('the admin reads which versions do not fit, and why a candidate does not answer', () => {
  const { context } = seenByMain([{ version: '2.0.0' }]);
  const why = () => evaluateSwitchover(context).blockers[0]?.sentence;
  expect(why()).toBe('"Node 2" has version 2.0.0, this server 1.0.0.');
  Object.assign(context.memory.probes.get(2) ?? {}, { lastFailure: 'Its certificate has expired.' });
  expect(why()).toContain('Its certificate has expired.');
});

test.each(['damaged', 'never promoted automatically'])(
  'a secondary that is %s comes after one with more lag',
  (why) => {
    const { context } = withLags([1_000_000_000n, 999_000_000n]);
    expect(evaluateSwitchover(context).candidate?.node_id).toBe(2);
    if (why === 'damaged') Object.assign(context.memory.probes.get(2)?.reply ?? {}, { damage: {} });
    else Object.assign(context.nodeFile.get().membership ?? {}, { placement: { manual_only_node_ids: [2] } });
    expect(evaluateSwitchover(context).candidate?.node_id).toBe(3);
  },
);
