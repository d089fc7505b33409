/** Reads and writes the checklists after failovers (docs/failover.md#after-a-failover). */
import { sql, type Kysely } from 'kysely';
import type { ChecklistRows } from '@proxpanel/cluster/ports/checklist-ports';
import type { Tables } from '../connections/tables.ts';
import { storedJson } from './stored-json.ts';

type Guard = <T>(work: () => Promise<T>) => Promise<T>;

export function checklistRowsOf(db: Kysely<Tables>, guard: Guard): ChecklistRows {
  const all = db.selectFrom('cluster_checklists').selectAll();
  // An older main has no such table, so a copy of its database has none either. The panel asks for the checklist
  // every few seconds. Without this check, each failed query would write a line into PostgreSQL's log.
  let isThere = false;
  return {
    newestChecklist: () =>
      guard(async () => {
        isThere ||= await hasTable(db);
        return isThere ? ((await all.orderBy('opened_at', 'desc').limit(1).executeTakeFirst()) ?? null) : null;
      }),
    findChecklist: (promotionId) =>
      guard(async () => (await all.where('promotion_id', '=', promotionId).executeTakeFirst()) ?? null),
    saveChecklist: (checklist) =>
      guard(async () => {
        const row = { ...checklist, takeover: storedJson(checklist.takeover), lines: storedJson(checklist.lines) };
        await db
          .insertInto('cluster_checklists')
          .values(row)
          .onConflict((conflict) => conflict.column('promotion_id').doUpdateSet(row))
          .execute();
      }),
  };
}

async function hasTable(db: Kysely<Tables>): Promise<boolean> {
  const { rows } = await sql<{ found: boolean }>`
    SELECT to_regclass('public.cluster_checklists') IS NOT NULL AS found`.execute(db);
  return rows[0]?.found === true;
}
