/** What an admin must still know after a decision. */
import { t } from '@lingui/core/macro';
import type { AddedRow, ConflictChoice, RowConflict, RowValues } from '@proxpanel/contracts/cluster/lost-rows';
import { invoiceNumberOf } from '@proxpanel/contracts/panel/records';
import type { Reminder } from '../../../api/row-decisions.ts';
import { fieldWord } from '../../field-words.ts';
import { listText } from '../words.ts';
import { consequenceOf, ownGiveUpText, secretsText } from './decision-words.ts';
import { isName, keptSide, optionOf, type Answers, type Decision } from './decision.ts';
import { cellText, fieldOfColumn, rowTitle, shownName, type RowWords } from './row-words.ts';

/** @param added undefined: the row was given up, and only the audit log knows by whom. */
export const decidedText = (title: string, added: AddedRow | undefined): string =>
  added === undefined
    ? t`${title}: somebody else has given this up. The audit log says who.`
    : t`${title}: ${{ actor: added.by }} has decided this already.`;

export function tooLate({ row }: Decision, added: AddedRow | undefined): Reminder {
  return { text: `${decidedText(rowTitle(row), added)} ${t`Your choice has changed nothing.`}` };
}

export function remindersOf(
  decision: Decision,
  { way, keep }: Answers,
  instead: RowValues,
  added: AddedRow,
): Reminder[] {
  const { row, options, servers } = decision;
  const name = shownName(row.old) ?? rowTitle(row);
  const newName = instead['username'] ?? instead['name'] ?? name;
  const dropped = optionOf(options, way).conflicts.flatMap((each) =>
    droppedBy(each, keep[each.id], decision.words.main),
  );
  const reminders = Object.entries(instead).map(([column, value]): Reminder => {
    const change =
      value === null
        ? t`${{ name: newName }} has no fixed IP address now.`
        : isName(column)
          ? t`${name} of ${{ server: servers.old }} is now ${value}.`
          : t`${{ name: newName }} now has the address ${value}.`;
    const consequence = consequenceOf(row.table, column);
    return consequence === null ? { text: change, isNews: true } : { text: `${change} ${consequence}` };
  });
  if (dropped.length > 0)
    reminders.push({
      text: t`Dropped for ${name}: ${{ changes: listText(dropped) }}. Enter it again if it is needed.`,
    });
  if (added.missing_secrets.length > 0) {
    const secrets = secretsText(added.missing_secrets);
    const text = t`Set this again for ${{ name: newName }}: ${secrets}.`;
    reminders.push({ text, ...linkTo(decision, added) });
  }
  const newId = added.new_key?.['id'];
  if (row.table === 'invoices' && way === 'add' && newId != null) {
    const [from, to] = [invoiceNumberOf(row.old?.['id'] ?? ''), invoiceNumberOf(newId)];
    reminders.push({ text: t`${from} is now ${to}.`, isNews: true });
  }
  return reminders;
}

/** The old main's revocations reach main after the rejoin (docs/safety.md#panel-accounts). */
export function remindersOfGivingUp(decision: Decision): Reminder[] {
  const { row, servers, isOwnAccount } = decision;
  if (row.table !== 'users' || row.act !== 'changed') return [];
  const text = isOwnAccount
    ? ownGiveUpText(servers.old)
    : t`${{ name: shownName(row.old) ?? '' }} may need a new password after ${{ server: servers.old }} has rejoined.`;
  return [{ text, ...linkTo(decision) }];
}

/** Returns the page on which the row's secret is set. */
function linkTo({ row, isOwnAccount }: Decision, added?: AddedRow): Pick<Reminder, 'link'> {
  const links: Readonly<Record<string, Reminder['link']>> = {
    subscribers: { to: `/subscribers/${(added?.new_key ?? row.old)?.['id'] ?? ''}`, label: t`Subscriber` },
    nas_devices: { to: '/routers', label: t`Routers` },
    users: isOwnAccount
      ? { to: '/settings/account', label: t`Account` }
      : row.old?.['role'] === 'reseller'
        ? { to: '/resellers', label: t`Resellers` }
        : { to: '/settings/people', label: t`People` },
    api_tokens: { to: '/settings/tokens', label: t`API tokens` },
    notification_targets: { to: '/settings/cluster/configure#notifications', label: t`Notifications` },
  };
  const link = links[row.table];
  return link === undefined ? {} : { link: { to: link.to, label: t`Open ${{ name: link.label }}` } };
}

/** Returns the other server's changes to fields that the kept version has not changed. */
function droppedBy(conflict: RowConflict, choice: ConflictChoice | undefined, words: RowWords): string[] {
  const { earlier, old, main } = conflict;
  if (old === null || main === null || choice === undefined) return [];
  const [kept, other] = keptSide(conflict, choice) === 'old' ? [old, main] : [main, old];
  return Object.keys(earlier)
    .filter((column) => kept[column] === earlier[column] && other[column] !== earlier[column])
    .map((column) => `${fieldWord(fieldOfColumn(column))} ${cellText(other, column, words)}`);
}
