import type { Finding } from '@proxpanel/contracts/health/verdict';
import { saidText, sentenceIn } from './said.tsx';

/** Returns what a finding says, in the reader's language and time zone. */
export function findingText(finding: Omit<Finding, 'level'>): Pick<Finding, 'sentence' | 'consequence'> {
  return {
    sentence: saidText(finding),
    consequence: finding.consequence === '' ? '' : saidText(sentenceIn(finding, 'consequence')),
  };
}
