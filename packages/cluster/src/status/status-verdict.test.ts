import { expect, test } from 'vitest';
import { contactWith } from '../state/peer-contact.ts';
import {
  BOOT_MS,
  mainsPositions,
  NOW_MS,
  seenByMain,
  senderOfNode,
  type SeenCluster,
} from '../testing/seen-cluster.ts';
import { saveVerdict, readVerdict } from './status-verdict.ts';

const verdictOf = ({ context }: SeenCluster) => {
  const { code, level, act } = readVerdict(context);
  return [code, level, act?.code];
};

test('a main whose secondary streams and has nothing against itself is protected', () => {
  const main = seenByMain();
  expect(verdictOf(main)).toEqual(['protected', 'protected', 'promote']);
  expect(readVerdict(main.context).sentence).toBe('If Node 1 is lost now, Node 2 takes over in about 2 min.');
});

test('a WAL receiver that has stopped is said at once, though the last probe said that it runs', () => {
  const main = seenByMain();
  main.context.memory.positions = mainsPositions({ senders: [] });
  expect(verdictOf(main)).toEqual(['no_wal', 'at_risk', 'look_at_server']);
  expect(readVerdict(main.context).consequence).toContain('and nobody takes over by itself');
});

test('a new main beside a diverged secondary is at risk', () => {
  const main = seenByMain([{ standing: 'diverged', receiver_streaming: false }]);
  main.context.memory.positions = mainsPositions({ senders: [] });
  expect(verdictOf(main)).toEqual(['no_candidate_diverged', 'at_risk', 'compare']);
});

test('a secondary that is far behind is at risk', () => {
  const main = seenByMain();
  main.context.memory.positions = mainsPositions({ senders: [senderOfNode(2, { replayLsn: 1n })] });
  expect(verdictOf(main)).toEqual(['behind', 'at_risk', 'look_at_server']);
  expect(readVerdict(main.context).sentence).toBe('Node 2 is far behind: 100 s (999 bytes).');
});

test('a slot that nobody reads and that fills the disk is said beside the silence of its server', () => {
  const main = seenByMain();
  const { memory } = main.context;
  const slots = [{ name: 'replica_2', active: false, restartLsn: 1n }];
  memory.positions = mainsPositions({ senders: [], slots });
  memory.lsnHistory = [
    { lsn: 0n, atMs: BOOT_MS - 600_000 },
    { lsn: 1_000_000_000n, atMs: BOOT_MS },
  ];
  memory.resources = { ...memory.resources, diskFreeBytes: 3_000_000_000 };
  contactWith(main.context, 2).heardMs = BOOT_MS - 70_000;
  contactWith(main.context, 2).failedMs = BOOT_MS - 60_000;
  expect(verdictOf(main)).toEqual(['main_alone_cut_off', 'at_risk', 'look_at_server']);
  const [disk] = readVerdict(main.context).also;
  expect(disk).toMatchObject({ code: 'wal_fills_disk', level: 'act_now', params: { full_in_ms: 1_800_000 } });
});

test('a slot that keeps little yet raises no alert, however much was written in the last hour', () => {
  const main = seenByMain();
  const { memory } = main.context;
  const slots = [{ name: 'replica_2', active: false, restartLsn: 999_000_000n }];
  memory.positions = mainsPositions({ senders: [], slots });
  memory.lsnHistory = [
    { lsn: 0n, atMs: BOOT_MS - 600_000 },
    { lsn: 1_000_000_000n, atMs: BOOT_MS },
  ];
  memory.resources = { ...memory.resources, diskFreeBytes: 3_000_000_000 };
  const { code, also } = readVerdict(main.context);
  expect([code, ...also.map((finding) => finding.code)]).not.toContain('wal_fills_disk');
});

test('a server that was lost during its copy is not called copied for ever', () => {
  const main = seenByMain();
  const { memory } = main.context;
  memory.positions = mainsPositions({ senders: [] });
  memory.heartbeats.set(2, { cloning: true, atWallMs: NOW_MS });
  expect(readVerdict(main.context).code).toBe('cloning');
  contactWith(main.context, 2).heardMs = BOOT_MS - 700_000;
  contactWith(main.context, 2).failedMs = BOOT_MS - 600_000;
  expect(readVerdict(main.context).code).not.toBe('cloning');
});

test('a short trouble does not begin the protected time anew, a long one does', () => {
  const main = seenByMain();
  const { memory } = main.context;
  const well = memory.positions;
  const { since } = readVerdict(main.context);
  for (const [troubleMs, isSame] of [
    [20_000, true],
    [40_000, false],
  ] as const) {
    memory.positions = mainsPositions({ senders: [] });
    main.pass(troubleMs);
    expect(readVerdict(main.context).code).toBe('no_wal');
    memory.positions = well;
    expect(readVerdict(main.context).since === since, String(troubleMs)).toBe(isSame);
  }
});

test('a restart of the panel does not begin it anew either, but a restart of the machine does', async () => {
  const main = seenByMain();
  const { since } = readVerdict(main.context);
  main.pass(61_000);
  await saveVerdict(main.context);
  main.context.memory.verdict.seen.clear();
  expect(readVerdict(main.context).since).toBe(since);
  main.context.memory.verdict.seen.clear();
  Object.assign(main.context.clock, { bootId: () => 'next-boot' });
  expect(readVerdict(main.context).since).not.toBe(since);
});

test('a Redis that the panel has not asked yet is not said to be down', () => {
  const { context } = seenByMain();
  const verdictWith = (view: object): string => {
    Object.assign(context, { redis: { view: () => ({ state: 'down', alert: null, ...view }) } });
    return JSON.stringify(readVerdict(context));
  };
  expect(verdictWith({ isUnasked: true })).not.toContain('Redis does not run');
  expect(verdictWith({})).toContain('Redis does not run');
});

test('a Redis that refuses the password is not said to be stopped', () => {
  const { context } = seenByMain();
  const view = { state: 'down', alert: null, isRunning: true, sentence: 'WRONGPASS.' };
  Object.assign(context, { redis: { view: () => view } });
  expect(readVerdict(context)).toMatchObject({
    code: 'redis_down',
    sentence: expect.stringContaining('panel cannot use its Redis'),
    consequence: 'WRONGPASS. Check Redis and REDIS_URL.',
    params: { command: null },
  });
});

test.each([
  [false, /panel cannot use its PostgreSQL/, /^The login was refused\. If you cannot fix that/],
  [true, /PostgreSQL does not run/, /^Start it again/],
])('says that PostgreSQL does not run only if its port is closed: %s', (refused, sentence, consequence) => {
  const { context } = seenByMain();
  const view = { ...context.database.view(), state: 'down', refused, sentence: 'The login was refused.' };
  Object.assign(context.database, { view: () => view });
  expect(readVerdict(context)).toMatchObject({
    code: 'database_down',
    sentence: expect.stringMatching(sentence),
    consequence: expect.stringMatching(consequence),
  });
});

test('main warns again of a secondary that has streamed since its shutdown, although its panel is not heard', () => {
  const automatic = [{ code: 'not_caught_up', sentence: 'It was shut down.' }];
  const main = seenByMain([{ is_staying_up: false, blocks: { automatic, hand_over: [], planned: [] } }]);
  Object.assign(contactWith(main.context, 2), { probedMs: BOOT_MS, heardMs: BOOT_MS, failedMs: BOOT_MS + 1_000 });
  const codeAfter = (ms: number, senders: ReturnType<typeof senderOfNode>[]): string => {
    main.pass(ms);
    main.context.memory.positions = mainsPositions({ senders });
    return readVerdict(main.context).code;
  };
  expect(codeAfter(2_000, [])).toBe('nobody_can_take_over');
  codeAfter(60_000, [senderOfNode(2)]);
  expect(codeAfter(2_000, [])).toBe('main_alone_cut_off');
});
