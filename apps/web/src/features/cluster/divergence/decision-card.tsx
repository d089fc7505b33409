import { t } from '@lingui/core/macro';
import {
  SUSPECTED_DUPLICATE,
  type LostRowList,
  type LostTable,
  type NumberedRow,
} from '@proxpanel/contracts/cluster/lost-rows';
import { isMissed } from '@proxpanel/contracts/cluster/missing-rows';
import type { Reason } from '@proxpanel/contracts/primitives';
import { useRef, useState, type ReactNode } from 'react';
import { useStatus } from '../../../api/cluster-status.ts';
import { ApiError } from '../../../api/errors.ts';
import { shownFault } from '../../../api/faults.ts';
import { notLoaded } from '../../../api/not-loaded.ts';
import { useAddLostRow, useGiveUpRows } from '../../../api/row-decisions.ts';
import { useMe } from '../../../api/session.ts';
import { Banner } from '../../../ui/banner.tsx';
import { Button } from '../../../ui/button.tsx';
import { ClickGuard } from '../../../ui/click-guard.tsx';
import { FormFault } from '../../../ui/form-fault.tsx';
import { NotLoaded } from '../../../ui/loaded.tsx';
import { StepText } from '../../../ui/step.tsx';
import { actionsOf, wayBackOf, type Action } from './decision-actions.ts';
import { authorText, costsOf, leadOf, obstaclesOf, ownAccountText } from './decision-words.ts';
import { optionOf, signsOut, takenAfter, viewOf, type Answers, type Decision } from './decision.ts';
import { NoWayBack } from './list-notes.tsx';
import { decidedText, remindersOf, remindersOfGivingUp, tooLate } from './reminders.ts';
import { rowTitle } from './row-words.ts';
import { replacementOf, TakenFields, type Typed } from './taken-fields.tsx';
import { useRowOptions } from './use-row-options.ts';
import { useRowWords, withMainsNames } from './use-row-words.ts';
import { VersionsTable } from './versions-table.tsx';

interface DecisionCardProps {
  list: LostRowList;
  table: LostTable;
  row: NumberedRow;
  /** Why the "Add all" of an older main skips the row. */
  reason?: Reason | undefined;
  onDecided?: () => void;
  /** Further buttons. */
  children?: ReactNode;
}

/** Returns a refusal with which main says that it may have the row already. */
function suspicionIn(error: Error | null): Reason | undefined {
  if (!(error instanceof ApiError) || (error.field !== 'if_duplicate' && error.code !== 'DUPLICATE')) return undefined;
  return {
    code: error.code === 'DUPLICATE' ? error.code : SUSPECTED_DUPLICATE,
    sentence: error.original ?? error.message,
  };
}

/** Shows both servers' versions of one row, and offers each way in which main would take it (docs/failover.md#decisions). */
export function DecisionCard({ list, table, row, reason, onDecided, children }: DecisionCardProps) {
  const mainName = useStatus(({ nodes }) => nodes.find((node) => node.is_main)?.display_name) ?? '';
  const me = useMe().data?.user.username;
  const words = useRowWords(list, table);
  const [add, giveUp] = [useAddLostRow(list.id), useGiveUpRows(list.id)];
  const [answers, setAnswers] = useState<Answers>({ keep: {} });
  const [refusal, setRefusal] = useState<Reason>();
  const [[typed, wasTried], setTyped] = useState<[Typed, boolean]>([{}, false]);
  const lead = useRef<HTMLParagraphElement>(null);
  const busy = add.isPending || giveUp.isPending;
  const known = { way: answers.way, reason: refusal ?? reason, enabled: !busy && !add.isSuccess };
  const { asked, options, isOlderMain, outcomes } = useRowOptions(list.id, row, known);
  if (options === undefined) {
    const settled = outcomes?.added.find(({ number }) => number === row.number);
    if (asked.isError)
      return (
        <>
          <NotLoaded {...notLoaded(asked)} />
          <ClickGuard subject="">{children}</ClickGuard>
        </>
      );
    return <StepText>{settled === undefined ? t`Checking…` : decidedText(rowTitle(row), settled)}</StepText>;
  }
  const decision: Decision = {
    ...{ row, options, isOlderMain, servers: { old: list.node_name, main: mainName } },
    words: { old: words, main: withMainsNames(words, asked.data?.names) },
    isOwnAccount:
      row.table === 'users' &&
      [row.old, row.act === 'created' ? null : options.main].some((each) => each?.['username'] === me),
  };
  const view = viewOf(decision, answers);
  const turnTo = (next: Answers): void => {
    setAnswers(next);
    add.reset();
    lead.current?.focus();
  };
  const send = ({ way, keep }: Action): void => {
    const others = takenAfter(optionOf(options, way), keep).map(
      (each) => [each.column, replacementOf(row.table, each, typed)] as const,
    );
    if (others.some(([, { fault }]) => fault !== undefined)) return setTyped([typed, true]);
    const instead = Object.fromEntries(others.map(([column, { value }]) => [column, value]));
    // An older main refuses a field that it has not asked for. And any main must still ask about a duplicate that is new.
    const body = {
      ...{ number: row.number, with_new_key: true },
      ...(options.same === null && options.suspicion === null ? {} : { if_duplicate: way }),
      ...(Object.keys(keep).length === 0 ? {} : { keep }),
      ...(others.length === 0 ? {} : { if_duplicate: way, instead }),
    };
    add.mutate(
      {
        ...{ body, signsOut: signsOut(decision, { way, keep }) },
        remindersOf: (added) =>
          added.was_settled === true || added.by !== me
            ? [tooLate(decision, added)]
            : remindersOf(decision, { way, keep }, instead, added),
      },
      {
        onSuccess: () => onDecided?.(),
        // An older main names a suspicion or a conflict only in its refusal. The card then asks that, and shows no error.
        onError: (error) => {
          const suspicion = isOlderMain && options.same === null ? suspicionIn(error) : undefined;
          const hasNewConflict = error instanceof ApiError && error.field === 'keep' && body.keep === undefined;
          if (suspicion !== undefined) setRefusal(suspicion);
          if (suspicion !== undefined || hasNewConflict)
            turnTo(options.same === null ? { keep: {} } : { way, keep: {} });
        },
      },
    );
  };
  const sendGiveUp = (): void =>
    giveUp.mutate(
      {
        body: { number: row.number },
        reminders: remindersOfGivingUp(decision),
        ifSettled: (added) => tooLate(decision, added),
      },
      { onSuccess: () => onDecided?.() },
    );
  const actions = actionsOf(decision, view);
  const back = wayBackOf(decision, view);
  const obstacles = obstaclesOf(decision, view);
  // In a conflict, keeping main's version does the same, and still takes the other changes.
  const mayGiveUp =
    outcomes?.given_up?.includes(row.number) === false &&
    isMissed(row) &&
    (view.conflict === undefined || obstacles.length > 0);
  return (
    <>
      <p ref={lead} tabIndex={-1} className="outline-none">
        {[...leadOf(decision, view), ...obstacles].join(' ')}{' '}
        <span className="inline-block text-sm text-muted">{authorText(decision)}</span>
      </p>
      <VersionsTable table={table} decision={decision} view={view} />
      <p className="text-sm text-ink-2 empty:hidden">{costsOf(decision, view, mayGiveUp).join(' ') || null}</p>
      <TakenFields
        table={row.table}
        taken={view.option.obstacle === null ? takenAfter(view.option, view.keep) : []}
        typed={typed}
        wasTried={wasTried}
        onChange={(next) => setTyped([next, wasTried])}
      />
      {decision.isOwnAccount ? (
        <Banner tone="warn">{ownAccountText(decision, view, mayGiveUp).join(' ')}</Banner>
      ) : null}
      <NoWayBack list={list} />
      <ClickGuard subject={[view.conflict?.id, ...actions.map(({ label }) => label)].join()}>
        {actions.map((action) => (
          <Button
            key={action.label}
            kind={action.kind}
            disabled={busy}
            onClick={() => (action.isFinal ? send : turnTo)(action)}
          >
            {action.label}
          </Button>
        ))}
        {mayGiveUp ? <Button disabled={busy} onClick={sendGiveUp}>{t`Give it up`}</Button> : null}
        {back === null ? null : (
          <Button kind="quiet" disabled={busy} onClick={() => turnTo(back.to)}>
            {back.label}
          </Button>
        )}
        {children}
      </ClickGuard>
      <FormFault fault={shownFault(giveUp.error ?? add.error ?? asked.error)} />
    </>
  );
}
