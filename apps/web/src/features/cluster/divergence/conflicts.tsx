import { t } from '@lingui/core/macro';
import type { ReplyOf } from '@proxpanel/contracts/api/endpoints';
import type { ConflictChoice, LostRowList, RowConflict, RowValues } from '@proxpanel/contracts/cluster/lost-rows';
import { useRef, useState, type ReactNode } from 'react';
import { useStatus } from '../../../api/cluster-status.ts';
import { useCurrency } from '../../../api/panel-settings.ts';
import { Button } from '../../../ui/button.tsx';
import { ClickGuard } from '../../../ui/click-guard.tsx';
import { dateText } from '../../../ui/format.ts';
import { fieldWord } from '../../field-words.ts';
import { NoWayBack } from './list-notes.tsx';
import { cellText, fieldOfColumn, isoTime, type RowWords } from './row-words.ts';

type Choices = Record<string, ConflictChoice>;

interface ConflictsProps extends ReplyOf<'rowConflicts'> {
  list: LostRowList;
  busy: boolean;
  /** Called when each conflict has a choice. `dropped` names the changes that neither server keeps. */
  onResolve: (keep: Choices, dropped: string[]) => void;
  /** Further buttons. */
  children: ReactNode;
}

/** Compares both servers' values side by side, for one conflict of a row at a time. No choice is recommended. */
export function Conflicts({ conflicts, names, list, busy, onResolve, children }: ConflictsProps) {
  const mainName = useStatus(({ nodes }) => nodes.find((node) => node.is_main)?.display_name) ?? '';
  const words = { names, currency: useCurrency() };
  const lead = useRef<HTMLParagraphElement>(null);
  const [all, setChoices] = useState<Choices>({});
  // A conflict gets a new id when main's values change.
  const choices = Object.fromEntries(Object.entries(all).filter(([id]) => conflicts.some((each) => each.id === id)));
  const open = conflicts.filter(({ id }) => choices[id] === undefined);
  const conflict = open[0] ?? conflicts.at(-1);
  if (conflict === undefined) return null;
  const { id, earlier, old, main, renews_to: renewsTo, renews = 'main' } = conflict;
  const turnTo = (next: Choices): void => {
    setChoices(next);
    lead.current?.focus();
  };
  const resolve = (keep: Choices): void =>
    onResolve(
      keep,
      conflicts.flatMap((each) => droppedBy(each, keep[each.id], words)),
    );
  const buttonFor = (choice: ConflictChoice, label: string): ReactNode => (
    <Button
      key={choice}
      disabled={busy}
      onClick={() => (open.length > 1 ? turnTo : resolve)({ ...choices, [id]: choice })}
    >
      {label}
    </Button>
  );
  const columns = Object.keys(earlier).filter((name) => [old, main].some((side) => side?.[name] !== earlier[name]));
  const servers = { old: list.node_name, main: mainName };
  const cell = (values: RowValues | null, column: string): ReactNode => (
    <td className={values?.[column] === earlier[column] ? 'text-muted' : 'font-medium'}>
      <bdi>{values === null ? t`Deleted` : cellText(values, column, words)}</bdi>
    </td>
  );
  return (
    <>
      <p ref={lead} tabIndex={-1} className="text-ink-2 outline-none">
        {conflictText(conflict)}{' '}
        {renewsTo === undefined
          ? null
          : t`If the subscriber has paid twice, renew once more: until ${{ date: dateText(renewsTo) }}. That makes no invoice.`}{' '}
        {renewsTo === undefined || columns.length === 1
          ? null
          : t`It continues ${{ name: servers[renews] }}’s version.`}{' '}
        {conflicts.length === 1
          ? null
          : t`Choice ${{ number: conflicts.indexOf(conflict) + 1 }} of ${{ count: conflicts.length }}; the last one saves them all.`}
      </p>
      <table className="w-full table-fixed wrap-anywhere max-sm:text-sm [&_:is(th,td)]:py-1.5 [&_:is(th,td)]:pe-2 [&_:is(th,td)]:text-start [&_:is(th,td)]:align-top [&_tr]:border-b [&_tr]:border-line">
        <thead>
          <tr>
            <td className="w-1/5" />
            <th scope="col" className="font-normal text-muted">{t`Before`}</th>
            <th scope="col" className="font-semibold">
              <bdi>{servers.old}</bdi>
            </th>
            <th scope="col" className="font-semibold">
              <bdi>{servers.main}</bdi>
            </th>
          </tr>
        </thead>
        <tbody>
          {columns.map((column) => (
            <tr key={column}>
              <th scope="row" className="font-normal text-muted">
                {fieldWord(fieldOfColumn(column))}
              </th>
              {cell(earlier, column)}
              {cell(old, column)}
              {cell(main, column)}
            </tr>
          ))}
        </tbody>
      </table>
      {columns.length > 1 && old !== null && main !== null ? (
        <p className="text-ink-2">
          {t`These values are kept together, so the other server’s change is dropped. If you need both, or if it was invoiced, make it again afterwards.`}
        </p>
      ) : null}
      <NoWayBack list={list} />
      <ClickGuard subject={id}>
        {keepLabels(conflict, columns, servers).map(([side, label]) => buttonFor(side, label))}
        {renewsTo === undefined ? null : buttonFor('renew', t`Renew once more`)}
        {open.length === conflicts.length ? null : (
          <Button kind="quiet" disabled={busy} onClick={() => turnTo({})}>{t`Back`}</Button>
        )}
        {children}
      </ClickGuard>
    </>
  );
}

function conflictText({ old, main, renews_to: renewsTo }: RowConflict): string {
  if (old === null || main === null) return t`Deleted on one server, and changed on the other.`;
  return renewsTo === undefined ? t`Changed differently on both servers.` : t`Renewed on both servers.`;
}

type SideName = 'old' | 'main';

/** Returns the other server's changes to fields that the kept version has not changed. */
function droppedBy(conflict: RowConflict, choice: ConflictChoice | undefined, words: RowWords): string[] {
  const { earlier, old, main, renews = 'main' } = conflict;
  if (old === null || main === null) return [];
  const [kept, other] = (choice === 'renew' ? renews : choice) === 'old' ? [old, main] : [main, old];
  return Object.keys(earlier)
    .filter((column) => kept[column] === earlier[column] && other[column] !== earlier[column])
    .map((column) => `${fieldWord(fieldOfColumn(column))} ${cellText(other, column, words)}`);
}

/** A button names the date if that alone tells the versions apart. Two equal versions need only one button. */
function keepLabels(
  conflict: RowConflict,
  columns: readonly string[],
  servers: Record<SideName, string>,
): [SideName, string][] {
  const isSame = columns.length > 0 && columns.every((name) => conflict.old?.[name] === conflict.main?.[name]);
  const sides: SideName[] = isSame ? ['main'] : ['old', 'main'];
  const dates = sides.map((side) => {
    const expiry =
      columns.length === 1 && columns[0] === 'expires_at' ? isoTime(conflict[side]?.['expires_at'] ?? '') : null;
    return expiry === null ? null : dateText(expiry);
  });
  return sides.map((side, index) => {
    const date = dates[0] === dates[1] ? null : (dates[index] ?? null);
    if (conflict[side] === null) return [side, t`Keep deleted`];
    return [side, date === null ? t`Keep ${{ name: servers[side] }}’s` : t`Keep ${date}`];
  });
}
