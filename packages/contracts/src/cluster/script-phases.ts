/** The phases of the generated scripts. The Cluster tab loads this file. So it imports nothing, not even zod. */

/** The phases of setup_replica.sh, in order. A run without success ends with `failed` or `rolled_back`. */
export const scriptPhases = [
  'preflight',
  'credential',
  'stop',
  'move_aside',
  'base_backup',
  'configure',
  'start',
  'streaming',
  'done',
] as const;
/**
 * The phases of rejoin.sh, in order. It skips `base_backup` after a successful rewind. It skips `copy` and `rewind` if only
 * a new clone can repair the server.
 */
export const rejoinPhases = [
  'preflight',
  'credential',
  'source',
  'stop',
  'move_aside',
  'copy',
  'rewind',
  'base_backup',
  'configure',
  'start',
  'streaming',
  'done',
] as const;
