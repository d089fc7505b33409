/** What the decision card says before the click. */
import { t } from '@lingui/core/macro';
import type { RowConflict } from '@proxpanel/contracts/cluster/lost-rows';
import type { TakenValue } from '@proxpanel/contracts/cluster/row-decisions';
import { ownOrder } from '../../../stores/language.ts';
import { dateText, dateTimeText } from '../../../ui/format.ts';
import { fieldWord } from '../../field-words.ts';
import { saidText } from '../said.tsx';
import { listText } from '../words.ts';
import { changedIn, isMoney, isName, namesakeConflict, takenAfter, type Decision, type View } from './decision.ts';
import { actOf, bareAddress, fieldOfColumn, isSecret, shownName } from './row-words.ts';

const present = (...texts: (string | false | null | undefined)[]): string[] =>
  texts.filter((text) => typeof text === 'string');

/** Says why the admin is asked. */
export function leadOf(decision: Decision, view: View): string[] {
  const { row, options, servers } = decision;
  const { conflict, option } = view;
  if (conflict !== undefined) {
    const [number, count] = [option.conflicts.indexOf(conflict) + 1, option.conflicts.length];
    return present(
      options.is_equal && t`Both servers have created it with the same values.`,
      ...conflictTexts(decision, conflict),
      count > 1 && t`Choice ${number} of ${count}; the last one saves them all.`,
    );
  }
  if (options.is_equal) return [t`Both servers have created it with the same values.`];
  if (options.suspicion !== null) {
    const advice = t`If it was entered twice, ${{ main: servers.main }} keeps only its own.`;
    return present(saidText(options.suspicion), isMoney(row) && advice);
  }
  const taken = takenAfter(options.add, {}).map((each) => takenText(decision, each));
  if (taken.length > 0 || options.add.obstacle !== null) return taken;
  const [name, main] = [servers.old, servers.main];
  return [
    {
      created: t`Only ${name} has it.`,
      changed: t`${main} gets what was changed on ${name}.`,
      deleted: t`Deleted on ${name}. If ${main} deletes it too, what belongs to it may go with it.`,
    }[actOf(row)],
  ];
}

function conflictTexts({ servers }: Decision, conflict: RowConflict): string[] {
  const { old, main, renews_to: renewsTo, renews = 'main', renews_all_to: renewsAllTo } = conflict;
  if (old === null || main === null) return [t`Deleted on one server, and changed on the other.`];
  if (renewsTo === undefined) return [t`Changed differently on both servers.`];
  return present(
    t`Renewed on both servers.`,
    renewsAllTo === undefined
      ? t`If the subscriber has paid twice, renew once more: until ${{ date: dateText(renewsTo) }}. That makes no invoice.`
      : t`If each renewal was paid, count all of them: until ${{ all: dateText(renewsAllTo) }}. Once more gives ${{ date: dateText(renewsTo) }}. Neither makes an invoice.`,
    changedIn(conflict).length > 1 && t`It continues ${{ name: servers[renews] }}’s version.`,
  );
}

function takenText({ row, servers: { main } }: Decision, { column, holder }: TakenValue): string {
  const value = row.old?.[column] ?? '';
  if (!isName(column))
    return t`On ${main}, ${{ name: shownName(holder) ?? '' }} has the address ${{ value: bareAddress(value) }}.`;
  if (row.act !== 'created') return t`On ${main}, the name ${value} is taken.`;
  return row.table === 'subscribers' ? t`${value} was sold on both servers.` : t`Created on both servers.`;
}

/** "Last change on Beirut: sara · 4 Jan 2027, 14:02:00" */
export function authorText({ row: { by, at }, servers }: Decision): string | null {
  const facts = present(by !== null && ownOrder(by), at !== null && dateTimeText(at));
  return facts.length === 0 ? null : t`Last change on ${{ name: servers.old }}: ${{ facts: facts.join(' · ') }}`;
}

/** Says why a button is missing. */
export function obstaclesOf(decision: Decision, { way, option, conflict }: View): string[] {
  const name = decision.servers.old;
  const refused = (way === undefined ? namesakeConflict(decision) : conflict)?.obstacle;
  return present(
    option.obstacle !== null && t`It cannot be added: ${{ reason: saidText(option.obstacle) }}`,
    refused !== undefined && t`${name}’s version cannot be kept: ${{ reason: saidText(refused) }}`,
  );
}

/** Says what the answers cost. */
export function costsOf(decision: Decision, view: View, mayGiveUp: boolean): string[] {
  const { row, servers, isOwnAccount } = decision;
  const { conflict, way, option } = view;
  const isJoint = conflict?.old != null && conflict.main !== null && (view.isWhole || changedIn(conflict).length > 1);
  const lacking = [
    ...option.missing_secrets,
    ...(way === undefined ? (decision.options.same?.missing_secrets ?? []) : []),
  ];
  const isAccount = row.table === 'users' && row.old !== null && !decision.isOlderMain;
  const name = servers.old;
  return present(
    way === undefined && sameCost(decision),
    isJoint &&
      !isAccount &&
      (view.isWhole
        ? t`You keep one whole version. If you need a change of the other one too, make it again afterwards.`
        : t`These values are kept together, so the other server’s change is dropped. If you need both, or if it was invoiced, make it again afterwards.`),
    isAccount && option.obstacle === null && accountCost(decision, view, lacking.length > 0),
    lacking.length > 0 &&
      t`The list lacks this, so you must set it again afterwards: ${{ secrets: secretsText(lacking) }}.`,
    mayGiveUp &&
      row.table === 'users' &&
      row.act === 'changed' &&
      !isOwnAccount &&
      t`If you give it up, the account may need a new password after ${name} has rejoined.`,
  );
}

export const secretsText = (columns: readonly string[]): string =>
  listText([...new Set(columns)].map((column) => fieldWord(fieldOfColumn(column))));

/** Main leaves out of a conflict what it has replaced and the old main has not touched (docs/safety.md#panel-accounts). */
const keepsMainsPassword = ({ conflict }: View): boolean =>
  conflict?.old != null && conflict.main !== null && !('password_hash' in conflict.old);

function accountCost({ options, servers }: Decision, view: View, isLacking: boolean): string {
  const { conflict } = view;
  if (keepsMainsPassword(view))
    return t`The password on ${{ main: servers.main }} stays, whichever version you keep. The person will be signed out.`;
  if (conflict !== undefined || options.same !== null)
    return t`The version that you keep brings its password and second factor, and the other password stops working. The person will be signed out.`;
  return isLacking
    ? t`The person will be signed out.`
    : t`The password and the second factor of ${{ name: servers.old }} arrive too, and the person will be signed out.`;
}

function sameCost(decision: Decision): string | null {
  const { row, options, servers } = decision;
  const { old } = row;
  if (old === null || options.is_equal || isMoney(row) || namesakeConflict(decision) !== undefined) return null;
  const [name, main] = [servers.old, servers.main];
  if (options.differs.some((column) => isSecret(old, column)))
    return t`If it is the same, ${main}’s values stay, and the password or secret that was set on ${name} stops working.`;
  return options.differs.length > 0 || options.main === null ? t`If it is the same, ${main}’s values stay.` : null;
}

export function ownAccountText({ row, servers, isOlderMain }: Decision, view: View, mayGiveUp: boolean): string[] {
  const keepsPassword = view.option.missing_secrets.includes('password_hash') || keepsMainsPassword(view);
  const signIn = keepsPassword
    ? t`You will be signed out, and sign in again with your password on ${{ main: servers.main }}.`
    : view.conflict !== undefined || view.way === undefined
      ? t`You will be signed out, and must sign in with the password of the version that you keep.`
      : t`You will be signed out, and must sign in with your password of ${{ name: servers.old }}.`;
  return present(
    t`This is your own account.`,
    row.old === null || row.old['is_active'] === 'false'
      ? t`If ${{ main: servers.main }} takes this change, you can no longer sign in.`
      : !isOlderMain && signIn,
    mayGiveUp && row.act === 'changed' && ownGiveUpText(servers.old),
  );
}

export const ownGiveUpText = (name: string): string =>
  t`If this change is given up, you may be locked out once ${name} has rejoined. Set a new password before that.`;

/** Says what somebody must change if the row gets another value. null: nothing. */
export function consequenceOf(table: string, column: string): string | null {
  const texts: Readonly<Record<string, string>> = {
    'subscribers username': t`The customer must enter this user name in the modem.`,
    'subscribers fixed_ip': t`The customer must change whatever uses the old address.`,
    'users username': t`The person must sign in with this name.`,
    'nas_devices address': t`The router must send its RADIUS requests from this address, so change its settings.`,
  };
  return texts[`${table} ${column}`] ?? null;
}
