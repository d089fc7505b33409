/** What the code in `tick/` uses, and what it keeps in memory. The last decision is in the memory of `observing/`. */
import type { ActionKind } from '@proxpanel/failover/decision/decision';
import type { SteadyMs } from '../ports/clocks.ts';
import type { MembershipContext } from '../membership/context.ts';
import type { SwitchoverContext } from '../switchover/context.ts';

export interface TickMemory {
  /** The actions that are running. Only `performDecision` may start them. */
  readonly runningActions: Map<ActionKind, Promise<void>>;
  /** When the panel last started each action, by `ClockPort.steadyMs`. */
  readonly actionsBegunMs: Map<ActionKind, SteadyMs>;
  /** When main last asked the secondaries for promises, by `ClockPort.steadyMs`. */
  promisesAskedMs: SteadyMs;
}

export function createTickMemory(): TickMemory {
  return { runningActions: new Map(), actionsBegunMs: new Map(), promisesAskedMs: -Infinity };
}

export interface TickContext extends MembershipContext, SwitchoverContext {
  readonly memory: MembershipContext['memory'] & SwitchoverContext['memory'] & TickMemory;
}
