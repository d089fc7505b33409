/**
 * The steps of every role change, in order, as data (docs/safety.md). `packages/cluster/src/operations/run-plan.ts` runs
 * them.
 */

/**
 * A switchover is refused above this lag. PostgreSQL needs a few seconds to replay this much WAL, and nobody can
 * write during that time.
 */
export const MAX_LAG_BYTES = 64 * 1024 * 1024;

/**
 * What happens to an operation when a step fails or exceeds its time limit.
 *
 * - `give_up`: the operation ends. Nothing needs to be undone; a new attempt repeats all changes.
 * - `roll_back`: the plan's `rollBack` steps restore the earlier state.
 * - `repeat`: the point of no return has passed. The step is repeated until it succeeds.
 * - `note`: the operation reports the failure and continues. One of the panel's regular loops does the same work later.
 */
export type OnFailure = 'give_up' | 'roll_back' | 'repeat' | 'note';

export interface PlanStep {
  readonly name: StepName;
  /** Time limit for one attempt. */
  readonly limitMs: number;
  readonly onFailure: OnFailure;
  /**
   * Most steps may begin a little before the record "this step has begun" is on disk. This is safe, because each step can be
   * repeated. It saves time while nobody can write. If this field is true, the record must be on disk before the step does
   * anything.
   */
  readonly onDiskFirst?: true;
  /**
   * This step changes nothing that matters after a restart. So the next step begins before the record of this step is on
   * disk.
   */
  readonly isLight?: true;
}

export interface Plan {
  readonly kind: PlanKind;
  readonly steps: readonly PlanStep[];
  /** The steps that undo the plan, in this order, after a failure with `roll_back`. Each is repeated until it succeeds. */
  readonly rollBack: readonly StepName[];
}

export type PlanKind =
  | 'emergency_promotion'
  | 'automatic_failover'
  | 'switchover_main'
  | 'switchover_candidate'
  | 'go_back_main'
  | 'go_back_candidate'
  | 'resume_main'
  | 'hand_over'
  | 'hand_over_for_room';

export type StepName =
  // Main's side of a planned change.
  | 'check'
  | 'shut_gate'
  | 'shut_database'
  | 'hand_over'
  | 'await_grant'
  | 'await_new_main'
  | 'follow_new_main'
  // Only in going back.
  | 'try_list'
  | 'pause_failover'
  | 'list_rows'
  | 'swap_lists'
  // Steps that undo a planned change, on main.
  | 'withdraw'
  | 'resume_database'
  | 'open_gate'
  // The candidate's side of a planned change, and all other promotions.
  | 'fence_main'
  | 'prepare_candidate'
  | 'reach_end'
  | 'ask_grant'
  | 'take_lease'
  | 'promote_database'
  | 'record_promotion'
  | 'checkpoint'
  | 'promote_redis'
  | 'announce'
  // A main after a restart.
  | 'confirm_main';

/** Before the promotion PostgreSQL replays all received WAL. With a large lag this takes minutes. */
const PROMOTE_LIMIT_MS = 300_000;

/**
 * How long a grant (main's permission to promote) is valid after the candidate asked for it. `pg_promote` must return within
 * this time (docs/safety.md#grant).
 */
export const GRANT_VALID_MS = 10_000;
/** Main waits this much longer than the candidate, because the clocks of two machines run at slightly different speeds. */
export const GRANT_MARGIN_MS = 2_000;

/** Only starts the checkpoint. Stored operations and older members know the step by this name. */
const startCheckpoint: PlanStep = { name: 'checkpoint', limitMs: 5_000, onFailure: 'note' };

/**
 * After `pg_promote` nothing is undone. If a step were undone, a server would take writes although no server regards it as
 * main.
 */
const afterPromotion: readonly PlanStep[] = [
  { name: 'record_promotion', limitMs: 60_000, onFailure: 'repeat' },
  startCheckpoint,
  { name: 'promote_redis', limitMs: 15_000, onFailure: 'note' },
  { name: 'announce', limitMs: 10_000, onFailure: 'note' },
];

const shutGate: PlanStep = { name: 'shut_gate', limitMs: 5_000, onFailure: 'roll_back' };

const shutMain: readonly PlanStep[] = [
  // Includes a CHECKPOINT, which is slow on a large, busy database, and may have to wait for that of the last promotion. Writes
  // still go on during this step.
  { name: 'check', limitMs: 600_000, onFailure: 'give_up' },
  shutGate,
  // Stopping or demoting PostgreSQL has its own, shorter limit. This limit is longer, because a supervised PostgreSQL
  // (for example, one that systemd restarts) must also be up again.
  { name: 'shut_database', limitMs: 300_000, onFailure: 'roll_back' },
];

const giveRoleAway: readonly PlanStep[] = [
  { name: 'hand_over', limitMs: 10_000, onFailure: 'roll_back' },
  { name: 'await_grant', limitMs: 30_000, onFailure: 'roll_back' },
  { name: 'await_new_main', limitMs: GRANT_VALID_MS + GRANT_MARGIN_MS, onFailure: 'repeat' },
  { name: 'follow_new_main', limitMs: 60_000, onFailure: 'note' },
];

const reopenMain: readonly StepName[] = ['withdraw', 'resume_database', 'record_promotion', 'open_gate'];

const handOverShutMain: readonly PlanStep[] = [
  { name: 'hand_over', limitMs: 10_000, onFailure: 'roll_back' },
  { name: 'await_grant', limitMs: 20_000, onFailure: 'roll_back' },
  { name: 'await_new_main', limitMs: GRANT_VALID_MS + GRANT_MARGIN_MS, onFailure: 'repeat' },
];

/** The panel's loop then starts or promotes the database, if it can. */
const cancelHandOver: readonly StepName[] = ['withdraw', 'open_gate'];

const takeRole: readonly PlanStep[] = [
  { name: 'prepare_candidate', limitMs: 15_000, onFailure: 'give_up', isLight: true },
  { name: 'reach_end', limitMs: 20_000, onFailure: 'give_up', isLight: true },
  { name: 'ask_grant', limitMs: 5_000, onFailure: 'give_up' },
  { name: 'take_lease', limitMs: 5_000, onFailure: 'give_up' },
  { name: 'promote_database', limitMs: GRANT_VALID_MS, onFailure: 'give_up', onDiskFirst: true },
];

export const PLANS: Readonly<Record<PlanKind, Plan>> = {
  /**
   * An admin says that main is lost. If main still answers, the candidate first fences main (stops its writes). With an
   * arbiter, main's lease must have ended.
   */
  emergency_promotion: {
    kind: 'emergency_promotion',
    steps: [
      { name: 'check', limitMs: 10_000, onFailure: 'give_up' },
      { name: 'fence_main', limitMs: 40_000, onFailure: 'give_up' },
      { name: 'take_lease', limitMs: 60_000, onFailure: 'give_up' },
      { name: 'prepare_candidate', limitMs: 30_000, onFailure: 'give_up' },
      { name: 'promote_database', limitMs: PROMOTE_LIMIT_MS, onFailure: 'repeat', onDiskFirst: true },
      ...afterPromotion,
    ],
    rollBack: [],
  },
  /**
   * The secondary starts this plan by itself, when nothing blocks a failover. With an arbiter, the secondary must get the
   * lease. This proves that main takes no writes.
   */
  automatic_failover: {
    kind: 'automatic_failover',
    steps: [
      { name: 'check', limitMs: 5_000, onFailure: 'give_up' },
      { name: 'take_lease', limitMs: 5_000, onFailure: 'give_up' },
      { name: 'prepare_candidate', limitMs: 15_000, onFailure: 'give_up' },
      { name: 'promote_database', limitMs: PROMOTE_LIMIT_MS, onFailure: 'repeat', onDiskFirst: true },
      ...afterPromotion,
    ],
    rollBack: [],
  },
  /**
   * Main's part of a planned change: main is alive, and nothing is lost. The point of no return is the grant. Main writes
   * the grant to node.json before it sends the grant to the candidate.
   */
  switchover_main: { kind: 'switchover_main', steps: [...shutMain, ...giveRoleAway], rollBack: reopenMain },
  /** The candidate's part of a planned change. This part begins when main says that its database takes no more writes. */
  switchover_candidate: { kind: 'switchover_candidate', steps: [...takeRole, ...afterPromotion], rollBack: [] },
  /**
   * A switchover to a diverged old main. It gets a list of main's own rows instead of main's WAL (docs/safety.md#going-back).
   * Both plans keep every step of a switchover, so that an older panel can finish their records.
   */
  go_back_main: {
    kind: 'go_back_main',
    steps: [
      { name: 'try_list', limitMs: 120_000, onFailure: 'give_up' },
      { name: 'pause_failover', limitMs: 15_000, onFailure: 'give_up' },
      ...shutMain,
      // Longer than the trial: PostgreSQL has to start first, and main has written more since.
      { name: 'list_rows', limitMs: 180_000, onFailure: 'roll_back' },
      ...giveRoleAway,
    ],
    rollBack: reopenMain,
  },
  go_back_candidate: {
    kind: 'go_back_candidate',
    steps: [...takeRole, ...afterPromotion, { name: 'swap_lists', limitMs: 60_000, onFailure: 'note' }],
    rollBack: [],
  },
  /**
   * Main's database is dead or has lost WAL, but its panel runs. Main gives the grant at once: the candidate cannot get more
   * WAL from main.
   */
  hand_over: { kind: 'hand_over', steps: [shutGate, ...handOverShutMain], rollBack: cancelHandOver },
  /** The same, but main first fences a database that still runs (docs/safety.md#cannot-save). */
  hand_over_for_room: {
    kind: 'hand_over_for_room',
    steps: [shutGate, { name: 'shut_database', limitMs: 60_000, onFailure: 'roll_back' }, ...handOverShutMain],
    rollBack: cancelHandOver,
  },
  /**
   * This server is still main, but its database came up read-only (docs/safety.md#fail-safe). Main promotes itself again.
   */
  resume_main: {
    kind: 'resume_main',
    steps: [
      { name: 'confirm_main', limitMs: 5_000, onFailure: 'give_up' },
      { name: 'promote_database', limitMs: PROMOTE_LIMIT_MS, onFailure: 'repeat', onDiskFirst: true },
      { name: 'record_promotion', limitMs: 60_000, onFailure: 'repeat' },
      startCheckpoint,
      { name: 'announce', limitMs: 10_000, onFailure: 'note' },
    ],
    rollBack: [],
  },
};

export function stepNames(kind: PlanKind): readonly StepName[] {
  return PLANS[kind].steps.map(({ name }) => name);
}

/** The progress of an operation, from its file. */
export interface Progress {
  readonly phases: readonly { readonly name: string; readonly state: string }[];
  /** Main has given the grant, or the candidate has used it. From then on nothing may be rolled back. */
  readonly granted: boolean;
}

/** Returns the next step to run. null: all steps have ended. */
export function nextStep(plan: Plan, { phases }: Progress): PlanStep | null {
  const ended = new Set(
    phases.filter(({ state }) => state === 'completed' || state === 'skipped').map(({ name }) => name),
  );
  return plan.steps.find(({ name }) => !ended.has(name)) ?? null;
}

/**
 * Returns what to do after `step` has failed. After the grant, `repeat` replaces `roll_back`: a rollback could lead to two
 * mains (docs/safety.md#grant).
 */
export function afterFailure(step: PlanStep, { granted }: Progress): OnFailure {
  return granted && step.onFailure === 'roll_back' ? 'repeat' : step.onFailure;
}
