import { t } from '@lingui/core/macro';
import type { ChecklistLine } from '@proxpanel/contracts/cluster/checklist';
import { Check, CircleDashed, Minus } from 'lucide-react';
import type { ReactNode } from 'react';

interface LineMarkProps {
  line: ChecklistLine;
  title: string;
  isBusy: boolean;
  onSettle: (state: ChecklistLine['state']) => void;
}

/**
 * Shows the state of a line. If a person may tick the line off, this is a checkbox. Otherwise it is an icon, which changes
 * when the panel finds the line done.
 */
export function LineMark({ line, title, isBusy, onSettle }: LineMarkProps) {
  const { state, settled, by_hand: byHand } = line;
  const isDone = state === 'done';
  if (state === 'waived') {
    return (
      <Round colour="border-line bg-sunken text-muted" word={t`skipped`}>
        <Minus className="size-3.5" />
      </Round>
    );
  }
  if (isDone && settled?.by == null) {
    return (
      <Round colour="border-transparent bg-good-soft text-good" word={t`done`}>
        <Check className="size-3.5" />
      </Round>
    );
  }
  if (!byHand) {
    return (
      <Round colour="border-transparent text-warn" word={t`not yet`}>
        <CircleDashed className="size-5" />
      </Round>
    );
  }
  return (
    // Around the mark, the label is large enough for a finger.
    <label className="relative inline-flex size-5 shrink-0 after:absolute after:-inset-[max(0px,(var(--touch)-1.25rem)/2)]">
      <input
        type="checkbox"
        aria-label={title}
        checked={isDone}
        disabled={isBusy}
        onChange={() => {
          onSettle(isDone ? 'open' : 'done');
        }}
        className="size-5 cursor-pointer appearance-none rounded-full border border-line-strong bg-surface checked:border-transparent checked:bg-good-soft hover:border-ink-2 disabled:cursor-default"
      />
      {isDone ? (
        <Check aria-hidden="true" className="pointer-events-none absolute inset-0 m-auto size-3.5 text-good" />
      ) : null}
    </label>
  );
}

function Round({ colour, word, children }: { colour: string; word: string; children: ReactNode }) {
  return (
    <span className={`inline-flex size-5 shrink-0 items-center justify-center rounded-full border ${colour}`}>
      <span aria-hidden="true">{children}</span>
      <span className="sr-only">{word}</span>
    </span>
  );
}
