import { t } from '@lingui/core/macro';
import type { Checklist, ChecklistLine } from '@proxpanel/contracts/cluster/checklist';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { Link } from 'react-router';
import { CLUSTER_TAB, serverAddress } from '../../../stores/cluster-address.ts';
import { Button, buttonClass } from '../../../ui/button.tsx';
import { CopyButton } from '../../../ui/copy.tsx';
import { localTime, saidText } from '../said.tsx';
import { lineText } from '../words.ts';
import { LineMark } from './line-mark.tsx';
import { PanelNameForm } from './panel-name-form.tsx';
import { summaryOf } from './takeover-words.ts';

interface AfterLineProps {
  line: ChecklistLine;
  list: Checklist;
  status: ClusterStatus;
  /** False for a viewer, who only sees the list. */
  mayChange: boolean;
  isBusy: boolean;
  onSettle: (state: ChecklistLine['state']) => void;
  onLeaveOut: () => void;
}

/** One line of the checklist: its state, what is known about it, and what a person can do. */
export function AfterLine({ line, list, status, mayChange, isBusy, onSettle, onLeaveOut }: AfterLineProps) {
  const title = lineText(line);
  const isOpen = line.state === 'open';
  return (
    <li aria-label={title} className="flex flex-wrap items-start gap-x-3 gap-y-2 py-2.5">
      <LineMark line={line} title={title} isBusy={isBusy || !mayChange} onSettle={onSettle} />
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
        <LineAct line={line} list={list} status={status} />
        {isOpen && mayChange ? (
          <Button compact kind="quiet" className="text-ink-2!" onClick={onLeaveOut}>
            {t`Skip…`} <span className="sr-only">{title}</span>
          </Button>
        ) : null}
        {line.state === 'waived' && mayChange ? (
          <Button
            compact
            kind="quiet"
            busy={isBusy}
            onClick={() => {
              onSettle('open');
            }}
          >
            {t`Reopen`} <span className="sr-only">{title}</span>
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

function LineAct({ line, list, status }: Pick<AfterLineProps, 'line' | 'list' | 'status'>) {
  if (line.state !== 'open') return null;
  if (line.command !== null)
    return <CopyButton compact text={line.command} what={t`the line for ${{ name: line.name ?? lineText(line) }}`} />;
  if (line.kind === 'tell') return <CopyButton compact named text={summaryOf(list)} what={t`a summary`} />;
  if (line.kind === 'kept_rows') {
    return (
      <Link to={`${CLUSTER_TAB}/repair`} className={buttonClass('plain', true)}>
        {t`Look at the rows`}
      </Link>
    );
  }
  if (line.kind === 'old_main') return <OldMainAct line={line} list={list} status={status} />;
  return null;
}

/** A link to the old main. If the old main has diverged, the link leads to the page Repair of its own panel. */
function OldMainAct({ line, list, status }: Pick<AfterLineProps, 'line' | 'list' | 'status'>) {
  const node = status.nodes.find(({ id }) => id === list.takeover.from_node_id);
  if (node === undefined) return null;
  const look = buttonClass('plain', true);
  if (line.code !== 'diverged') {
    return (
      <Link to={serverAddress(node.id)} className={look}>
        {t`Look at it`}
      </Link>
    );
  }
  return node.is_self ? (
    <Link to={`${CLUSTER_TAB}/repair`} className={look}>
      {t`Repair`}
    </Link>
  ) : (
    <a href={`${node.api_url}${CLUSTER_TAB}/repair`} className={look}>
      {t`Repair`}
    </a>
  );
}
