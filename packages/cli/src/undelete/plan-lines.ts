/** An undelete's preview and result for the terminal. */
import { aligned } from '../import/report-lines.ts';
import { quoted, type Plan, type Returning } from './plan-undelete.ts';

const MAX_ROWS = 20;

const counted = (count: number, noun: string): string => `${String(count)} ${noun}${count === 1 ? '' : 's'}`;

const totalOf = ({ returning }: Plan, field: 'detached_invoices' | 'missing_invoices'): number =>
  returning.reduce((sum, subscriber) => sum + subscriber[field], 0);

const totals = (plan: Plan): string =>
  `${counted(plan.returning.length, 'subscriber')}, with ${counted(totalOf(plan, 'detached_invoices'), 'invoice')}`;

/** The column "note" marks the subscribers, and the sentence explains the mark. */
const NOTES = [
  [
    'is_time_unknown',
    'time unknown',
    'The audit log has no entry, as after a DELETE in SQL or its retention. They were deleted after the backup, perhaps before your time.',
  ],
  [
    'may_be_outdated',
    'from backup',
    'The change journal lacks their last values, or their last service or reseller is gone. Check for renewals and other edits since the backup.',
  ],
  ['has_namesake', 'reassigned', 'Their service or reseller is gone, so they get the one that has its name now.'],
  ['is_password_lost', 'no password', 'No key opens their password. They need a new one to sign in.'],
] as const;

/** @param isWhole false: only the first rows of each list, but every conflict. */
export function previewLines(plan: Plan, isWhole: boolean): string[] {
  const { returning, present } = plan;
  const shortened = <Item>(items: readonly Item[], linesOf: (shown: readonly Item[]) => string[]): string[] => {
    const more = isWhole ? 0 : items.length - MAX_ROWS;
    if (more <= 0) return linesOf(items);
    return [...linesOf(items.slice(0, MAX_ROWS)), `  … and ${String(more)} more; --dry-run lists all.`];
  };
  const presentLine = ({ username, id_holder: name }: Plan['present'][number]): string =>
    `  ${quoted(username)}${name === null || name === username ? '' : `, now named ${quoted(name)}`}`;
  return [
    ...(present.length > 0 ? ['Not missing:', ...shortened(present, (shown) => shown.map(presentLine))] : []),
    ...(returning.length > 0 ? [`To bring back: ${totals(plan)}.`, ...shortened(returning, tableLines)] : []),
    ...noteLines(plan),
    ...leftOutLines(plan),
    ...(returning.length === 0 ? ['There is nobody to bring back.'] : []),
  ];
}

export function resultLines(plan: Plan): string[] {
  return [...leftOutLines(plan), `Brought back: ${totals(plan)}.`];
}

function tableLines(subscribers: readonly Returning[]): string[] {
  const rows = subscribers.map((each) => [
    String(each.id),
    each.username,
    each.service ?? '-',
    each.reseller ?? '-',
    each.expires_at ?? 'never',
    each.is_active ? 'yes' : 'no',
    each.fixed_ip ?? '-',
    NOTES.flatMap(([field, mark]) => (each[field] ? [mark] : [])).join(', '),
  ]);
  return aligned([['id', 'name', 'service', 'reseller', 'expires', 'active', 'address', 'note'], ...rows]);
}

function noteLines(plan: Plan): string[] {
  const lines = NOTES.flatMap(([field, mark, sentence]) => {
    const { length } = plan.returning.filter((subscriber) => subscriber[field]);
    return length > 0 ? [`"${mark}" (${String(length)}): ${sentence}`] : [];
  });
  const missing = totalOf(plan, 'missing_invoices');
  return missing > 0 ? [...lines, `Invoices that were deleted too, and stay deleted: ${String(missing)}.`] : lines;
}

function leftOutLines({ leftOut }: Plan): string[] {
  if (leftOut.length === 0) return [];
  return [`Left out: ${counted(leftOut.length, 'subscriber')}.`, ...leftOut.map((sentence) => `  ${sentence}`)];
}
