import type { Condition } from './conditions.ts';
import type { ClusterStatus, Notice } from './status.ts';

export type Problem = Pick<Notice, 'code' | 'severity' | 'sentence' | 'command'> &
  Partial<Pick<Condition, 'consequence' | 'subject'>>;

/**
 * Returns the conditions that need a person. A stopped panel has decided nothing, and an older one has no conditions: then only
 * the notices count.
 */
export function problemsOf({ conditions, notices }: ClusterStatus, panelRuns: boolean): Problem[] {
  const active = panelRuns ? conditions?.filter(({ suppressed_by: cause }) => cause === null) : undefined;
  const all: readonly Problem[] = active ?? notices;
  return all.filter(({ severity }) => severity !== 'info');
}
