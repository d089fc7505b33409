/** The entries of imports, bulk actions and undos. One of them stands for the whole change, or for its effect on one subscriber. */
import { t } from '@lingui/core/macro';
import type { AuditEntry } from '@proxpanel/contracts/panel/records';
import { UNDO_DAYS } from '@proxpanel/contracts/panel/undo';
import { rowIdOf } from '../../../api/row-id.ts';
import { listText } from '../../cluster/words.ts';
import { doneText, undoneTexts, type BulkDeed } from '../mass-change-words.ts';

const DAY_MS = 86_400_000;

const parts = (): Readonly<Record<string, string>> => ({
  import: t`By an import`,
  bulk: t`By a bulk action`,
  undo: t`By an undo`,
});

const isMassChange = ({ entity, action }: AuditEntry): boolean =>
  entity === 'subscriber' && Object.hasOwn(parts(), action);

export function isUndoable(entry: AuditEntry, nowMs: number): boolean {
  return isMassChange(entry) && nowMs - Date.parse(entry.at) < UNDO_DAYS * DAY_MS;
}

/** Returns the text of a whole bulk action or undo. null: it is another entry. */
export function massDeedText({ entity, entity_id: id, action, changes }: AuditEntry): string | null {
  if (entity !== 'subscriber' || id !== action) return null;
  if (action === 'bulk') return doneText(changes as unknown as BulkDeed, Number(changes['changed'])) ?? null;
  if (action !== 'undo') return null;
  const counts = undoneTexts({
    reverted: Number(changes['reverted']),
    restored: Number(changes['restored']),
    removed: Number(changes['removed']),
  });
  return t`Undid a change of subscribers: ${{ counts: listText(counts) }}`;
}

/** Turns a large change's effect on one subscriber into an ordinary entry, and names that change. Other entries stay. */
export function asSingleDeed(entry: AuditEntry): { entry: AuditEntry; partOf: string | null } {
  if (!isMassChange(entry) || rowIdOf(entry.entity_id) === null) return { entry, partOf: null };
  const action = typeof entry.changes['username'] === 'string' ? 'create' : 'change';
  return { entry: { ...entry, action }, partOf: parts()[entry.action] ?? null };
}
