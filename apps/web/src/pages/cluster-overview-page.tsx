import { t } from '@lingui/core/macro';
import type { Verdict } from '@proxpanel/contracts/health/verdict';
import { useEffect } from 'react';
import { runningChange, useClusterStatus, useStatus } from '../api/cluster-status.ts';
import { membersOf } from '../api/members.ts';
import { blockedBy } from '../api/reasons.ts';
import { promotePlace } from '../features/cluster/overview/promote-place.ts';
import { PromoteButton } from '../features/cluster/promote-buttons.tsx';
import { canBeHeld } from '../features/cluster/shown-findings.ts';
import { useShownVerdict } from '../features/cluster/verdict/shown-verdict.ts';
import { VerdictAct } from '../features/cluster/verdict/verdict-act.tsx';
import { CLUSTER_TAB, useOpenDialog } from '../stores/cluster-address.ts';
import { Button, buttonClass, ReasonedButton } from '../ui/button.tsx';
import { ClusterContent } from './cluster-content.tsx';
import { ClusterEvidence } from './cluster-evidence.tsx';
import { ClusterVerdict } from './cluster-verdict.tsx';

/** The first page of the Cluster tab: how the cluster is, what that means, what to do next, and the evidence. */
export function ClusterOverviewPage() {
  useEffect(() => {
    // Load the dialogs before somebody needs them. So they open at once, even if this server answers slowly later.
    import('./cluster-dialogs.tsx').catch(() => undefined);
  }, []);
  return (
    <ClusterContent head={<Head />}>
      <ClusterEvidence />
    </ClusterContent>
  );
}

function Head() {
  const verdict = useShownVerdict();
  const change = useStatus(runningChange);
  return (
    <ClusterVerdict verdict={verdict} change={change}>
      {verdict.code === 'no_news' ? <WithoutNews /> : <VerdictButtons verdict={verdict} />}
    </ClusterVerdict>
  );
}

/** Main is lost, and this server does not take over by itself. So the promotion is the first button. */
const promotionNeeded: ReadonlySet<string> = new Set(['main_lost_blocked', 'main_lost_by_hand']);

/**
 * With these findings, a promotion is only possible, and not advised. During a countdown, this server soon becomes main by
 * itself. If this server was replaced as main, the admin should look at the other one first.
 */
const promotionNotAdvised: ReadonlySet<string> = new Set(['main_lost_counting', 'fenced']);

function VerdictButtons({ verdict }: { verdict: Verdict }) {
  const { promote, place, isHoldUseful, isPaused } = useStatus((status) => ({
    promote: status.promote,
    place: promotePlace(status),
    isHoldUseful: canBeHeld(status),
    isPaused: status.failover?.blockers.some(({ code }) => code === 'hold') === true,
  }));
  // Another secondary has at least as much of main's WAL, and takes over first. If both did it, there would be two mains.
  const isOtherFirst = verdict.params['blocker'] === 'other_is_ahead' || promote.instead_node_id !== undefined;
  // Without a network, this server cannot tell whether main is lost.
  const isRisky = isOtherFirst || verdict.params['blocker'] === 'no_witness';
  const isNeeded = promotionNeeded.has(verdict.code) && !isRisky;
  // The countdown asks for a pause if main still serves customers. A promotion would then make two mains.
  const isAdvised = isNeeded
    ? !isPaused
    : verdict.act?.code === 'promote' && !isRisky && !promotionNotAdvised.has(verdict.code);
  const canRehearse = verdict.level === 'protected' && promote.mode === 'switchover';
  const act = <VerdictAct finding={verdict} />;
  return (
    <>
      {isNeeded ? null : act}
      {place === 'verdict' ? (
        <div>
          <PromoteButton kind={isAdvised ? 'primary' : 'plain'} />
        </div>
      ) : null}
      {canRehearse ? <ActionButton action="rehearse" label={t`Rehearse`} /> : null}
      {isNeeded ? act : null}
      {verdict.code.startsWith('main_lost') && isHoldUseful && verdict.act?.code !== 'pause' ? (
        <ActionButton action="hold" label={t`Pause failover…`} />
      ) : null}
    </>
  );
}

function ActionButton({ action, label }: { action: 'hold' | 'rehearse'; label: string }) {
  const reasons = useStatus(({ actions }) => blockedBy(actions[action]));
  const open = useOpenDialog();
  return (
    <ReasonedButton
      reasons={reasons}
      onClick={() => {
        open({ kind: action });
      }}
    >
      {label}
    </ReasonedButton>
  );
}

/** Shown while this server does not answer: another server may know more. */
function WithoutNews() {
  const { data: status, refetch, isFetching } = useClusterStatus();
  const other = status === undefined ? undefined : membersOf(status).find((node) => !node.is_self);
  return (
    <>
      <Button busy={isFetching} onClick={() => void refetch()}>
        {t`Ask again`}
      </Button>
      {other === undefined ? null : (
        <a href={`${other.api_url}${CLUSTER_TAB}`} className={buttonClass('plain')}>
          {t`Open ${{ name: other.display_name }}`}
        </a>
      )}
    </>
  );
}
