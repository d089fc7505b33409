/** The steps of an undelete on an open database (docs/backup.md#after-a-mistake). */
import type { Connections } from '@proxpanel/adapters/postgres/connections/connection';
import { readTimeZone } from '@proxpanel/adapters/postgres/panel-store/business-calendar';
import { compareExport, refuseUnrelated } from '@proxpanel/adapters/postgres/undelete/compare-export';
import { exportScript } from '@proxpanel/adapters/postgres/undelete/export-script';
import type { BackupExport } from '@proxpanel/adapters/postgres/undelete/read-export';
import {
  inUndeleteTransaction,
  saveUndeleted,
  type Saving,
} from '@proxpanel/adapters/postgres/undelete/save-undeleted';
import { withZonedTimes } from '@proxpanel/contracts/messages/local-times';
import { parsePastTime } from './parse-past-time.ts';
import { planUndelete, type Plan, type Seals } from './plan-undelete.ts';

type Database = Pick<Connections, 'panel' | 'cluster'>;

export interface Request {
  readonly names: readonly string[];
  readonly deletedAfter?: string | undefined;
}

/** Returns the script for the test restore, and a sentence that says how the time was read. Faults: INVALID_REQUEST. */
export async function prepareExport(
  { panel }: Database,
  { names, deletedAfter }: Request,
): Promise<{ script: string; sentence: string | null }> {
  if (deletedAfter === undefined) {
    // A list from Windows has a carriage return after each name.
    const distinct = new Set(names.map((name) => name.replace(/\r$/, '')));
    return { script: await exportScript(panel, { names: [...distinct] }), sentence: null };
  }
  const timeZone = await readTimeZone(panel);
  const after = parsePastTime(deletedAfter, timeZone, panel.clock.nowMs());
  const sentence = withZonedTimes(`Looking for subscribers deleted after ${after} (${timeZone}).`, timeZone);
  return { script: await exportScript(panel, { after }), sentence };
}

/**
 * Plans in the transaction that saves, so a subscriber who has come back since a preview is left alone.
 *
 * @param audit null: only plans.
 * @throws Fault INVALID_REQUEST for an unrelated backup, and as `inUndeleteTransaction`.
 */
export async function undelete(
  database: Database,
  saved: BackupExport,
  seals: Seals,
  audit: Pick<Saving, 'actor' | 'backup'> | null,
): Promise<Plan> {
  await refuseUnrelated(database.cluster, saved);
  return inUndeleteTransaction(database.panel, async (session) => {
    const plan = planUndelete(saved.header, await compareExport(session, saved), seals);
    if (audit !== null)
      await saveUndeleted(session, database, { ...audit, subscribers: plan.returning, counters: saved.counters });
    return plan;
  });
}
