import { t } from '@lingui/core/macro';
import type { JoinProgress } from '@proxpanel/contracts/health/status';

export const joinTitle = () => t`Join as Secondary`;

/** The steps of a join, in order. */
export const joinSteps = () => [t`Main server`, t`Test`, t`Script`, t`Copy`, t`Done`];

export const stepIndex = { main: 0, test: 1, script: 2, copy: 3, done: 4 } as const;

/**
 * Returns the present step of a server that has joined. The step depends only on data of the server, so a reload shows the
 * same step.
 */
export function stepOf({ finished, phases, runs }: JoinProgress): number {
  if (finished) return stepIndex.done;
  return phases.length === 0 && runs !== 'running' ? stepIndex.script : stepIndex.copy;
}
