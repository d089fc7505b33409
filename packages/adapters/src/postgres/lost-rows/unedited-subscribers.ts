/** Proves that only `open_sessions` of a subscriber has changed, with the notes of `migrations/subscriber-edits.ts`. */
import type { RowValues } from '@proxpanel/contracts/cluster/lost-rows';
import { onlyRow, type Session } from '../connections/session.ts';
import { writtenSinceSql } from '../formats/xids.ts';

/** A trigger that was created or switched off since then has a newer `xmin`, and may have missed an edit. */
const WERE_NOTED_SQL = `
  SELECT count(*) = 2 AS were_noted FROM pg_trigger
   WHERE tgrelid = to_regclass('public.subscribers') AND tgname IN ('panel_note_inserts', 'panel_note_edit')
     AND tgenabled = 'A' AND NOT ${writtenSinceSql('xmin', '$1')}`;

const UNEDITED_SQL = `
  SELECT id::text FROM unnest($2::integer[]) AS id
   WHERE NOT EXISTS (SELECT FROM public.cluster_subscriber_edits WHERE subscriber_id = id AND ${writtenSinceSql('xmin', '$1')})`;

/**
 * Returns the subscribers whom neither transaction `xid` nor a later one has inserted or edited. Read the rows
 * first, or an edit in between would be missed. What cannot be proved counts as edited.
 */
export async function findUnedited(
  session: Pick<Session, 'query'>,
  rows: readonly RowValues[],
  xid: number,
): Promise<ReadonlySet<RowValues>> {
  if (rows.length === 0) return new Set();
  const since = String(xid);
  if (!onlyRow(await session.query<{ were_noted: boolean }>(WERE_NOTED_SQL, [since])).were_noted) return new Set();
  const found = await session.query<{ id: string }>(UNEDITED_SQL, [since, rows.map((row) => row['id'])]);
  const ids = new Set(found.map(({ id }) => id));
  return new Set(rows.filter((row) => ids.has(row['id'] ?? '')));
}
