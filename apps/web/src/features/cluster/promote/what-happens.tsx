import { t } from '@lingui/core/macro';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { measuredText } from '../../../ui/format.ts';
import { candidateName, mainName } from '../promote-facts.ts';

interface WhatHappensProps {
  status: ClusterStatus;
  /** The pause that a rehearsal has just estimated. */
  gapMs: number | null;
}

/** Three lines: who becomes what, what it costs, and how to go back. */
export function WhatHappens({ status, gapMs }: WhatHappensProps) {
  const [to, from] = [candidateName(status), mainName(status)];
  const pauseMs = gapMs ?? (status.rehearsal?.ok === true ? status.rehearsal.gap_ms : null);
  const pause = measuredText(pauseMs);
  const lines =
    status.promote.mode === 'switchover'
      ? [
          t`${to} becomes the main server, and ${from} follows it.`,
          pauseMs === null
            ? t`Nothing is lost; writes pause for a moment.`
            : t`Nothing is lost; writes pause for about ${pause}.`,
          t`If a step fails before the point of no return, it is rolled back. You can switch back to ${from} later.`,
        ]
      : [
          t`${to} becomes the main server and takes writes from now on. ${from} is shut if it still answers.`,
          t`What ${from} wrote and ${to} never received is missing from then on.`,
          t`This cannot be rolled back. When ${from} returns, it is read-only, and its own rows are kept.`,
        ];
  return (
    <ol aria-label={t`What happens`} className="flex list-decimal flex-col gap-1 ps-4.5 text-ink-2">
      {lines.map((line) => (
        <li key={line}>{line}</li>
      ))}
    </ol>
  );
}
