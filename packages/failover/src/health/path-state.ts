import type { ClusterPath } from '@proxpanel/contracts/health/paths';

/**
 * Returns the state of a path (API, WAL or Redis) between main and a secondary. `main` and `secondary`: what each of the two
 * servers says, true if the path works. null: the server cannot be asked now, so only the other answer counts.
 *
 * @param isLate the path works, but answers are slow, or nothing has arrived for longer than `late_after_ms`.
 */
export function pathState(main: boolean | null, secondary: boolean | null, isLate: boolean): ClusterPath['state'] {
  if (main === null && secondary === null) return 'unknown';
  if (main !== null && secondary !== null && main !== secondary) return 'one_way';
  if (main === false || secondary === false) return 'dead';
  return isLate ? 'late' : 'ok';
}
