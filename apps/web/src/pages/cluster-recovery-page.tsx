import { t } from '@lingui/core/macro';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { useState } from 'react';
import { useParams } from 'react-router';
import { useChecklist } from '../api/checklist.ts';
import { isRunning } from '../api/cluster-status.ts';
import { ApiError } from '../api/errors.ts';
import { useParting } from '../api/lost-rows.ts';
import { membersOf } from '../api/members.ts';
import { notLoaded } from '../api/not-loaded.ts';
import { AfterList } from '../features/cluster/after/after-list.tsx';
import { FormerMainQuestion } from '../features/cluster/after/former-main-question.tsx';
import { ResumeStep } from '../features/cluster/after/resume-step.tsx';
import { TakeoverFacts } from '../features/cluster/after/takeover-facts.tsx';
import { LastChange } from '../features/cluster/change/change-card.tsx';
import { BothSides } from '../features/cluster/divergence/both-sides.tsx';
import { ChooseMain } from '../features/cluster/divergence/choose-main.tsx';
import { ListCard, LostRows } from '../features/cluster/divergence/lost-rows.tsx';
import { RejoinStep } from '../features/cluster/divergence/rejoin-step.tsx';
import {
  differenceOf,
  isRepairNeeded,
  lostNothing,
  repairPageOf,
  recommendedOf,
  sidesOf,
} from '../features/cluster/divergence/sides.ts';
import { openListIn } from '../features/cluster/shown-findings.ts';
import { NotLoaded } from '../ui/loaded.tsx';
import { ClusterContent } from './cluster-content.tsx';
import { Joining } from './cluster-evidence.tsx';
import { ClusterVerdict } from './cluster-verdict.tsx';
import { useClusterView } from './cluster-view.ts';

/**
 * The way from a failover or a split brain back to a protected cluster: what differs, which server stays, add the other's rows,
 * rejoin, resume. Only the steps that apply are shown (docs/failover.md#recovery).
 */
export function ClusterRecoveryPage() {
  const { status, verdict } = useClusterView();
  const parting = useParting();
  const promotionId = usePromotionId(status);
  const difference = differenceOf(status);
  const goingBack = status.operation?.goes_back === true ? status.operation : null;
  const isGoingBack = goingBack !== null && isRunning(goingBack);
  const differs = parting !== null || isRepairNeeded(status);
  // A third server only follows main, and has no part in the repair.
  const isSide = differs && (difference !== null || status.server.role === 'main');
  const sides = sidesOf(status, parting);
  const hasSteps = isSide && !isGoingBack;
  const old =
    hasSteps && difference !== 'split'
      ? sides.find(({ node }) => node.is_self === (difference === 'diverged'))
      : undefined;
  const main = sides.find((side) => side !== old)?.node.display_name ?? t`the other server`;
  const name = old?.node.display_name ?? '';
  const hasRows = hasSteps && !lostNothing(old?.list ?? null);
  const isRejoining = status.join?.finished === false;
  // Adding a row rules out going back.
  const isMainAdvised = goingBack?.state === 'completed' || recommendedOf(sides, old) !== old;
  const step = (number: number, title: string): string => (hasRows ? `${String(number)}. ${title}` : title);
  return (
    <ClusterContent head={<ClusterVerdict verdict={verdict} change={isGoingBack ? goingBack : null} />}>
      {goingBack === null || (!isGoingBack && goingBack.state === 'completed') ? null : (
        <LastChange operation={goingBack} nodes={status.nodes} isTold={false} />
      )}
      <FormerMainQuestion />
      {isSide || isGoingBack ? null : <NoSteps status={status} differs={differs} />}
      {hasRows ? (
        <>
          <BothSides key={name} title={step(1, t`What differs`)} status={status} parting={parting} sides={sides} />
          <ChooseMain title={step(2, t`Which server stays main?`)} status={status} sides={sides} old={old} />
          {old?.list == null ? null : (
            <ListCard
              key={old.list.id}
              list={old.list}
              title={step(3, t`Add the missing rows to ${main}`)}
              isNext={isMainAdvised}
            />
          )}
        </>
      ) : null}
      {old === undefined || isRejoining ? null : (
        // A tick counts only for the list that the admin has seen.
        <RejoinStep
          key={`rejoin ${old.list?.id ?? ''}`}
          title={step(4, t`Rejoin ${name}`)}
          status={status}
          old={old}
          main={main}
        />
      )}
      <Joining />
      {isGoingBack || difference === 'split' ? null : (
        <ResumeStep title={step(5, t`Resume automatic failover`)} status={status} isNext={!differs} />
      )}
      {promotionId === null ? null : <Checklist promotionId={promotionId} />}
      <LostRows except={hasRows ? old?.list?.id : undefined} />
    </ClusterContent>
  );
}

/** Returns the failover in the address, or else the one with open tasks. It stays on the page when its last task is done. */
function usePromotionId(status: ClusterStatus): string | null {
  const open = openListIn(status)?.params['promotion_id'];
  const [seen, setSeen] = useState<string | null>(null);
  if (typeof open === 'string' && open !== seen) setSeen(open);
  return useParams()['promotionId'] ?? seen;
}

function NoSteps({ status, differs }: { status: ClusterStatus; differs: boolean }) {
  const members = membersOf(status);
  const main = members.find((node) => node.is_main);
  if (differs && main !== undefined) {
    return <a href={repairPageOf(main)} className="text-accent underline">{t`Open ${{ name: main.display_name }}`}</a>;
  }
  // A server that is silent or joining may still turn out to have rows of its own.
  const isKnown = members.every((node) => node.status === 'online');
  return isKnown ? <p className="text-muted">{t`No server needs a rejoin.`}</p> : null;
}

function Checklist({ promotionId }: { promotionId: string }) {
  const list = useChecklist(promotionId);
  const isAskedFor = useParams()['promotionId'] !== undefined;
  // After going back, the failover that this page has shown is undone.
  const isGone = list.error instanceof ApiError && list.error.code === 'NOT_FOUND';
  if (!isAskedFor && (isGone || list.data?.is_obsolete === true)) return null;
  if (list.data === undefined) return <NotLoaded {...notLoaded(list)} />;
  return (
    <>
      <AfterList list={list.data} />
      <TakeoverFacts takeover={list.data.takeover} />
    </>
  );
}
