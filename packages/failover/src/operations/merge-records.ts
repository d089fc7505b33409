/**
 * Merges the records of a role change into one list of steps (docs/api.md#switchover-and-failover). Each of the two servers
 * records only its own steps, with the time of its own clock.
 */
import type { StepName } from './plans.ts';
import type { Said } from '@proxpanel/contracts/messages/say';

/** `main`: the server that was main before the change. `candidate`: the server that takes over. */
export type Side = 'main' | 'candidate';

type ChangeStepName =
  | 'check'
  | 'shut'
  | 'receive'
  | 'grant'
  | 'promote'
  | 'record'
  | 'checkpoint'
  | 'redis'
  | 'announce'
  | 'follow';

/** `unknown`: the server that does this step has not reported its state. */
type ChangeStepState = 'pending' | 'running' | 'completed' | 'failed' | 'skipped' | 'unknown';

/** One server's record of the change. All times are ms since the epoch, by the clock of this server. */
export interface HalfOfChange {
  readonly kind: string;
  readonly state: 'running' | 'completed' | 'failed' | 'rolled_back';
  readonly granted: boolean;
  readonly startedMs: number;
  readonly finishedMs: number | null;
  readonly phases: readonly PhaseOfHalf[];
  /** The server does not answer any more. A step that its record calls "running" may have ended long ago. */
  readonly isSilent?: boolean;
}

interface PhaseOfHalf {
  readonly name: string;
  readonly state: 'pending' | 'running' | 'completed' | 'failed' | 'skipped';
  readonly startedMs: number | null;
  readonly finishedMs: number | null;
  readonly detail: string | null;
  readonly detail_said?: Said | undefined;
}

/** null: this server has not said anything about the change, or has no part in it. */
type Halves = Readonly<Record<Side, HalfOfChange | null>>;

/** Times are ms since the epoch, by the clock of the server whose page shows them. */
export interface ChangeStep {
  readonly name: ChangeStepName;
  /** The servers that do this step. */
  readonly by: readonly Side[];
  readonly state: ChangeStepState;
  readonly startedMs: number | null;
  readonly finishedMs: number | null;
  readonly detail: string | null;
  readonly detail_said?: Said | undefined;
}

export interface MergedChange {
  readonly state: HalfOfChange['state'];
  readonly granted: boolean;
  readonly steps: readonly ChangeStep[];
  readonly startedMs: number | null;
  readonly finishedMs: number | null;
  /**
   * Nobody could write from `writesShutMs` to `writesOpenMs`. null: this moment has not come yet, or is not known. Both are
   * null if one server did the change alone.
   */
  readonly writesShutMs: number | null;
  readonly writesOpenMs: number | null;
}

/**
 * One step, and the phases in each server's record that belong to it. If both records have such phases, the candidate's are
 * more exact.
 */
interface Group {
  readonly name: ChangeStepName;
  readonly by: readonly Side[];
  readonly main?: readonly StepName[];
  readonly candidate?: readonly StepName[];
}

const AFTER_PROMOTION: readonly Group[] = [
  { name: 'record', by: ['candidate'], candidate: ['record_promotion'] },
  { name: 'checkpoint', by: ['candidate'], candidate: ['checkpoint'] },
  { name: 'redis', by: ['candidate'], candidate: ['promote_redis'] },
  { name: 'announce', by: ['candidate'], candidate: ['announce'] },
];

/** The steps if main gives its role away. Each of the two servers does some of them. */
const BY_TWO: readonly Group[] = [
  { name: 'check', by: ['main', 'candidate'], main: ['try_list', 'pause_failover', 'check'] },
  { name: 'shut', by: ['main'], main: ['shut_gate', 'shut_database', 'list_rows'] },
  { name: 'receive', by: ['candidate'], main: ['hand_over'], candidate: ['prepare_candidate', 'reach_end'] },
  { name: 'grant', by: ['main', 'candidate'], main: ['await_grant'], candidate: ['ask_grant'] },
  { name: 'promote', by: ['candidate'], main: ['await_new_main'], candidate: ['take_lease', 'promote_database'] },
  ...AFTER_PROMOTION,
  { name: 'follow', by: ['main'], main: ['follow_new_main'] },
];

/** The steps if one server becomes main without the help of another server. */
const BY_ONE: readonly Group[] = [
  { name: 'check', by: ['candidate'], candidate: ['check', 'confirm_main'] },
  { name: 'shut', by: ['candidate'], candidate: ['fence_main'] },
  { name: 'promote', by: ['candidate'], candidate: ['take_lease', 'prepare_candidate', 'promote_database'] },
  ...AFTER_PROMOTION,
];

/** Returns whether this is main's record or the candidate's. null: the server does all steps alone. */
export function sideOf({ phases }: { readonly phases: readonly { readonly name: string }[] }): Side | null {
  if (phases.some(({ name }) => name === 'await_grant')) return 'main';
  return phases.some(({ name }) => name === 'ask_grant') ? 'candidate' : null;
}

/**
 * Merges the records of both servers.
 *
 * @param readBy the server whose page shows the result. All times are converted to its clock.
 * @param aheadMs the candidate's clock minus main's clock. Used only until both servers have recorded the same moment.
 */
export function mergeChange(halves: Halves, readBy: Side, aheadMs = 0): MergedChange {
  const both = inOneClock(halves, readBy, aheadMs);
  const { main, candidate } = both;
  // Equivalent mutant (ConditionalExpression 4, ConditionalExpression 5, LogicalOperator 2): A change has at least one
  // half, and two halves are always those of a planned change.
  const isAlone = main === null && candidate !== null && sideOf(candidate) === null;
  const granted =
    main?.granted === true ||
    candidate?.granted === true ||
    phaseOf(candidate?.phases ?? [], 'ask_grant')?.state === 'completed';
  const state = stateOf(both);
  const steps = groupsOf(both, isAlone).map((group) => stepOf(group, both, state));
  const ends = [main, candidate].flatMap((half) => half?.finishedMs ?? []);
  return {
    state,
    granted,
    steps,
    startedMs: (main ?? candidate)?.startedMs ?? null,
    finishedMs: state === 'running' || ends.length === 0 ? null : Math.max(...ends),
    ...(isAlone ? neverShut : writesOf(both)),
  };
}

const neverShut = { writesShutMs: null, writesOpenMs: null } as const;

/**
 * Returns the steps of this kind of change. A hand-over has no steps `check` and `follow`: main's PostgreSQL is dead or has
 * lost WAL, so it does not follow the new main at once.
 */
function groupsOf({ main, candidate }: Halves, isAlone: boolean): readonly Group[] {
  if (isAlone) {
    const own = new Set(candidate?.phases.map(({ name }) => name));
    return BY_ONE.filter((group) => group.candidate?.some((name) => own.has(name)));
  }
  const isHandOver = main?.kind === 'hand_over' || candidate?.kind === 'automatic_failover';
  return BY_TWO.filter(({ name }) => !isHandOver || (name !== 'check' && name !== 'follow'));
}

/**
 * Returns the state of the whole change. If main has failed or has undone the change, main's state counts. Otherwise the
 * change runs until every server that still answers has ended its part.
 */
function stateOf({ main, candidate }: Halves): HalfOfChange['state'] {
  if (main?.state === 'rolled_back' || main?.state === 'failed') return main.state;
  const heard = [main, candidate].filter((half) => half !== null && half.isSilent !== true);
  return heard.some((half) => half?.state === 'running') ? 'running' : (heard[0]?.state ?? 'running');
}

function stepOf({ name, by, ...names }: Group, halves: Halves, ofChange: HalfOfChange['state']): ChangeStep {
  const isOver = ofChange !== 'running';
  const ofMain = partOf(halves.main, names.main, isOver);
  const ofCandidate = partOf(halves.candidate, names.candidate, isOver);
  const part = ofMain?.state === 'failed' ? ofMain : (ofCandidate ?? ofMain);
  if (part !== null) return { name, by, ...part };
  // The candidate begins only after main's writes have ended. So these steps are done, even if main does not say so.
  // Equivalent mutant (ConditionalExpression 3): Main’s half always has the phases of these two steps.
  const isPast = halves.main === null && (name === 'check' || name === 'shut');
  const state = isPast ? 'completed' : ofChange === 'completed' ? 'unknown' : 'pending';
  return { name, by, state, startedMs: null, finishedMs: null, detail: null };
}

type Part = Omit<ChangeStep, 'name' | 'by'>;

function partOf(half: HalfOfChange | null, names: readonly StepName[] = [], isOver: boolean): Part | null {
  const phases = half?.phases.filter(({ name }) => names.some((own) => own === name)) ?? [];
  // Equivalent mutant (ConditionalExpression 3): Without a half, there are no phases either.
  if (half === null || phases.length === 0) return null;
  const state = stateOfPhases(phases.map((phase) => phase.state));
  const isRunning = state === 'running';
  const told = phases.find((phase) => phase.state === 'failed') ?? phases.findLast(({ detail }) => detail !== null);
  return {
    state: isRunning && (isOver || half.isSilent === true) ? 'unknown' : state,
    startedMs: phases.find(({ startedMs }) => startedMs !== null)?.startedMs ?? null,
    finishedMs: isRunning ? null : (phases.findLast(({ finishedMs }) => finishedMs !== null)?.finishedMs ?? null),
    detail: told?.detail ?? null,
    detail_said: told?.detail_said,
  };
}

function stateOfPhases(states: readonly PhaseOfHalf['state'][]): PhaseOfHalf['state'] {
  if (states.includes('failed')) return 'failed';
  if (states.every((state) => state === 'pending')) return 'pending';
  if (states.every((state) => state === 'skipped')) return 'skipped';
  return states.every((state) => state === 'completed' || state === 'skipped') ? 'completed' : 'running';
}

/**
 * Returns the time in which nobody could write. It begins when main has shut its gate (the panel's own switch for writes).
 * It ends when the new main has recorded its promotion, or when main has undone the change.
 */
function writesOf({ main, candidate }: Halves): Pick<MergedChange, 'writesShutMs' | 'writesOpenMs'> {
  const gate = phaseOf(main?.phases ?? [], 'shut_gate')?.finishedMs ?? null;
  const writesShutMs = main === null ? (candidate?.startedMs ?? null) : gate;
  if (writesShutMs === null) return neverShut;
  if (main?.state === 'rolled_back') return { writesShutMs, writesOpenMs: main.finishedMs };
  const recorded = phaseOf(candidate?.phases ?? [], 'record_promotion');
  const heard = phaseOf(main?.phases ?? [], 'await_new_main');
  return { writesShutMs, writesOpenMs: (candidate === null ? heard : recorded)?.finishedMs ?? null };
}

/**
 * Converts all times to the clock of the server `readBy`. Both servers have recorded the same moment: the grant, or the
 * request to take over. The two times of this moment show the difference of the clocks. So the result is right even if a
 * clock was corrected after the change.
 */
function inOneClock({ main, candidate }: Halves, readBy: Side, guessMs: number): Halves {
  const inMain = (name: StepName) => phaseOf(main?.phases ?? [], name);
  const asked = phaseOf(candidate?.phases ?? [], 'ask_grant');
  const moments = [
    [inMain('await_grant')?.finishedMs, asked?.finishedMs],
    [inMain('hand_over')?.finishedMs, candidate?.startedMs],
    [inMain('hand_over')?.startedMs, candidate?.startedMs],
  ] as const;
  const known = moments.find(([byMain, byCandidate]) => byMain != null && byCandidate != null);
  const aheadMs = known === undefined ? guessMs : (known[1] ?? 0) - (known[0] ?? 0);
  return readBy === 'main'
    ? { main, candidate: moved(candidate, -aheadMs) }
    : { main: moved(main, aheadMs), candidate };
}

function moved(half: HalfOfChange | null, ms: number): HalfOfChange | null {
  if (half === null) return null;
  const at = (timeMs: number | null): number | null => (timeMs === null ? null : timeMs + ms);
  return {
    ...half,
    startedMs: half.startedMs + ms,
    finishedMs: at(half.finishedMs),
    phases: half.phases.map((phase) => ({
      ...phase,
      startedMs: at(phase.startedMs),
      finishedMs: at(phase.finishedMs),
    })),
  };
}

function phaseOf(phases: readonly PhaseOfHalf[], name: StepName): PhaseOfHalf | undefined {
  return phases.find((phase) => phase.name === name);
}
