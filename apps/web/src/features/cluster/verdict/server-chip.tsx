import { t } from '@lingui/core/macro';
import type { Role } from '@proxpanel/contracts/roles';
import type { Verdict } from '@proxpanel/contracts/health/verdict';
import { memo } from 'react';
import { Link } from 'react-router';
import { CLUSTER_TAB } from '../../../stores/cluster-address.ts';
import { TimeText } from '../../../ui/server-time.tsx';
import { findingLevelText } from '../words.ts';
import { LevelIcon } from './level-icon.tsx';
import { countdownText, takesOverAtMs } from './shown-verdict.ts';

interface ServerChipProps {
  /** The name of this server. */
  place: string;
  role: Role;
  verdict: Verdict;
}

/** Shows on every page which server this is, and the state of its cluster. A click on it opens the Cluster tab. */
export const ServerChip = memo(function ServerChip({ place, role, verdict }: ServerChipProps) {
  const { level } = verdict;
  const untilMs = takesOverAtMs(verdict);
  return (
    <Link
      to={CLUSTER_TAB}
      className={`flex min-h-(--touch) min-w-0 items-start gap-2 rounded-lg border px-3 py-2 text-sm hover:border-line-strong max-md:items-center max-md:rounded-full max-md:py-1.5 ${level === 'act_now' ? 'border-bad/40 bg-bad-soft' : 'border-line bg-surface'}`}
    >
      <span className="md:mt-0.5">
        <LevelIcon level={level} />
      </span>
      <span className="min-w-0">
        <span className="block font-medium break-words max-md:max-w-32 max-md:break-words">
          {/* A narrow window has no space for the place, the countdown and the name of the panel. */}
          <bdi className={untilMs === null ? '' : 'max-md:sr-only'}>{place}</bdi>
          {untilMs === null ? null : <Countdown untilMs={untilMs} />}
        </span>
        <span className="block text-muted max-md:sr-only">
          {role === 'main' ? t`Main` : t`Secondary`} ·{' '}
          {untilMs === null ? findingLevelText(verdict).toLowerCase() : t`takes over soon`}
        </span>
      </span>
    </Link>
  );
});

function Countdown({ untilMs }: { untilMs: number }) {
  return (
    <span aria-hidden="true">
      <span className="max-md:hidden"> · </span>
      <TimeText read={(nowMs) => countdownText(untilMs, nowMs)} />
    </span>
  );
}
