import type { ShownOperation } from '@proxpanel/contracts/cluster/operations';
import type { Verdict } from '@proxpanel/contracts/health/verdict';
import type { ReactNode } from 'react';
import { ChangeElapsed } from '../features/cluster/change/change-elapsed.tsx';
import { begunText } from '../features/cluster/change/change-words.ts';
import { VerdictCard } from '../features/cluster/verdict/verdict-card.tsx';

interface ClusterVerdictProps {
  verdict: Verdict;
  /** The role change that runs now. */
  change: ShownOperation | null;
  children?: ReactNode;
}

/** The verdict. During a role change, it also says who began the change, and how long the change has run. */
export function ClusterVerdict({ verdict, change, children }: ClusterVerdictProps) {
  // If another finding is more urgent than the change, show the buttons for that finding.
  if (change === null || verdict.level !== 'changing') return <VerdictCard verdict={verdict}>{children}</VerdictCard>;
  return <VerdictCard verdict={verdict} context={begunText(change)} aside={<ChangeElapsed operation={change} />} />;
}
