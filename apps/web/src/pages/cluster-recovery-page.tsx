import { t } from '@lingui/core/macro';
import type { Checklist } from '@proxpanel/contracts/cluster/checklist';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { useState } from 'react';
import { Link, useParams } from 'react-router';
import { useChecklist } from '../api/checklist.ts';
import { runningChange } from '../api/cluster-status.ts';
import { ApiError } from '../api/errors.ts';
import { useLostRowLists } from '../api/lost-rows.ts';
import { membersOf } from '../api/members.ts';
import { notLoaded } from '../api/not-loaded.ts';
import { TakeoverFacts } from '../features/cluster/after/takeover-facts.tsx';
import { AddedNote } from '../features/cluster/divergence/added-note.tsx';
import { LostRows } from '../features/cluster/divergence/lost-rows.tsx';
import { useRowPlan } from '../features/cluster/divergence/use-row-plan.ts';
import { StepCard } from '../ui/step-card.tsx';
import { StepHeading, StepText } from '../ui/step.tsx';
import { useRepair } from '../features/cluster/divergence/use-repair.ts';
import { useSteps } from './cluster-recovery-steps.tsx';
import { openListIn } from '../features/cluster/shown-findings.ts';
import { CLUSTER_TAB } from '../stores/cluster-address.ts';
import { buttonClass } from '../ui/button.tsx';
import { NotLoaded } from '../ui/loaded.tsx';
import { useLast } from '../ui/use-last.ts';
import { ClusterContent } from './cluster-content.tsx';
import { ClusterVerdict } from './cluster-verdict.tsx';
import { useClusterView } from './cluster-view.ts';

/** The way from a failover or a split brain back to a protected cluster, one step at a time (docs/failover.md#recovery). */
export function ClusterRecoveryPage() {
  const { status, verdict } = useClusterView();
  const lists = useLostRowLists();
  const askedId = useParams()['promotionId'];
  // A checklist stays on the page when its last task is done.
  const openId = useLast(openListIn(status)?.params['promotion_id']?.toString());
  const checklist = useChecklist(askedId ?? openId);
  // After going back, the failover that this page has shown is undone.
  const isGone = checklist.error instanceof ApiError && checklist.error.code === 'NOT_FOUND';
  const isOver = isGone && (askedId === undefined || checklist.data !== undefined);
  const missing = [lists, ...(isOver ? [] : [checklist])].find((query) => query.isEnabled && query.data === undefined);
  const isReady = useLast([lists, checklist].every((query) => query.isFetched || !query.isEnabled) || undefined);
  return (
    // The other findings would repeat the steps. The Overview has them.
    <ClusterContent head={<ClusterVerdict verdict={{ ...verdict, also: [] }} change={runningChange(status)} />}>
      {isReady === true ? (
        <Recovery status={status} checklist={isOver ? undefined : checklist.data} isKnown={missing === undefined} />
      ) : null}
      {askedId !== undefined && checklist.data?.is_obsolete === true ? (
        <StepText>{t`The main server has changed since this failover, so its tasks no longer apply.`}</StepText>
      ) : null}
      {missing === undefined ? null : <NotLoaded {...notLoaded(missing)} />}
    </ClusterContent>
  );
}

interface RecoveryProps {
  status: ClusterStatus;
  checklist: Checklist | undefined;
  /** False: the rows or the tasks could not be read, so steps may be missing. */
  isKnown: boolean;
}

function Recovery(props: RecoveryProps) {
  const { status, checklist } = props;
  const [chosenListId, chooseList] = useState<string>();
  const repair = useRepair(status, chosenListId);
  const plan = useRowPlan(repair.list, repair.isListOpen);
  if (chosenListId !== undefined && plan.openCount === 0) chooseList(undefined);
  const steps = useSteps(status, repair, plan, checklist?.is_obsolete === true ? undefined : checklist);
  return (
    <>
      <StepCard
        label={t`Recovery`}
        steps={steps}
        end={<End {...props} />}
        note={<AddedNote list={repair.list} plan={plan} />}
      />
      <div className="flex flex-wrap gap-x-6 gap-y-2 px-1 empty:hidden">
        <LostRows status={status} repair={repair} onChoose={chooseList} />
        {checklist === undefined ? null : <TakeoverFacts takeover={checklist.takeover} />}
      </div>
    </>
  );
}

function End({ status, checklist, isKnown }: RecoveryProps) {
  if (!isKnown || (checklist?.lines.length === 0 && checklist.is_obsolete !== true))
    return <StepText>{t`Checking the tasks…`}</StepText>;
  // A server that is silent or joining may still turn out to have rows of its own.
  const isFinished = openListIn(status) === null && membersOf(status).every((node) => node.status === 'online');
  return (
    <>
      <StepHeading>{isFinished ? t`Nothing is left to do.` : t`No step is open now.`}</StepHeading>
      <Link to={CLUSTER_TAB} className={`${buttonClass('primary')} self-start`}>{t`Open the Overview`}</Link>
    </>
  );
}
