/** The list of large changes, and an undo's report, for the terminal. */
import {
  UNDO_DAYS,
  type LeftReason,
  type LeftRow,
  type MassChange,
  type MassChangeList,
  type RenewalOffer,
  type UndoExample,
  type UndoReply,
} from '@proxpanel/contracts/panel/undo';
import { aligned } from '../import/report-lines.ts';

const KINDS: Readonly<Record<MassChange['kind'], string>> = {
  import: 'import',
  bulk: 'bulk action',
  undo: 'undo',
  undelete: 'undelete',
  sql: 'SQL',
};

const REASONS: Readonly<Record<LeftReason, string>> = {
  changed_since: 'somebody has made a later change',
  renewed_since: 'the subscriber has renewed since',
  paid_since: 'the subscriber has paid an invoice since',
  deleted_since: 'the subscriber has been deleted since',
  in_use: 'the subscriber has an invoice, a session, traffic or a router login',
  secret_unknown: 'the old value was not recorded',
  password_unreadable: "this server's PANEL_ENCRYPTION_KEY does not open the old password",
  id_taken: 'another subscriber has the id',
  name_taken: 'another subscriber has the name',
  address_taken: 'another subscriber has the fixed address',
  service_gone: 'the service is gone; create one with the same name, and repeat the undo',
  reseller_gone: 'the reseller is gone',
};

const counted = (parts: readonly (readonly [number, string])[]): string =>
  parts.flatMap(([count, words]) => (count > 0 ? `${String(count)} ${words}` : [])).join(', ');

export function changeLines({ rows, next, has_journal: hasJournal }: MassChangeList): string[] {
  if (!hasJournal) return ['The change journal may have missed changes, so nothing can be undone.'];
  if (rows.length === 0)
    return [`No import, bulk action or SQL has changed subscribers in the last ${String(UNDO_DAYS)} days.`];
  const table = rows.map(({ id, at, kind, actor, created, updated, deleted, fields, undone_at: undoneAt }) => [
    id,
    new Date(at).toLocaleString('sv'),
    KINDS[kind],
    actor ?? 'unknown',
    counted([
      [created, 'created'],
      [updated, `changed (${fields.join(', ')})`],
      [deleted, 'deleted'],
    ]) + (undoneAt === null ? '' : '; undone'),
  ]);
  return [
    ...aligned([['ID', 'WHEN', 'HOW', 'BY', 'SUBSCRIBERS'], ...table]),
    ...(next === null ? [] : ['There are older ones. --all lists them too.']),
    'To preview and undo one, repeat this command with its ID.',
  ];
}

function exampleLine({ username, act, changes }: UndoExample): string {
  if (act !== 'reverted') return `  "${username}" ${act === 'removed' ? 'is removed' : 'comes back'}`;
  const fields = Object.entries(changes).map(([name, change]) =>
    Array.isArray(change) ? `${name} ${change.map((value) => JSON.stringify(value)).join(' to ')}` : `the old ${name}`,
  );
  return `  "${username}": ${fields.join(', ')}`;
}

function renewalLine({ username, renewals, expires_at: now, new_expires_at: offered }: RenewalOffer): string {
  const count = renewals === 1 ? '1 renewal' : `${String(renewals)} renewals`;
  return `  "${username}": ${count}; expires ${offered ?? 'never'} instead of ${now}`;
}

function leftLine({ username, reason, fields }: LeftRow): string {
  return `  "${username}"${fields.length === 0 ? '' : ` keeps ${fields.join(', ')}`}: ${REASONS[reason]}`;
}

const section = (title: string, lines: readonly string[]): string[] => (lines.length === 0 ? [] : [title, ...lines]);

export const leftLines = ({ left }: UndoReply): string[] => section('Left as they are:', left.map(leftLine));

export function previewLines(reply: UndoReply, addsRenewals: boolean): string[] {
  const { counts, examples, renewals } = reply;
  const more = counts.renewed - renewals.length;
  const title = addsRenewals
    ? 'These have renewed since, and get their old expiry plus those renewals (--no-renewals leaves them):'
    : 'Without --no-renewals, these would get their old expiry plus their later renewals:';
  return [
    ...section('For example:', examples.map(exampleLine)),
    ...section(title, [...renewals.map(renewalLine), ...(more > 0 ? [`  … and ${String(more)} more`] : [])]),
    ...leftLines(reply),
    ...(counts.restored > 0 ? ['Those who come back lack their used quota and their router login.'] : []),
    `Subscribers: ${totals(reply, ['to change back', 'to bring back', 'to remove'])}.`,
  ];
}

export const resultLine = (reply: UndoReply): string =>
  `Undone. Subscribers: ${totals(reply, ['changed back', 'brought back', 'removed'])}.`;

function totals({ counts }: UndoReply, [reverted, restored, removed]: readonly [string, string, string]): string {
  const text = counted([
    [counts.reverted, reverted],
    [counts.restored, restored],
    [counts.removed, removed],
    [counts.unchanged, 'already as before'],
    [counts.left, 'left wholly or in part'],
  ]);
  return text === '' ? 'none' : text;
}
