import { expect, test } from 'vitest';
import { noteBeat } from '../heartbeat/heartbeat-parts.ts';
import { BOOT_MS, mainsPositions, NOW_MS, seenByMain, senderOfNode } from '../testing/seen-cluster.ts';
import { recordFigures, readFigures } from './figures.ts';
import { readCopies } from './verdict-copies.ts';

function copyBehind(seconds: number | null) {
  return { node_id: 2, lag_seconds: seconds, heartbeat_gap_seconds: null, kept_wal_bytes: null };
}

test('the rate of writes comes from two points, and what is not known is a gap and no 0', () => {
  const main = seenByMain();
  const { memory } = main.context;
  recordFigures(main.context);
  main.pass(10_000);
  memory.positions = mainsPositions({ currentLsn: 51_000n, askedMs: BOOT_MS + 10_000, senders: [senderOfNode(2)] });
  recordFigures(main.context);
  memory.positions = null;
  recordFigures(main.context);
  const { points } = readFigures(main.context);
  expect(points.map((point) => point.wal_bytes_per_s)).toEqual([null, 5_000, null]);
  expect(points.map(({ secondaries }) => secondaries[0]?.lag_seconds)).toEqual([0, 0, null]);
});

test('an hour is kept and no more, and nothing of a cluster that has ended', async () => {
  const main = seenByMain();
  for (let count = 0; count < 400; count += 1) recordFigures(main.context);
  expect(readFigures(main.context).points).toHaveLength(360);
  await main.context.nodeFile.update((file) => ({ ...file, membership: null }));
  recordFigures(main.context);
  expect(readFigures(main.context)).toMatchObject({ points: [], heartbeats: [], kept_wal: [] });
});

test('heartbeats that stop are missed, one for each interval', () => {
  const main = seenByMain();
  noteBeat(main.context, 2);
  main.pass(30_000);
  noteBeat(main.context, 2);
  main.pass(70_000);
  const [heartbeats] = readFigures(main.context).heartbeats;
  expect(heartbeats?.beats).toEqual(['ok', 'ok', 'missed', 'missed']);
});

test('while heartbeats come in time, the gap between them stays the same; a silence makes it grow', () => {
  const main = seenByMain();
  recordFigures(main.context);
  noteBeat(main.context, 2);
  main.pass(30_000);
  noteBeat(main.context, 2);
  for (const ms of [5_000, 20_000, 35_000]) {
    main.pass(ms);
    recordFigures(main.context);
  }
  const gaps = readFigures(main.context).points.map(({ secondaries }) => secondaries[0]?.heartbeat_gap_seconds);
  expect(gaps).toEqual([null, 30, 30, 60]);
});

test('main says how much WAL it keeps for a secondary, and how long the disk would last', () => {
  const main = seenByMain();
  const { memory } = main.context;
  memory.positions = mainsPositions({
    currentLsn: 1_000_000_000n,
    slots: [{ name: 'replica_2', active: true, restartLsn: 900_000_000n }],
  });
  memory.lsnHistory = [
    { lsn: 0n, atMs: BOOT_MS - 600_000 },
    { lsn: 1_000_000_000n, atMs: BOOT_MS },
  ];
  memory.resources = { ...memory.resources, diskFreeBytes: 3_000_000_000 };
  expect(readFigures(main.context).kept_wal).toEqual([
    {
      node_id: 2,
      slot_name: 'replica_2',
      kept_bytes: 100_000_000,
      limit_bytes: null,
      free_bytes: 3_000_000_000,
      disk_lasts_ms: 1_800_000,
    },
  ]);
  recordFigures(main.context);
  expect(readFigures(main.context).points[0]?.secondaries[0]?.kept_wal_bytes).toBe(100_000_000);
  // WAL may have a disk of its own.
  memory.disks = [{ name: 'wal', usedPercent: 50, freeBytes: 1_000_000_000, lastsMs: null }];
  expect(readFigures(main.context).kept_wal[0]).toMatchObject({ free_bytes: 1_000_000_000, disk_lasts_ms: 600_000 });
});

test('the verdict knows from the figures whether a secondary catches up, and its worst lag', () => {
  const main = seenByMain();
  const at = (seconds: number, ms: number) => ({
    at: new Date(NOW_MS + ms).toISOString(),
    wal_bytes_per_s: null,
    secondaries: [copyBehind(seconds)],
  });
  main.context.memory.figures.points = [
    at(90, 0),
    ...[60, 50, 40, 30, 20, 10, 0].map((s, i) => at(s, 600_000 + i * 10_000)),
  ];
  expect(readCopies(main.context, main.membership)[0]).toMatchObject({ lagTrend: -1, worstLagSeconds: 90 });
  main.context.memory.figures.points = [at(1, 0)];
  expect(readCopies(main.context, main.membership)[0]).toMatchObject({ lagTrend: null, worstLagSeconds: 1 });
});

test('a time without WAL counts as a lag, and lags from before it do not say that the copy falls behind', () => {
  const main = seenByMain();
  const copyAfter = (lags: readonly (number | null)[]) => {
    main.context.memory.figures.points = lags.map((seconds, index) => ({
      at: new Date(NOW_MS + index * 10_000).toISOString(),
      wal_bytes_per_s: null,
      secondaries: [copyBehind(seconds)],
    }));
    return readCopies(main.context, main.membership)[0];
  };
  expect(copyAfter([0, 0, null, null, null, 20, 10, 0])).toMatchObject({ lagTrend: -1, worstLagSeconds: 30 });
  expect(copyAfter([0, null])).toMatchObject({ lagTrend: null, worstLagSeconds: 10 });
});
