import { plural, t } from '@lingui/core/macro';
import type { Duplicate, LostRowList } from '@proxpanel/contracts/cluster/lost-rows';
import { invoiceNumberOf } from '@proxpanel/contracts/panel/records';
import type { ReactNode } from 'react';
import type { GroupAnswer } from '../../../api/add-all.ts';
import { shownFault } from '../../../api/faults.ts';
import { useCurrency } from '../../../api/panel-settings.ts';
import { Button } from '../../../ui/button.tsx';
import { ClickGuard } from '../../../ui/click-guard.tsx';
import { FormFault } from '../../../ui/form-fault.tsx';
import { dateTimeText, moneyText } from '../../../ui/format.ts';
import { Pager, useCursorPages } from '../../../ui/pager.tsx';
import { StepText } from '../../../ui/step.tsx';
import { sumsText } from '../../money-sums.ts';
import { RowProgress } from './add-all.tsx';
import { moneyAnswers } from './decision-actions.ts';
import { NoWayBack } from './list-notes.tsx';
import type { RowPlan } from './use-row-plan.ts';
import { COMPARISON_CLASS } from './versions-table.tsx';

const PAGE_ROWS = 500;

export function groupTitle(table: string, count: number): string {
  const titles: Readonly<Record<string, string>> = {
    subscribers: plural(count, { one: '# subscriber is on both servers', other: '# subscribers are on both servers' }),
    services: plural(count, { one: '# service is on both servers', other: '# services are on both servers' }),
    nas_devices: plural(count, { one: '# router is on both servers', other: '# routers are on both servers' }),
    invoices: plural(count, { one: '# invoice may be a duplicate', other: '# invoices may be duplicates' }),
    reseller_transactions: plural(count, {
      one: '# payment may be a duplicate',
      other: '# payments may be duplicates',
    }),
  };
  return (
    titles[table] ??
    plural(count, { one: '# bandwidth rule is on both servers', other: '# bandwidth rules are on both servers' })
  );
}

interface GroupCardProps {
  list: LostRowList;
  pairs: readonly Duplicate[];
  answer: RowPlan['answer'];
  main: string;
  /** Further buttons. */
  children: ReactNode;
}

/** Takes one answer for all suspected duplicates of a table. For money, neither answer is preferred. */
export function GroupCard({ list, pairs, answer, main, children }: GroupCardProps) {
  const currency = useCurrency();
  const pages = useCursorPages(`duplicates ${list.id} ${String(pairs.length)}`);
  const start = Number(pages.cursor ?? 0);
  const shown = pairs.slice(start, start + PAGE_ROWS);
  const isMoney = pairs[0]?.money !== undefined;
  const sumOf = (side: 'old_currency' | 'main_currency'): string =>
    sumsText(
      pairs.flatMap(({ money }) => (money === undefined ? [] : { ...money, currency: money[side] })),
      currency,
    );
  const [sum, mainsSum] = [sumOf('old_currency'), sumOf('main_currency')];
  const buttonFor = (choice: GroupAnswer['choice'], label: string): ReactNode => (
    <Button
      kind={isMoney ? 'plain' : 'primary'}
      busy={answer.isPending && answer.variables.choice === choice}
      disabled={answer.isPending}
      onClick={() => answer.mutate({ listId: list.id, pairs, choice })}
    >
      {label}
    </Button>
  );
  return (
    <>
      <StepText>
        {isMoney
          ? t`Both servers have these, for the same party and amount. If they were entered twice, ${main} keeps only its own. If they were paid twice, it gets the others too.`
          : t`Both servers have created these with the same names and values, as by importing one file. If they are the same, ${main} keeps its own, and gets what was done with them on ${{ name: list.node_name }}, such as renewals and invoices.`}
      </StepText>
      <div
        key={start}
        role="region"
        aria-label={t`Suspected duplicates`}
        tabIndex={0}
        className="max-h-40 overflow-y-auto rounded-md border border-line px-3 text-sm print:max-h-none"
      >
        {isMoney ? <Pairs pairs={shown} servers={[list.node_name, main]} /> : <Names pairs={shown} />}
      </div>
      <Pager pages={pages} next={start + PAGE_ROWS < pairs.length ? String(start + PAGE_ROWS) : null} busy={false} />
      {isMoney ? (
        <p className="font-medium">
          {sum === mainsSum
            ? t`Sum on each server: ${sum}`
            : t`The currencies differ. Sum on ${{ name: list.node_name }}: ${sum}. Sum on ${main}: ${mainsSum}.`}
        </p>
      ) : null}
      <NoWayBack list={list} />
      <ClickGuard subject={String(pairs.length)}>
        {buttonFor('already_there', isMoney ? moneyAnswers().same : t`They are the same`)}
        {isMoney ? buttonFor('add', moneyAnswers().add) : null}
        {answer.isPending ? null : children}
      </ClickGuard>
      <RowProgress progress={answer.progress} />
      <FormFault fault={shownFault(answer.variables?.pairs[0]?.table === pairs[0]?.table ? answer.error : null)} />
    </>
  );
}

function Names({ pairs }: { pairs: readonly Duplicate[] }) {
  return (
    <ul className="grid grid-cols-[repeat(auto-fill,minmax(7rem,1fr))] gap-x-3 py-2 wrap-anywhere">
      {pairs.map(({ number, name }) => (
        <li key={number}>
          <bdi>{name}</bdi>
        </li>
      ))}
    </ul>
  );
}

/** Has main's amount too if its currency is another one. */
function amountsText(money: NonNullable<Duplicate['money']>, present: string): string {
  const currencies = new Set([money.old_currency ?? present, money.main_currency ?? present]);
  return [...currencies].map((currency) => moneyText(money.amount_minor, currency)).join(' / ');
}

function Pairs({ pairs, servers }: { pairs: readonly Duplicate[]; servers: readonly [string, string] }) {
  const currency = useCurrency();
  const entry = (table: string, id: string, at: string): ReactNode => (
    <td>
      {table === 'invoices' ? (
        <span className="me-2 inline-block">
          <bdi>{invoiceNumberOf(id)}</bdi>
        </span>
      ) : null}{' '}
      <span className="inline-block text-muted">{dateTimeText(at)}</span>
    </td>
  );
  return (
    <table className={`${COMPARISON_CLASS} [&_tbody_tr:last-child]:border-0`}>
      <thead className="sticky top-0 bg-surface">
        <tr>
          {[t`For`, ...servers].map((title, index) => (
            <th key={title} scope="col" className={index === 0 ? 'w-1/4 font-semibold' : 'font-semibold'}>
              <bdi>{title}</bdi>
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {pairs.map(({ number, table, name, main_id: mainsId, money }) =>
          money === undefined ? null : (
            <tr key={number}>
              <th scope="row" className="font-normal">
                <span className="flex flex-wrap justify-between gap-x-2 sm:pe-3">
                  <bdi>{name}</bdi> <bdi className="font-medium">{amountsText(money, currency)}</bdi>
                </span>
              </th>
              {entry(table, money.old_id, money.old_at)}
              {entry(table, mainsId, money.main_at)}
            </tr>
          ),
        )}
      </tbody>
    </table>
  );
}
