/** What every schedule with a scenario is made of. */
import type { StepName } from '@proxpanel/failover/operations/plans';
import type { ClusterSettings } from '@proxpanel/contracts/cluster/settings';
import type { WorldConfig } from '../world/world.ts';
import type { Fault, PlannedFault, TrapKind } from './fault.ts';

export interface Scenario {
  readonly config: Partial<Omit<WorldConfig, 'settings'>>;
  readonly settings: Partial<ClusterSettings>;
  readonly faults: readonly PlannedFault[];
  readonly lengthMs: number;
}

/** Until the end of the scenario. */
export const LONG_MS = 60_000;

export function at(atMs: number, fault: Fault): PlannedFault {
  return { atMs, fault };
}

export function cut(atMs: number, from: number, to: number, forMs: number): PlannedFault {
  return at(atMs, { kind: 'cut', from, to, oneWay: false, forMs });
}

/** @param step the step of an operation on this server, in which `then` happens. */
export function trap(atMs: number, node: number, step: StepName, then: TrapKind, forMs: number): PlannedFault {
  return at(atMs, { kind: 'trap', node, step, then, forMs });
}
