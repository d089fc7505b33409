import { expect, test } from 'vitest';
import { mergeChange, type HalfOfChange, type MergedChange } from './merge-records.ts';
import { stepNames } from './plans.ts';

const BEGIN_MS = 1_795_858_264_000;
const at = (ms: number): number => BEGIN_MS + ms;

type Times = Readonly<Record<string, readonly [from: number, to: number | null]>>;

/** Makes one server's record. `times`: when each phase began and ended, in ms after the begin. The others are pending. */
function half(plan: Parameters<typeof stepNames>[0], times: Times, changes: Partial<HalfOfChange> = {}): HalfOfChange {
  const begun = Object.values(times).map(([from]) => from);
  return {
    kind: 'switchover',
    state: 'running',
    granted: false,
    finishedMs: null,
    startedMs: at(Math.min(...begun)),
    phases: stepNames(plan).map((name) => {
      const [from, to] = times[name] ?? [null, null];
      const state = from === null ? 'pending' : to === null ? 'running' : 'completed';
      const [started, finished] = [from, to].map((ms) => (ms === null ? null : at(ms)));
      return { name, state, detail: null, startedMs: started ?? null, finishedMs: finished ?? null };
    }),
    ...changes,
  };
}

const mainTimes: Times = {
  check: [0, 1_700],
  shut_gate: [1_700, 1_720],
  shut_database: [1_720, 1_800],
  hand_over: [1_800, 1_815],
  await_grant: [1_815, 1_850],
  await_new_main: [1_850, 2_150],
  follow_new_main: [2_150, 2_900],
};
const candidateTimes: Times = {
  prepare_candidate: [1_810, 1_811],
  reach_end: [1_811, 1_840],
  ask_grant: [1_840, 1_850],
  take_lease: [1_850, 1_851],
  promote_database: [1_851, 1_980],
  record_promotion: [1_980, 2_040],
  checkpoint: [2_040, 2_100],
  promote_redis: [2_100, 2_115],
  announce: [2_115, 2_130],
};

const done = { state: 'completed', granted: true } as const;
const main = half('switchover_main', mainTimes, { ...done, finishedMs: at(2_900) });
const candidate = half('switchover_candidate', candidateTimes, { ...done, finishedMs: at(2_130) });

const statesOf = ({ steps }: MergedChange) => steps.map(({ name, state }) => `${name} ${state}`);
const pauseOf = ({ writesShutMs, writesOpenMs }: MergedChange) => (writesOpenMs ?? NaN) - (writesShutMs ?? NaN);

test('both records make one list, in the order in which the steps happen', () => {
  const change = mergeChange({ main, candidate }, 'main');
  expect(change.steps.map(({ name, by }) => `${name}: ${by.join(' and ')}`)).toEqual([
    'check: main and candidate',
    'shut: main',
    'receive: candidate',
    'grant: main and candidate',
    'promote: candidate',
    'record: candidate',
    'checkpoint: candidate',
    'redis: candidate',
    'announce: candidate',
    'follow: main',
  ]);
  expect(change).toMatchObject({
    state: 'completed',
    granted: true,
    startedMs: BEGIN_MS,
    finishedMs: BEGIN_MS + 2_900,
  });
  expect(pauseOf(change)).toBe(320);
});

/** Returns the same record by a clock that is ahead. */
function byClockAhead(record: HalfOfChange, ms: number): HalfOfChange {
  const moved = (timeMs: number | null) => (timeMs === null ? null : timeMs + ms);
  const phases = record.phases.map((phase) => ({
    ...phase,
    startedMs: moved(phase.startedMs),
    finishedMs: moved(phase.finishedMs),
  }));
  return { ...record, phases, startedMs: record.startedMs + ms, finishedMs: moved(record.finishedMs) };
}

test.each([-3_600_000, -40, 7_000])('a clock that is %d ms ahead changes no duration and no order', (ms) => {
  const right = mergeChange({ main, candidate }, 'main');
  expect(mergeChange({ main, candidate: byClockAhead(candidate, ms) }, 'main')).toEqual(right);
  const there = mergeChange({ main, candidate: byClockAhead(candidate, ms) }, 'candidate');
  expect(pauseOf(there)).toBe(320);
  // The candidate's page shows all times by its own clock.
  expect(there.startedMs).toBe(BEGIN_MS + ms);
});

test('before the candidate has begun, the known difference of the clocks counts', () => {
  const checking = half('switchover_main', { check: [0, null] });
  expect(mergeChange({ main: checking, candidate: null }, 'candidate', 5_000).startedMs).toBe(BEGIN_MS + 5_000);
});

test('while the candidate has not begun, its steps are to come', () => {
  const change = mergeChange({ main: half('switchover_main', { check: [0, null] }), candidate: null }, 'main');
  expect(statesOf(change).slice(0, 3)).toEqual(['check running', 'shut pending', 'receive pending']);
  expect(change).toMatchObject({ state: 'running', writesShutMs: null, writesOpenMs: null });
});

test('if the candidate says nothing, its own steps are unknown, and never shown as done', () => {
  const change = mergeChange({ main, candidate: null }, 'main');
  expect(statesOf(change)).toEqual([
    ...['check completed', 'shut completed', 'receive completed', 'grant completed', 'promote completed'],
    ...['record unknown', 'checkpoint unknown', 'redis unknown', 'announce unknown', 'follow completed'],
  ]);
});

test('if main says nothing, its writes have ended all the same: the candidate begins only after that', () => {
  const change = mergeChange({ main: null, candidate }, 'candidate');
  expect(statesOf(change).slice(0, 3)).toEqual(['check completed', 'shut completed', 'receive completed']);
  expect(statesOf(change).at(-1)).toBe('follow unknown');
  expect(change.state).toBe('completed');
});

test('a server that is silent now does not keep the change running', () => {
  const { follow_new_main: _last, ...before } = mainTimes;
  const following = half('switchover_main', { ...before, follow_new_main: [2_150, null] }, { granted: true });
  expect(mergeChange({ main: following, candidate }, 'candidate').state).toBe('running');
  const change = mergeChange({ main: { ...following, isSilent: true }, candidate }, 'candidate');
  expect([change.state, statesOf(change).at(-1)]).toEqual(['completed', 'follow unknown']);
});

test('a change that was rolled back ends the pause when main’s gate is open again', () => {
  const phases = main.phases.map(
    (phase, index) => ({ ...phase, state: index === 4 ? 'failed' : phase.state }) as const,
  );
  const back = { ...main, phases, granted: false, state: 'rolled_back', finishedMs: at(4_720) } as const;
  const asked = half('switchover_candidate', { prepare_candidate: [1_810, 1_811], reach_end: [1_811, null] });
  const change = mergeChange({ main: back, candidate: asked }, 'main');
  expect(change.state).toBe('rolled_back');
  expect(statesOf(change).slice(2, 6)).toEqual([
    'receive unknown',
    'grant failed',
    'promote pending',
    'record pending',
  ]);
  expect(pauseOf(change)).toBe(3_000);
});

test('a server that takes over alone has no pause to tell: nobody knows when main stopped', () => {
  const times = { check: [0, 20], fence_main: [20, 40], take_lease: [40, 41], prepare_candidate: [41, null] } as const;
  const alone = half('emergency_promotion', times, { kind: 'emergency_promotion' });
  const change = mergeChange({ main: null, candidate: alone }, 'candidate');
  expect(statesOf(change).slice(0, 3)).toEqual(['check completed', 'shut completed', 'promote running']);
  expect(change).toMatchObject({ state: 'running', writesShutMs: null });
});

test('a hand-over of a dead main has neither a check nor a main that follows at once', () => {
  const dead = half('hand_over', { shut_gate: [0, 10], hand_over: [10, null] }, { kind: 'hand_over' });
  const names = mergeChange({ main: dead, candidate: null }, 'main').steps.map(({ name }) => name);
  expect([names[0], names.at(-1)]).toEqual(['shut', 'announce']);
});
