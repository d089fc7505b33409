import type { Condition } from '@proxpanel/contracts/health/conditions';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { useStatus } from '../../../api/cluster-status.ts';
import { Banner } from '../../../ui/banner.tsx';
import type { Tone } from '../../../ui/badge.tsx';
import { CommandLine } from '../../../ui/copy.tsx';
import { findingText } from '../finding-text.ts';
import { SHOWN_ALSO } from '../shown-findings.ts';

const tones: Record<Condition['severity'], Tone> = { info: 'info', warning: 'warn', critical: 'bad' };
const order: Record<Condition['severity'], number> = { critical: 0, warning: 1, info: 2 };

/** Returns the problems for which the verdict's card has no space, and the hints. */
function shownConditions({ conditions = [] }: ClusterStatus, inVerdict: number): Condition[] {
  const active = conditions.filter(({ suppressed_by: cause }) => cause === null);
  const problems = active
    .filter(({ level }) => level !== null)
    .slice(inVerdict)
    .filter(({ severity }) => severity !== 'info');
  const hints = active.filter(({ level, notice }) => level === null && notice !== null);
  return [...problems.sort((a, b) => order[a.severity] - order[b.severity]), ...hints];
}

export function Notices({ hasVerdict = true }: { hasVerdict?: boolean }) {
  const conditions = useStatus((status) => shownConditions(status, hasVerdict ? 1 + SHOWN_ALSO : 0));
  return conditions.map((condition) => {
    const { code, node_id: nodeId, subject, severity, command } = condition;
    const { sentence, consequence } = findingText(condition);
    return (
      <Banner key={[code, nodeId, subject].join()} tone={tones[severity]}>
        <p>
          {sentence} {consequence}
        </p>
        {command === null ? null : <CommandLine command={command} />}
      </Banner>
    );
  });
}
