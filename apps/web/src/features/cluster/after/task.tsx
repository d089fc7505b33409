import { t } from '@lingui/core/macro';
import type { Checklist, ChecklistLine } from '@proxpanel/contracts/cluster/checklist';
import { Link } from 'react-router';
import { useSettleLines } from '../../../api/checklist.ts';
import { shownFault } from '../../../api/faults.ts';
import { useViewerReasons } from '../../../api/viewer.ts';
import { serverAddress, useOpenDialog } from '../../../stores/cluster-address.ts';
import { Button, buttonClass } from '../../../ui/button.tsx';
import { ClickGuard } from '../../../ui/click-guard.tsx';
import { CommandLine, CopyButton } from '../../../ui/copy.tsx';
import { FormFault } from '../../../ui/form-fault.tsx';
import { StepHeading, StepText } from '../../../ui/step.tsx';
import { countText } from '../../../ui/format.ts';
import { localTime, saidText } from '../said.tsx';
import { lineText } from '../words.ts';
import { PanelNameForm } from './panel-name-form.tsx';
import { summaryOf } from './takeover-words.ts';

interface TaskProps {
  title: string;
  /** All are of one kind. Only routers have several. */
  lines: readonly ChecklistLine[];
  list: Checklist;
}

/** All MikroTik routers share one command. Any other router has a comment of its own instead. */
const isComment = (command: string | null): boolean => command?.startsWith('#') === true;

/** One task of the checklist: what is known about it, and what a person can do. */
export function Task({ title, lines, list }: TaskProps) {
  const [viewerReason] = useViewerReasons();
  const open = lines.filter(({ state }) => state === 'open');
  const line = open[0] ?? lines[0];
  if (line === undefined) return null;
  const isGroup = lines.length > 1;
  const commands = [...new Set(open.flatMap(({ command }) => command ?? []))].filter(
    (command) => !isGroup || !isComment(command),
  );
  return (
    <>
      <StepHeading>{title}</StepHeading>
      {isGroup ? (
        <ul
          aria-label={title}
          tabIndex={0}
          className="relative max-h-52 divide-y divide-line overflow-y-auto rounded-md border border-line print:max-h-none"
        >
          {lines.map((each) => (
            <li key={each.key} className="flex flex-wrap items-center gap-x-2 px-3 py-1.5">
              <p className="min-w-0 flex-1 basis-24 text-sm wrap-anywhere text-muted">
                <bdi className="block w-fit text-base font-medium text-ink">{each.name}</bdi>{' '}
                {each.state === 'open' && each.sentence === line.sentence ? null : howKnown(each)}
                {each.state === 'open' && isComment(each.command) ? (
                  <code dir="ltr" className="block font-mono">
                    {each.command}
                  </code>
                ) : null}
              </p>
              <ClickGuard subject={each.key}>
                <SettleButtons lines={[each]} list={list} name={lineText(each)} />
              </ClickGuard>
            </li>
          ))}
        </ul>
      ) : null}
      {isGroup && open.length === 0 ? null : <StepText>{howKnown(line)}</StepText>}
      {line.state === 'open' && line.code === 'silent' ? (
        <StepText>
          {t`Start it again, or repair its link.`} {t`The next step appears by itself.`}
        </StepText>
      ) : null}
      {line.kind === 'tell' && open.length > 0 ? (
        <blockquote className="max-w-prose border-s-2 border-line ps-3 text-sm whitespace-pre-line text-ink-2">
          {summaryOf(list)}
        </blockquote>
      ) : null}
      {commands.map((command) => (
        <CommandLine key={command} command={command} />
      ))}
      {line.kind === 'dns' && open.length > 0 && viewerReason === undefined ? (
        <div>
          <PanelNameForm promotionId={list.promotion_id} name={list.panel_name} />
        </div>
      ) : null}
      <ClickGuard subject={line.state}>
        <SettleButtons lines={isGroup ? open : lines} list={list} />
        <TaskAid line={line} list={list} />
      </ClickGuard>
      <StepText>{viewerReason}</StepText>
    </>
  );
}

/** Ends or reopens lines that have the same state. With a `name`, the buttons are those of one row among others. */
function SettleButtons({ lines, list, name }: Omit<TaskProps, 'title'> & { name?: string }) {
  const settle = useSettleLines(list.promotion_id);
  const openDialog = useOpenDialog();
  const isViewer = useViewerReasons().length > 0;
  const [line] = lines;
  if (line === undefined || isViewer) return null;
  const [isOpen, isRow, keys] = [line.state === 'open', name !== undefined, lines.map(({ key }) => key)];
  const done = lines.length === 1 ? t`Done` : t`All ${{ count: countText(lines.length) }} are done`;
  const which = isRow ? <span className="sr-only">{name}</span> : null;
  return (
    <>
      {/* One button for both directions, so that it keeps the focus. */}
      {(isOpen ? line.by_hand : line.settled?.by != null) ? (
        <Button
          compact={isRow}
          kind={isOpen && !isRow ? 'primary' : 'plain'}
          busy={settle.isPending && !isRow}
          onClick={() => settle.mutate({ keys, state: isOpen ? 'done' : 'open' })}
        >
          {isOpen ? done : t`Reopen`} {which}
        </Button>
      ) : null}
      {isOpen ? (
        <Button
          compact={isRow}
          onClick={() => openDialog({ kind: 'leave_out', promotionId: list.promotion_id, lines: keys })}
        >
          {t`Skip…`} {which}
        </Button>
      ) : null}
      <div className="order-last basis-full empty:hidden">
        <FormFault fault={shownFault(settle.error)} />
      </div>
    </>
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

function TaskAid({ line, list }: { line: ChecklistLine; list: Checklist }) {
  if (line.kind === 'router') return <Link to="/routers" className={buttonClass('quiet')}>{t`Router recipe`}</Link>;
  if (line.kind === 'tell') return <CopyButton named text={summaryOf(list)} what={t`a summary`} />;
  const { from_node_id: oldMain } = list.takeover;
  if (line.kind !== 'old_main' || oldMain === null) return null;
  return (
    <Link to={serverAddress(oldMain)} className={buttonClass('quiet')}>
      {t`View ${{ name: line.name ?? '' }}`}
    </Link>
  );
}
