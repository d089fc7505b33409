import { t } from '@lingui/core/macro';
import type { Change, ChangeStep, ShownOperation } from '@proxpanel/contracts/cluster/operations';
import type { ReactNode } from 'react';
import { durationText, measuredText } from '../../../ui/format.ts';
import { PhaseList, type Step } from '../../../ui/phase-list.tsx';
import { SwimLanes } from '../../../ui/swim-lanes.tsx';
import { TimeText } from '../../../ui/server-time.tsx';
import { saidText, sentenceIn } from '../said.tsx';
import { lanesOf, writesOf } from './change-lanes.ts';
import { howLongText, operationName, pointOfNoReturn, presentStep, stepWords, type Places } from './change-words.ts';

interface ChangeStepsProps {
  operation: ShownOperation;
  places: Places;
}

/** Each step of a change: which server does it, how long it took, and whether customers can write during it. */
export function ChangeSteps({ operation, places }: ChangeStepsProps) {
  const { change, kind } = operation;
  const noReturn = pointOfNoReturn(operation);
  const mark = noReturn === null ? null : { before: noReturn, word: t`point of no return` };
  if (change === undefined) return null;
  const waiting = <TimeText read={(nowMs) => waitingText(change, nowMs)} />;
  return (
    <div className="flex flex-col gap-4">
      <p className="font-medium empty:hidden">{howLongText(operation, places)}</p>
      <SwimLanes
        lanes={lanesOf(operation, places)}
        bands={{ name: t`Writes`, parts: writesOf(operation, places, waiting) }}
        mark={mark}
      />
      <div className="border-line md:border-t md:pt-4">
        <PhaseList
          label={t`Steps of ${{ name: operationName(kind) }}`}
          steps={stepsOf(operation, places)}
          isWide
          mark={mark}
        />
      </div>
    </div>
  );
}

/** The word for steps in which writes wait. Tells how long they have waited. */
function waitingText({ state, writes_shut_at: at }: Change, nowMs: number): string {
  const duration = state === 'running' ? wholeSecondsText(at, nowMs) : '';
  return duration === '' ? t`wait` : t`wait, ${duration}`;
}

/** Returns the time since `at`. Empty in the first second, and if the time is not known. */
function wholeSecondsText(at: string | null, nowMs: number): string {
  const ms = at === null ? 0 : nowMs - Date.parse(at);
  return ms < 1_000 ? '' : durationText(ms);
}

function stepsOf(operation: ShownOperation, places: Places): Step[] {
  const { change } = operation;
  return (change?.steps ?? []).map((step) => ({
    key: step.name,
    name: stepWords(step.name, operation, places).title,
    state: step.state,
    // A completed step shows only its time.
    detail: step.state === 'completed' || step.detail === null ? null : saidText(sentenceIn(step, 'detail')),
    took: tookText(step, change?.state === 'running'),
  }));
}

function tookText(
  { state, took_ms: tookMs, started_at: startedAt, expected_ms: usualMs }: ChangeStep,
  isRunning: boolean,
): ReactNode {
  if (state === 'running') return <TimeText read={(nowMs) => wholeSecondsText(startedAt, nowMs)} />;
  if (state === 'pending')
    return usualMs === null || !isRunning ? null : t`about ${{ duration: measuredText(usualMs) }}`;
  return state === 'skipped' || tookMs === null ? null : measuredText(tookMs);
}

/** Returns the present step of a running change, and whether the change can still be undone. null: the change has ended. */
export function headlineOf(operation: ShownOperation, places: Places): { title: string; note: string } | null {
  const { change } = operation;
  if (change?.state !== 'running') return null;
  const present = presentStep(change);
  // All steps may have ended a moment before the change itself ends. Then show the last step.
  const index = present === -1 ? change.steps.length - 1 : present;
  const step = change.steps[index];
  if (step === undefined) return null;
  const { doing } = stepWords(step.name, operation, places);
  return {
    title: t`Step ${{ number: index + 1 }} of ${{ count: change.steps.length }}: ${doing}`,
    note: whetherItCanBeRolledBack(operation, index),
  };
}

function whetherItCanBeRolledBack(operation: ShownOperation, index: number): string {
  const noReturn = pointOfNoReturn(operation);
  if (noReturn === null) return '';
  if (operation.change?.granted === true || index >= noReturn) return t`past the point of no return`;
  return index === noReturn - 1 ? t`the last step that can be rolled back` : t`it can still be rolled back`;
}
