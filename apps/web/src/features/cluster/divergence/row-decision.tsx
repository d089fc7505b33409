import { t } from '@lingui/core/macro';
import {
  nameOfRow,
  SUSPECTED_DUPLICATE,
  UNIQUE_NAMES,
  type ConflictChoice,
  type LostRow,
  type LostRowList,
  type LostTable,
  type NumberedRow,
} from '@proxpanel/contracts/cluster/lost-rows';
import { isMissed } from '@proxpanel/contracts/cluster/missing-rows';
import type { Reason } from '@proxpanel/contracts/primitives';
import { useState, type ReactNode } from 'react';
import { ApiError, sentenceOf } from '../../../api/errors.ts';
import { shownFault } from '../../../api/faults.ts';
import { useAddedRows, useAddLostRow, useGiveUpRows, useRowConflicts } from '../../../api/lost-rows.ts';
import { Button } from '../../../ui/button.tsx';
import { ClickGuard } from '../../../ui/click-guard.tsx';
import { FormFault } from '../../../ui/form-fault.tsx';
import { StepText } from '../../../ui/step.tsx';
import { saidText } from '../said.tsx';
import { listText } from '../words.ts';
import { Conflicts } from './conflicts.tsx';
import { NoWayBack } from './list-notes.tsx';
import { rowTitle, valuesOf } from './row-words.ts';
import { useRowWords } from './use-row-words.ts';

interface RowDecisionProps {
  list: LostRowList;
  table: LostTable;
  row: NumberedRow;
  /** Why "Add all" skips the row. */
  reason?: Reason | undefined;
  onDecided?: () => void;
  /** Further buttons. */
  children?: ReactNode;
}

const effectOf = (act: LostRow['act']): string =>
  ({
    created: t`Main gets this new row. A staff account needs a new password.`,
    changed: t`Main’s row gets these values, unless main has changed it too.`,
    deleted: t`Main deletes this row, unless main has changed it too. Rows that belong to it may leave with it.`,
  })[act];

const askedIn = (error: Error | null): string | null =>
  error instanceof ApiError && error.code === 'CONFIRMATION_NEEDED' ? (error.field ?? null) : null;

/** Returns why main may have the row already. null: it was skipped for no such reason. */
function suspicionIn(reason: Reason | undefined, { act, earlier, table }: LostRow): string | null {
  if (reason === undefined) return null;
  const hasNamesake =
    reason.code === 'DUPLICATE' && act === 'created' && earlier !== undefined && UNIQUE_NAMES.has(table);
  return reason.code === SUSPECTED_DUPLICATE || hasNamesake ? saidText(reason) : null;
}

function reminderOf(row: LostRow, dropped: readonly string[]): string | null {
  if (dropped.length === 0) return null;
  const name = nameOfRow(row.old) ?? rowTitle(row);
  return t`Dropped for ${name}: ${{ changes: listText(dropped) }}. Enter it again if it is needed.`;
}

const MONEY_TABLES: ReadonlySet<string> = new Set(['invoices', 'reseller_transactions']);

/** Shows the whole row before it goes to main. Asks again if it may be a duplicate, if it conflicts, or if main has given its number to another row. */
export function RowDecision({ list, table, row, reason, onDecided, children }: RowDecisionProps) {
  const words = useRowWords(list, table);
  const [add, giveUp] = [useAddLostRow(list.id), useGiveUpRows(list.id)];
  const givenUp = useAddedRows(list.id, true).data?.given_up;
  const [withNewKey, setWithNewKey] = useState(false);
  const [refusal, setSuspicion] = useState<string | null>(null);
  const suspicion = refusal ?? suspicionIn(reason, row);
  const isDeletion = row.act === 'deleted';
  const [sameRow, setSameRow] = useState<'add' | 'already_there'>();
  const asked = useRowConflicts(
    list.id,
    { number: row.number, if_duplicate: sameRow },
    row.earlier !== undefined && !add.isPending && !add.isSuccess,
  );
  const send = (
    choice: 'add' | 'already_there',
    keep?: Record<string, ConflictChoice>,
    dropped: string[] = [],
  ): void => {
    // Only a main that has asked knows these fields.
    const body = {
      number: row.number,
      with_new_key: withNewKey,
      keep,
      ...(suspicion === null ? {} : { if_duplicate: choice }),
    };
    add.mutate(
      { body, reminder: reminderOf(row, dropped) },
      {
        onSuccess: () => onDecided?.(),
        onError: (error) => {
          if (askedIn(error) === 'with_new_key') setWithNewKey(true);
          if (askedIn(error) === 'if_duplicate') setSuspicion(sentenceOf(error));
          else if (suspicion !== null) setSameRow(choice);
        },
      },
    );
  };
  const busy = add.isPending || giveUp.isPending;
  if (asked.data !== undefined && asked.data.conflicts.length > 0) {
    return (
      <>
        <Conflicts
          {...asked.data}
          list={list}
          busy={busy}
          onResolve={(keep, dropped) => send(sameRow ?? 'add', keep, dropped)}
        >
          {sameRow === 'already_there' ? (
            <Button
              kind="quiet"
              disabled={busy}
              onClick={() => {
                setSameRow(undefined);
                add.reset();
              }}
            >{t`They are not the same`}</Button>
          ) : null}
          {children}
        </Conflicts>
        <FormFault fault={shownFault(add.variables?.body.keep === undefined ? null : add.error)} />
      </>
    );
  }
  if (asked.isLoading) return <StepText>{t`Checking…`}</StepText>;
  const usualAction = isDeletion ? t`Delete on main` : suspicion === null ? t`Add to main` : t`Add it anyway`;
  const action = withNewKey ? t`Add with a new number` : usualAction;
  const obstacle = suspicion ?? (reason === undefined ? null : saidText(reason));
  return (
    <>
      <p role="status" className="max-w-prose text-ink-2">
        {isDeletion ? t`Deleted on ${{ name: list.node_name }}.` : null}{' '}
        {withNewKey
          ? t`Main has given this number to another row, so this row needs a new number.`
          : (obstacle ?? effectOf(row.act))}{' '}
        {suspicion !== null && !withNewKey && MONEY_TABLES.has(row.table)
          ? t`If it was paid twice, add it. If it was only entered twice, it is already there.`
          : null}
      </p>
      <ul className="gap-x-6 rounded-md border border-line p-3 text-sm empty:hidden sm:columns-2">
        {valuesOf(table, row, words).map((value) => (
          <li key={value} className="break-inside-avoid wrap-anywhere">
            <bdi>{value}</bdi>
          </li>
        ))}
      </ul>
      <NoWayBack list={list} />
      <ClickGuard subject={action}>
        {suspicion === null ? null : (
          <Button disabled={busy} onClick={() => send('already_there')}>{t`It is already there`}</Button>
        )}
        <Button
          kind={isDeletion ? 'danger' : suspicion === null ? 'primary' : 'plain'}
          busy={add.isPending}
          disabled={busy}
          onClick={() => send('add')}
        >
          {action}
        </Button>
        {givenUp === undefined || givenUp.includes(row.number) || !isMissed(row) ? null : (
          <Button
            disabled={busy}
            onClick={() => giveUp.mutate({ number: row.number }, { onSuccess: () => onDecided?.() })}
          >
            {t`Give it up`}
          </Button>
        )}
        {children}
      </ClickGuard>
      <FormFault fault={shownFault(giveUp.error ?? (askedIn(add.error) === null ? add.error : null) ?? asked.error)} />
    </>
  );
}
