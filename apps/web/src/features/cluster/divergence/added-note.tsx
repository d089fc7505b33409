import { plural, t } from '@lingui/core/macro';
import type { LostRowList } from '@proxpanel/contracts/cluster/lost-rows';
import { Link } from 'react-router';
import { useRowOutcomes } from '../../../api/lost-rows.ts';
import { useIsOwnDecision, useReminders, type Reminder } from '../../../api/row-decisions.ts';
import { Banner } from '../../../ui/banner.tsx';
import { thingsIn } from '../table-words.ts';
import { passwordsText } from './add-all.tsx';
import { decidedText } from './reminders.ts';
import { rowTitle } from './row-words.ts';
import { useListedRow } from './use-listed-row.ts';
import type { RowPlan } from './use-row-plan.ts';

/** Names the effects of the added rows that customers will notice, and the decisions that somebody else has made first. */
export function AddedNote({ list, plan }: { list: LostRowList | null; plan: RowPlan }) {
  const { results, answeredLate: late } = plan;
  const texts = [
    useDecidedElsewhere(list, plan),
    late <= 0
      ? null
      : plural(late, {
          one: 'Somebody else had decided # of these rows first. Your answer changed nothing for it.',
          other: 'Somebody else had decided # of these rows first. Your answer changed nothing for them.',
        }),
    passwordsText(results.reduce((sum, result) => sum + result.without_secret, 0)),
  ];
  const all: Reminder[] = [
    ...texts.flatMap((text) => (text === null ? [] : [{ text }])),
    ...useReminders(),
    ...results
      .flatMap((result) => result.new_numbers ?? [])
      .map(({ from, to }): Reminder => ({ text: t`${from} is now ${{ to: to ?? '' }}.`, isNews: true })),
  ];
  const notes = [...new Map(all.map((note) => [note.text, note])).values()];
  if (notes.length === 0) return null;
  return (
    <Banner role="status" tone={notes.every(({ isNews }) => isNews) ? 'neutral' : 'warn'}>
      <ul tabIndex={0} className="flex max-h-40 lg:max-h-20 flex-wrap gap-x-3 overflow-y-auto text-sm print:max-h-none">
        {notes.map(({ text, link, isNews }) => (
          <li key={text} className={isNews ? undefined : 'basis-full'}>
            {text}{' '}
            {link === undefined ? null : (
              <Link to={link.to} className="underline">
                {link.label}
              </Link>
            )}
          </li>
        ))}
      </ul>
    </Banner>
  );
}

/** Says why the last card has vanished, unless this page has answered it. */
function useDecidedElsewhere(list: LostRowList | null, { staff, rest, answer }: RowPlan): string | null {
  const question = rest.lastDecided ?? staff.lastDecided;
  const { reply } = useRowOutcomes(list);
  const isOwn = useIsOwnDecision(question?.number ?? -1);
  const { row } = useListedRow(list?.id, question?.number);
  if (row === undefined || isOwn) return null;
  if (answer.variables?.pairs.some(({ number }) => number === row.number) === true) return null;
  const added = reply?.added.find(({ number }) => number === row.number);
  if (added === undefined && reply?.given_up?.includes(row.number) !== true) return null;
  return decidedText(question?.pairs === undefined ? rowTitle(row) : thingsIn(row.table), added);
}
