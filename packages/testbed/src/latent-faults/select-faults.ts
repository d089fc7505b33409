import { ARBITER_FAULTS } from './arbiter-faults.ts';
import type { LatentFault } from './fault.ts';
import { HOST_FAULTS } from './host-faults.ts';
import { POSTGRES_FAULTS } from './postgres-faults.ts';
import { REDIS_FAULTS } from './redis-faults.ts';

const CONTROLS: readonly LatentFault[] = [
  { id: 'control', title: 'no fault', namedBy: null, inject: () => Promise.resolve() },
  { id: 'control-arbiter', title: 'no fault', namedBy: null, arbiter: true, inject: () => Promise.resolve() },
];

/** Returns the faults whose id contains one of the words. No words: all. */
export function selectFaults(words: readonly string[]): LatentFault[] {
  return [...CONTROLS, ...POSTGRES_FAULTS, ...HOST_FAULTS, ...REDIS_FAULTS, ...ARBITER_FAULTS].filter(
    ({ id }) => words.length === 0 || words.some((word) => id.includes(word)),
  );
}
