/** What the admin must know about a list before acting on it. */
import { t } from '@lingui/core/macro';
import { acceptableGaps } from '@proxpanel/contracts/cluster/lost-row-kinds';
import type { LostRowList } from '@proxpanel/contracts/cluster/lost-rows';
import { tallyOfList } from '@proxpanel/contracts/cluster/row-tally';
import { useStatus } from '../../../api/cluster-status.ts';
import { useLostRowLists, useMayGoBack, useRowOutcomes } from '../../../api/lost-rows.ts';
import { Said } from '../said.tsx';
import { rowsText } from '../table-words.ts';

/** Counts the rows that only one server has, unless the headline above does. */
export function OnlyOn({ name, list }: { name: string; list: LostRowList | null }) {
  const { reply } = useRowOutcomes(list);
  const { open_ids: openIds = [] } = useLostRowLists().data ?? {};
  const hasCount = useStatus(({ verdict }) => Number(verdict.params['missing_rows']) > 0);
  if (list === null) return <p>{t`Only on ${name}: not compared yet.`}</p>;
  if (hasCount && openIds.length === 1 && openIds[0] === list.id) return null;
  const rows = rowsText(tallyOfList(list, reply));
  if (list.gaps.length > 0)
    return <p>{rows === null ? t`Only on ${name}: unknown.` : t`Only on ${name}: at least ${rows}.`}</p>;
  return <p>{rows === null ? t`Only on ${name}: nothing.` : t`Only on ${name}: ${rows}.`}</p>;
}

/** Says what is not in the list. */
export function Gaps({ list }: { list: LostRowList | null }) {
  if (list === null || list.gaps.length === 0) return null;
  return (
    <ul className="list-disc ps-5 text-sm text-ink-2">
      {list.gaps.map((gap) => (
        <li key={gap.code}>
          <Said of={gap} />
        </li>
      ))}
      {acceptableGaps(list).length === list.gaps.length ? (
        <li>{t`Subscribers, invoices, payments, services and routers are complete: they come from the change journal.`}</li>
      ) : null}
    </ul>
  );
}

/** Stands above each button that would rule out going back (docs/safety.md#going-back). */
export function NoWayBack({ list }: { list: LostRowList }) {
  const mayGoBack = useMayGoBack(list);
  return mayGoBack ? (
    <p className="font-medium">{t`After this, you cannot go back to ${{ name: list.node_name }}.`}</p>
  ) : null;
}
