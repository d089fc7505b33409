/** The verdict: the conditions that count now, with the most urgent one as the headline (docs/verdict.md). */
import type { Finding, Verdict } from '@proxpanel/contracts/health/verdict';
import type { Condition } from '@proxpanel/contracts/health/conditions';
import { evaluateConditions } from './conditions.ts';
import type { VerdictFacts } from './facts.ts';
import type { FirstSeen } from './rule.ts';

export function verdictOf(conditions: readonly Condition[]): Verdict {
  const [headline, ...also] = conditions.flatMap((condition): Finding[] => {
    const { code, level, rank, since, params, sentence, said, consequence, act } = condition;
    if (level === null || condition.suppressed_by !== null) return [];
    return [
      {
        code,
        level,
        rank,
        since,
        params,
        sentence,
        said,
        consequence,
        consequence_said: condition.consequence_said,
        act,
      },
    ];
  });
  if (headline === undefined) throw new RangeError('The conditions always have a headline.');
  return { ...headline, also };
}

export function evaluateVerdict(facts: VerdictFacts, firstSeen: FirstSeen): Verdict {
  return verdictOf(evaluateConditions(facts, firstSeen));
}
