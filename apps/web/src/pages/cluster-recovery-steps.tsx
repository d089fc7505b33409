import { t } from '@lingui/core/macro';
import type { Checklist } from '@proxpanel/contracts/cluster/checklist';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { useViewerReasons } from '../api/viewer.ts';
import { buttonClass } from '../ui/button.tsx';
import { useFormerMainStep } from '../features/cluster/after/former-main-question.tsx';
import { useResumeStep } from '../features/cluster/after/resume-step.tsx';
import { taskStep, useTaskSteps } from '../features/cluster/after/task-steps.tsx';
import { RejoinStep } from '../features/cluster/divergence/rejoin-step.tsx';
import { areRowsMissing, isRepairNeeded, repairPageOf } from '../features/cluster/divergence/sides.ts';
import type { RowPlan } from '../features/cluster/divergence/use-row-plan.ts';
import { RejoinProgress } from '../features/cluster/join/rejoin-card.tsx';
import { isRejoin } from '../features/cluster/join/script-steps.tsx';
import { useChoiceStep } from '../features/cluster/divergence/choice-step.tsx';
import { useRowSteps } from '../features/cluster/divergence/row-steps.tsx';
import { StepHeading, StepText, type Step } from '../ui/step.tsx';
import type { Repair } from '../features/cluster/divergence/use-repair.ts';

/** Returns the steps that apply, in their order (docs/failover.md#recovery). */
export function useSteps(
  status: ClusterStatus,
  repair: Repair,
  plan: RowPlan,
  checklist: Checklist | undefined,
): Step[] {
  const isViewer = useViewerReasons().length > 0;
  const choice = useChoiceStep(status, repair);
  const rows = useRowSteps(repair, plan);
  const formerMain = useFormerMainStep();
  const resume = useResumeStep(status);
  const tasks = useTaskSteps(checklist);
  const isRepairedHere = !isViewer && (repair.sides.length > 0 || repair.oldNode !== undefined || repair.list !== null);
  if (!isRepairedHere && (isRepairNeeded(status) || areRowsMissing(status))) {
    const content = <Elsewhere status={status} />;
    return [{ key: 'elsewhere', title: t`Repair`, state: 'open', mayWait: true, content }, ...resume, ...tasks];
  }
  // Every other step depends on which server is main.
  const isGoingBack = choice.some(({ isRunning }) => isRunning === true);
  if (isGoingBack || (repair.sides.length > 0 && repair.old === undefined)) return choice;
  const rejoin = rejoinStep(status, repair);
  const awaited = rejoin.length === 0 ? taskStep(checklist, 'old_main') : [];
  const steps =
    awaited.length > 0
      ? [...choice, ...rows, ...formerMain, ...tasks, ...awaited, ...resume]
      : [...choice, ...rows, ...rejoin, ...resume, ...formerMain, ...tasks];
  if (steps.some(({ state }) => state === 'open')) return steps;
  // These tasks repeat a step. If one outlasts it, the admin must be able to end it, or the headline would stay.
  const outlasting = ['kept_rows', 'old_main'].flatMap((kind) => taskStep(checklist, kind));
  return [...steps, ...outlasting.filter(({ state }) => state === 'open')];
}

function rejoinStep(status: ClusterStatus, { old, oldNode, mainName }: Repair): Step[] {
  const join = status.join?.finished === false && isRejoin(status.join) ? status.join : null;
  const node = join === null ? oldNode : status.nodes.find((each) => each.is_self);
  if (node === undefined) return [];
  const step = { key: 'rejoin', title: t`Rejoin ${{ name: node.display_name }}` };
  if (join !== null) {
    const progress = (
      <>
        <StepHeading>{t`Rejoining the main server`}</StepHeading>
        <RejoinProgress isFolded join={join} runsAgain={status.database.state === 'writable'} />
      </>
    );
    return [{ ...step, state: 'open', isRunning: true, content: progress }];
  }
  if (old === undefined && node.status === 'online') return [{ ...step, state: 'done', content: null }];
  const content = <RejoinStep status={status} node={node} old={old} main={mainName} />;
  return [{ ...step, state: 'open', mayWait: old === undefined, content }];
}

/** Only an admin may read the rows, and only the two servers of the failover have them. */
function Elsewhere({ status: { nodes, verdict } }: { status: ClusterStatus }) {
  const [viewerReason] = useViewerReasons();
  const keeperId = [verdict, ...verdict.also].find(({ code }) => code === 'rows_missing')?.seen_by;
  const keeper = nodes.find((node) => !node.is_self && (keeperId === undefined ? node.is_main : node.id === keeperId));
  if (viewerReason !== undefined) {
    return (
      <>
        <StepHeading>{t`An admin must repair this`}</StepHeading>
        <StepText>{viewerReason}</StepText>
      </>
    );
  }
  if (keeper === undefined) return <StepText>{t`Checking…`}</StepText>;
  const name = keeper.display_name;
  return (
    <>
      <StepHeading>{t`Continue on ${name}`}</StepHeading>
      <StepText>{t`Only the two servers of the failover have the list of rows.`}</StepText>
      <a href={repairPageOf(keeper)} className={`${buttonClass('primary')} self-start`}>{t`Open ${name}`}</a>
    </>
  );
}
