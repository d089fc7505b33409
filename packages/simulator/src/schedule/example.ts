/** A scenario with a fixed script. Its transcript is in ../scenarios and shows people what the cluster does. */
import type { ClusterSettings } from '@proxpanel/contracts/cluster/settings';
import type { WorldConfig } from '../world/world.ts';
import type { Fault, PlannedFault } from './fault.ts';

export interface Example {
  /** Name of the transcript's file, without `.txt`. */
  readonly name: string;
  readonly title: string;
  /** What a reader should look for in the transcript. */
  readonly about: string;
  readonly nodes: 2 | 3;
  readonly hasArbiter: boolean;
  readonly isolation?: WorldConfig['isolation'];
  readonly sellsEveryMs?: WorldConfig['sellsEveryMs'];
  readonly settings?: Partial<ClusterSettings>;
  readonly script: readonly PlannedFault[];
  readonly lengthMs: number;
}

export const SECOND_MS = 1_000;
export const MINUTE_MS = 60_000;
export const HOUR_MS = 3_600_000;
export const two = { nodes: 2, hasArbiter: true } as const;
export const twoAlone = { nodes: 2, hasArbiter: false } as const;

export function at(seconds: number, fault: Fault): PlannedFault {
  return { atMs: seconds * SECOND_MS, fault };
}

export function cut(from: number, to: number, seconds: number, oneWay = false): Fault {
  return { kind: 'cut', from, to, oneWay, forMs: seconds * SECOND_MS };
}
