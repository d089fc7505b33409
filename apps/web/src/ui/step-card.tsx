import { t } from '@lingui/core/macro';
import { CircleCheck, CircleDashed, CircleMinus } from 'lucide-react';
import { useState, type ReactNode } from 'react';
import type { Step } from './step.tsx';

interface StepCardProps {
  label: string;
  steps: readonly Step[];
  /** Shown when no step is open. */
  end: ReactNode;
  /** Shown below every step. */
  note: ReactNode;
}

/** Shows the first open step, beside one line for each. A line opens its step out of turn. */
export function StepCard({ label, steps, end, note }: StepCardProps) {
  // The step that the admin has chosen or worked on stays until its state changes, whatever else a poll brings.
  const [pin, setPin] = useState<Pick<Step, 'key' | 'state'> | null>(null);
  const [passed, setPassed] = useState<readonly string[]>([]);
  const pinned = steps.find(
    ({ key, state, content }) => key === pin?.key && content !== null && (state === pin.state || state === 'open'),
  );
  if (pin !== null && pinned?.state !== pin.state) setPin(pinned ?? null);
  const open = steps.filter(({ state }) => state === 'open');
  const current =
    pinned ??
    open.find(({ isRunning }) => isRunning === true) ??
    open.find(({ key, mayWait }) => mayWait !== true || !passed.includes(key)) ??
    open[0];
  const hold = (): void => setPin(current ?? null);
  const turnTo = (step: Step): void => {
    if (current !== undefined && current !== step) setPassed([...passed, current.key]);
    setPin(step);
  };
  return (
    <section
      aria-label={label}
      className="flex min-w-0 overflow-clip rounded-lg border border-line bg-surface max-lg:flex-col"
    >
      <div className="flex min-w-0 flex-1 flex-col justify-between gap-4 p-5 max-md:p-3.5">
        <div key={current?.key} className="flex flex-col gap-3" onClickCapture={hold} onChangeCapture={hold}>
          {current === undefined ? end : current.content}
        </div>
        {note}
      </div>
      {steps.length === 0 ? null : (
        <ol
          aria-label={t`Steps`}
          className="shrink-0 border-line bg-canvas/60 p-3 max-lg:border-t lg:order-first lg:w-68 lg:border-e"
        >
          {steps.map((step) => (
            <li key={step.key}>
              <StepLine step={step} isCurrent={step === current} onOpen={() => turnTo(step)} />
            </li>
          ))}
        </ol>
      )}
    </section>
  );
}

function StepLine({ step, isCurrent, onOpen }: { step: Step; isCurrent: boolean; onOpen: () => void }) {
  const { Icon, colour, word } = {
    open: { Icon: CircleDashed, colour: 'text-muted', word: t`not yet` },
    done: { Icon: CircleCheck, colour: 'text-good', word: t`done` },
    waived: { Icon: CircleMinus, colour: 'text-muted', word: t`skipped` },
  }[step.state];
  const className = 'relative flex min-h-(--touch) w-full items-center gap-2 rounded-md px-2 py-1.5 text-start';
  const line = (
    <>
      <Icon aria-hidden="true" className={`size-4 shrink-0 ${colour}`} />
      <span title={step.title} className="truncate">
        {step.title}
      </span>{' '}
      <span className="sr-only">({word})</span>
    </>
  );
  if (step.content === null) return <p className={`${className} text-muted`}>{line}</p>;
  return (
    <button
      type="button"
      aria-current={isCurrent ? 'step' : undefined}
      className={`${className} ${isCurrent ? 'bg-sunken font-semibold' : 'text-ink-2 hover:bg-sunken'}`}
      onClick={onOpen}
    >
      {line}
    </button>
  );
}
