import { t } from '@lingui/core/macro';
import { Check, Circle, CircleHelp, Minus, X } from 'lucide-react';
import type { ReactNode } from 'react';
import { RunningIcon, type Icon } from './running-icon.tsx';

export type StepState = 'pending' | 'running' | 'completed' | 'failed' | 'skipped' | 'unknown';

export interface Step {
  key: string;
  name: string;
  state: StepState;
  detail: string | null;
  /** How long the step took or has been running. For a step to come: how long it usually takes. */
  took?: ReactNode;
  /** Further content, for example a progress bar. */
  extra?: ReactNode;
}

/** What is normal needs no visible word: its sign says it. */
const marks: Record<StepState, { icon: Icon; colour: string; isNormal: boolean }> = {
  pending: { icon: Circle, colour: 'text-muted', isNormal: true },
  running: { icon: RunningIcon, colour: 'text-accent', isNormal: true },
  completed: { icon: Check, colour: 'text-good', isNormal: true },
  failed: { icon: X, colour: 'text-bad', isNormal: false },
  skipped: { icon: Minus, colour: 'text-muted', isNormal: false },
  unknown: { icon: CircleHelp, colour: 'text-muted', isNormal: false },
};

const words = (): Record<StepState, string> => ({
  pending: t`not yet`,
  running: t`running`,
  completed: t`done`,
  failed: t`failed`,
  skipped: t`skipped`,
  unknown: t`not known`,
});

const nameColours: Partial<Record<StepState, string>> = { pending: 'text-ink-2', running: 'font-medium' };

interface PhaseListProps {
  steps: readonly Step[];
  label: string;
  /** Two columns, where there is space. */
  isWide?: boolean;
  /** A line before this step, for example the point of no return. */
  mark?: { before: number; word: string } | null;
}

/** Shows the steps of a long operation in order, each with its state. */
export function PhaseList({ steps, label, isWide = false, mark = null }: PhaseListProps) {
  return (
    <ol aria-label={label} className={`${isWide ? 'md:columns-2 md:gap-x-8' : ''} -mb-1.5`}>
      {steps.map((step, index) => (
        <li key={step.key} className="break-inside-avoid pb-1.5">
          {mark?.before === index ? <Mark word={mark.word} isWide={isWide} /> : null}
          <StepLine step={step} />
        </li>
      ))}
    </ol>
  );
}

function StepLine({ step }: { step: Step }) {
  const { icon: Icon, colour, isNormal } = marks[step.state];
  const { took = null } = step;
  return (
    <div className="flex gap-2.5">
      <Icon aria-hidden="true" className={`mt-0.5 size-4 shrink-0 ${colour}`} />
      <div className="min-w-0 flex-1">
        <p className="flex items-baseline gap-2">
          <span className="min-w-0 flex-1">
            <span className={nameColours[step.state] ?? ''}>{step.name}</span>{' '}
            <span className={isNormal ? 'sr-only' : 'text-sm text-muted'}>{words()[step.state]}</span>
          </span>
          {took === null ? null : <span className="text-sm whitespace-nowrap text-muted">{took}</span>}
        </p>
        {step.detail === null || step.detail === '' ? null : (
          <p className="text-sm break-words text-muted">{step.detail}</p>
        )}
        {step.extra}
      </div>
    </div>
  );
}

/** Two columns have no place for the line. There, only screen readers get it: the drawing above the list shows it. */
function Mark({ word, isWide }: { word: string; isWide: boolean }) {
  return (
    <p className={`mb-1.5 flex items-center gap-2 text-xs text-bad ${isWide ? 'md:sr-only' : ''}`}>
      <span aria-hidden="true" className="flex-1 border-t border-dashed border-bad-fill" />
      {word}
      <span aria-hidden="true" className="flex-1 border-t border-dashed border-bad-fill" />
    </p>
  );
}
