/**
 * Tests what a page shows of a role change in the middle of it, or after a part has failed. The times are in ms, by main's
 * clock. The candidate's clock is 5 s ahead.
 */
import { describe, expect, test } from 'vitest';
import { mergeChange, sideOf, type ChangeStep, type HalfOfChange, type MergedChange } from './merge-records.ts';
import { stepNames } from './plans.ts';

type Phase = HalfOfChange['phases'][number];
type Plan = Parameters<typeof stepNames>[0];
/** A phase that has begun. */
type Begin = readonly [
  state: Phase['state'],
  startedMs: number | null,
  finishedMs: number | null,
  detail?: string | null,
];
/** The phases that have begun, in the order of the plan. The others are pending. */
type Begun = readonly Begin[];

const AHEAD_MS = 5_000;

function half(plan: Plan, begun: Begun, changes: Partial<HalfOfChange> = {}): HalfOfChange {
  const phases = stepNames(plan).map((name, index): Phase => {
    const [state, startedMs, finishedMs, detail = null] = begun[index] ?? ['pending', null, null];
    return { name, state, startedMs, finishedMs, detail };
  });
  const startedMs = begun[0]?.[1] ?? 0;
  return { kind: 'switchover', state: 'running', granted: false, startedMs, finishedMs: null, phases, ...changes };
}

const done = (startedMs: number, finishedMs: number, detail: string | null = null): Begin => [
  'completed',
  startedMs,
  finishedMs,
  detail,
];

const begunByMain: Begun = [done(0, 100), done(100, 110), done(110, 200), done(200, 210), ['running', 210, null]];
const asking = half('switchover_main', begunByMain);
const receiving = half('switchover_candidate', [done(5_210, 5_220), ['running', 5_220, null]]);

const stepOf = (change: MergedChange, name: ChangeStep['name']) => change.steps.find((step) => step.name === name);

test('the steps of a record tell whose it is', () => {
  const sides = (['switchover_main', 'hand_over', 'switchover_candidate', 'emergency_promotion'] as const).map((plan) =>
    sideOf(half(plan, [])),
  );
  expect(sides).toEqual(['main', 'main', 'candidate', null]);
});

describe('the clocks', () => {
  test('before the grant, the request to take over is the same moment for both', () => {
    const change = mergeChange({ main: asking, candidate: receiving }, 'main');
    expect(stepOf(change, 'receive')).toMatchObject({ state: 'running', startedMs: 210, finishedMs: null });
    expect(stepOf(change, 'promote')).toMatchObject({ state: 'pending', startedMs: null, finishedMs: null });
    // Main has sent the request, and has no answer yet.
    const sent = half('switchover_main', [...begunByMain.slice(0, 3), ['running', 205, null]]);
    expect(stepOf(mergeChange({ main: sent, candidate: receiving }, 'main'), 'receive')?.startedMs).toBe(205);
  });

  test('if only one server has told its times, the known difference of the clocks counts', () => {
    expect(mergeChange({ main: asking, candidate: null }, 'candidate', AHEAD_MS).startedMs).toBe(AHEAD_MS);
    expect(mergeChange({ main: null, candidate: receiving }, 'main', AHEAD_MS).startedMs).toBe(210);
  });
});

describe('the point of no return', () => {
  const granted = { granted: true };
  const asked = half('switchover_candidate', [done(5_210, 5_220), done(5_220, 5_230), done(5_230, 5_240)]);

  test.each<[string, HalfOfChange | null, HalfOfChange | null, boolean]>([
    ['nobody has said so', asking, receiving, false],
    ['main has given the grant', { ...asking, ...granted }, receiving, true],
    ['main has given it, and the candidate has not begun', { ...asking, ...granted }, null, true],
    ['the candidate has it', asking, { ...receiving, ...granted }, true],
    ['the candidate has asked for it with success', asking, asked, true],
  ])('%s', (_, main, candidate, isPast) => {
    expect(mergeChange({ main, candidate }, 'main').granted).toBe(isPast);
  });
});

describe('the end of the change', () => {
  const ended = { state: 'completed', finishedMs: 900 } as const;
  const failed = { state: 'failed', finishedMs: 300 } as const;

  test.each<[string, Partial<HalfOfChange>, Partial<HalfOfChange>, MergedChange['state'], number | null]>([
    ['both have ended: the later end counts', ended, { ...ended, finishedMs: 5_950 }, 'completed', 950],
    ['main has ended, and the candidate has not', ended, {}, 'running', null],
    ['the candidate has ended, and main has not', {}, ended, 'running', null],
    ['main has failed, whatever the candidate does', failed, {}, 'failed', 300],
    ['main has taken it back', { ...failed, state: 'rolled_back' }, {}, 'rolled_back', 300],
    ['main has failed, and does not say when', { ...failed, finishedMs: null }, {}, 'failed', null],
    ['both are silent: nobody knows an end', { isSilent: true }, { isSilent: true }, 'running', null],
  ])('%s', (_, ofMain, ofCandidate, state, finishedMs) => {
    const main = { ...asking, ...ofMain };
    const candidate = { ...receiving, ...ofCandidate };
    expect(mergeChange({ main, candidate }, 'main', AHEAD_MS)).toMatchObject({ state, finishedMs });
  });

  test('what would have come after a failure is never called unknown', () => {
    const change = mergeChange({ main: { ...asking, ...failed }, candidate: null }, 'main');
    expect(change.steps.map(({ state }) => state).slice(3)).toEqual([
      ...['unknown', 'pending', 'pending', 'pending', 'pending', 'pending', 'pending'],
    ]);
  });

  test('a step of a silent server may have ended long ago', () => {
    const change = mergeChange({ main: asking, candidate: { ...receiving, isSilent: true } }, 'main');
    expect([change.state, stepOf(change, 'receive')?.state]).toEqual(['running', 'unknown']);
  });
});

describe('a step with several phases', () => {
  const shutBy = (begun: Begun) => {
    const main = half('switchover_main', [done(0, 100), ...begun]);
    return stepOf(mergeChange({ main, candidate: null }, 'main'), 'shut');
  };

  test.each<[string, Begun, Partial<ChangeStep>]>([
    [
      'its last detail is shown',
      [done(100, 110, 'Gate shut.'), done(110, 200, 'Stopped.')],
      { state: 'completed', startedMs: 100, finishedMs: 200, detail: 'Stopped.' },
    ],
    [
      'a phase without a detail hides none',
      [done(100, 110, 'Gate shut.'), done(110, 200)],
      { state: 'completed', detail: 'Gate shut.' },
    ],
    [
      'the detail of the failed phase counts',
      [['failed', 100, 110, 'No answer.'], done(110, 200, 'Stopped.')],
      { state: 'failed', detail: 'No answer.' },
    ],
    [
      'a phase that was left out has no times',
      [['skipped', null, null], done(110, 200)],
      { state: 'completed', startedMs: 110, finishedMs: 200, detail: null },
    ],
    [
      'also if it is the last one',
      [done(100, 110), ['skipped', null, null]],
      { state: 'completed', startedMs: 100, finishedMs: 110 },
    ],
    [
      'all were left out',
      [
        ['skipped', null, null],
        ['skipped', null, null],
      ],
      { state: 'skipped' },
    ],
    ['between two phases it still runs', [done(100, 110)], { state: 'running', startedMs: 100, finishedMs: null }],
  ])('%s', (_, begun, expected) => {
    expect(shutBy(begun)).toMatchObject(expected);
  });
});

describe('the time without writes', () => {
  const pauseOf = ({ writesShutMs, writesOpenMs }: MergedChange) => [writesShutMs, writesOpenMs];

  test('if the candidate says nothing, it ends when main hears the new main', () => {
    const main = half('switchover_main', [...begunByMain.slice(0, 4), done(210, 240), done(240, 600)]);
    expect(pauseOf(mergeChange({ main, candidate: null }, 'main'))).toEqual([110, 600]);
    expect(pauseOf(mergeChange({ main, candidate: receiving }, 'main'))).toEqual([110, null]);
  });

  test('if main says nothing, it began at the latest when the candidate was asked', () => {
    expect(pauseOf(mergeChange({ main: null, candidate: receiving }, 'candidate'))).toEqual([5_210, null]);
  });

  test('a change that was rolled back before the gate was shut had none', () => {
    const main = half('switchover_main', [['failed', 0, 50]], { state: 'rolled_back', finishedMs: 60 });
    expect(pauseOf(mergeChange({ main, candidate: null }, 'main'))).toEqual([null, null]);
  });
});

describe('the steps of each kind', () => {
  const names = (halves: Parameters<typeof mergeChange>[0]) =>
    mergeChange(halves, 'candidate').steps.map(({ name }) => name);
  const after = ['promote', 'record', 'checkpoint', 'redis', 'announce'];

  test('a server that takes over by itself stops nobody first', () => {
    const alone = (plan: Plan) => names({ main: null, candidate: half(plan, [done(0, 1)]) });
    expect(alone('automatic_failover')).toEqual(['check', ...after]);
    expect(alone('emergency_promotion')).toEqual(['check', 'shut', ...after]);
    expect(alone('resume_main')).toEqual(['check', 'promote', 'record', 'checkpoint', 'announce']);
  });

  test('a server to which a dead main has handed over knows so without main', () => {
    expect(names({ main: null, candidate: { ...receiving, kind: 'automatic_failover' } })).toEqual([
      ...['shut', 'receive', 'grant', ...after],
    ]);
  });
});
