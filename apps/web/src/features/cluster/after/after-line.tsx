import { t } from '@lingui/core/macro';
import type { Checklist, ChecklistLine } from '@proxpanel/contracts/cluster/checklist';
import { CircleCheck, CircleDashed, CircleMinus } from 'lucide-react';
import { Link } from 'react-router';
import { serverAddress } from '../../../stores/cluster-address.ts';
import { Button, buttonClass } from '../../../ui/button.tsx';
import { CopyButton } from '../../../ui/copy.tsx';
import { localTime, saidText } from '../said.tsx';
import { lineText } from '../words.ts';
import { PanelNameForm } from './panel-name-form.tsx';
import { summaryOf } from './takeover-words.ts';

interface AfterLineProps {
  line: ChecklistLine;
  list: Checklist;
  /** False for a viewer, who only sees the list. */
  mayChange: boolean;
  onSettle: (state: ChecklistLine['state']) => void;
  onLeaveOut: () => void;
}

/** One line of the checklist: its state, what is known about it, and what a person can do. */
export function AfterLine({ line, list, mayChange, onSettle, onLeaveOut }: AfterLineProps) {
  const title = lineText(line);
  const isOpen = line.state === 'open';
  return (
    <li aria-label={title} className="flex flex-wrap items-start gap-x-3 gap-y-2 py-2.5">
      <LineMark state={line.state} />
      <div className="grid min-w-0 flex-1 basis-60 gap-x-4 md:grid-cols-[17rem_1fr]">
        <p className={`font-medium break-words ${line.state === 'waived' ? 'text-muted' : ''}`}>{title}</p>
        <div className="min-w-0 text-muted max-md:text-sm">
          <p className="break-words">{howKnown(line)}</p>
          {isOpen && line.command !== null ? (
            <code dir="ltr" className="inline-block font-mono text-sm break-all text-ink-2">
              {line.command}
            </code>
          ) : null}
          {line.kind === 'dns' && isOpen && mayChange ? (
            <PanelNameForm promotionId={list.promotion_id} name={list.panel_name} />
          ) : null}
        </div>
      </div>
      <div className="flex flex-wrap items-center justify-end gap-1.5 empty:hidden max-md:ps-8 md:-my-1.5">
        {isOpen ? <LineAct line={line} list={list} /> : null}
        {/* One button for both directions, so that it keeps the focus. */}
        {mayChange && (isOpen ? line.by_hand : line.settled?.by != null) ? (
          <Button
            compact
            kind={isOpen ? 'plain' : 'quiet'}
            onClick={() => {
              onSettle(isOpen ? 'done' : 'open');
            }}
          >
            {isOpen ? t`Done` : t`Reopen`} <span className="sr-only">{title}</span>
          </Button>
        ) : null}
        {isOpen && mayChange ? (
          <Button compact kind="quiet" className="text-ink-2!" onClick={onLeaveOut}>
            {t`Skip…`} <span className="sr-only">{title}</span>
          </Button>
        ) : null}
      </div>
    </li>
  );
}

/** Says what the server found, or who ended the line. */
function howKnown(line: ChecklistLine): string {
  const { settled, state } = line;
  if (settled === null || settled.by === null) return saidText(line);
  const { by, reason } = settled;
  const time = localTime(settled.at);
  if (state === 'waived') {
    return reason === null ? t`${by} skipped this at ${time}.` : t`${by} skipped this at ${time}: ${reason}`;
  }
  return reason === null ? t`${by} ticked this off at ${time}.` : t`${by} ticked this off at ${time}: ${reason}`;
}

function LineAct({ line, list }: Pick<AfterLineProps, 'line' | 'list'>) {
  if (line.command !== null)
    return <CopyButton compact text={line.command} what={t`the line for ${{ name: line.name ?? lineText(line) }}`} />;
  if (line.kind === 'tell') return <CopyButton compact named text={summaryOf(list)} what={t`a summary`} />;
  const { from_node_id: oldMain } = list.takeover;
  if (line.kind !== 'old_main' || oldMain === null) return null;
  return (
    <Link to={serverAddress(oldMain)} className={buttonClass('plain', true)}>
      {t`View ${{ name: line.name ?? '' }}`}
    </Link>
  );
}

function LineMark({ state }: Pick<ChecklistLine, 'state'>) {
  const { Icon, colour, word } = {
    open: { Icon: CircleDashed, colour: 'text-warn', word: t`not yet` },
    done: { Icon: CircleCheck, colour: 'text-good', word: t`done` },
    waived: { Icon: CircleMinus, colour: 'text-muted', word: t`skipped` },
  }[state];
  return (
    <span className="relative shrink-0">
      <Icon aria-hidden="true" className={`size-5 ${colour}`} />
      <span className="sr-only">{word}</span>
    </span>
  );
}
