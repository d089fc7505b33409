/** Undoes one transaction's changes to subscribers, in one transaction (docs/mass-changes.md#undo). */
import type { Row } from '@proxpanel/contracts/panel/journal-values';
import { MAX_LISTED_LEFT, type UndoBody, type UndoExample, type UndoReply } from '@proxpanel/contracts/panel/undo';
import type { AwaitCopy } from '../import-ports.ts';
import type { History, MassChangeStore, UndoTransaction, WantedRow } from '../mass-change-ports.ts';
import { mapInTurns } from '../next-turn.ts';
import { tryToOpen, type ColumnSeal } from '../seal-column.ts';
import { createBatches, type Pacing } from './batches.ts';
import { isReplacement, valuesBefore } from './history.ts';
import { addLaterRenewals } from './later-renewals.ts';
import { planRemoval, planRestore, planRevert, type RenewedTo, type UndoPlan, type UndoRules } from './plan-undo.ts';
import { UndoReport } from './undo-report.ts';

const UNIQUE_COLUMNS = ['username', 'fixed_ip'] as const;

export interface UndoDeps {
  readonly massChanges: MassChangeStore;
  readonly seal: ColumnSeal;
  readonly awaitCopy: AwaitCopy;
}

export interface UndoJob extends UndoBody, Pick<Pacing, 'onProgress'> {
  /** The id of one of the change's journal entries. */
  readonly id: string;
  readonly actor: string;
  /** How many of the subscribers that it leaves are named. */
  readonly maxLeft?: number;
}

interface Run {
  readonly transaction: UndoTransaction;
  readonly seal: ColumnSeal;
  readonly report: UndoReport;
  /** The names and addresses that earlier batches have given up. In a preview, their rows still have them. */
  readonly released: Set<string>;
}

/** Faults: those of `MassChangeStore`. */
export function undoChange({ massChanges, seal, awaitCopy }: UndoDeps, job: UndoJob): Promise<UndoReply> {
  const isPreview = job.preview === true;
  return massChanges.inUndo(job.id, { actor: job.actor, isPreview }, async (transaction) => {
    const { created, updated, deleted } = transaction.ids;
    const total = created.length + updated.length + deleted.length;
    const batches = createBatches({ awaitCopy, isPreview, onProgress: job.onProgress }, total);
    const run: Run = { transaction, seal, report: new UndoReport(job.maxLeft ?? MAX_LISTED_LEFT), released: new Set() };
    // In this order, names and addresses are free before others need them.
    for await (const ids of batches(created, 'delete')) {
      const rows = await planRemovals(run, ids);
      if (!isPreview) await transaction.remove(rows.map(({ id }) => id));
    }
    for await (const ids of batches(updated, 'update')) {
      const rows = await planReverts(run, ids, job.add_renewals);
      if (!isPreview) await transaction.revert(rows);
    }
    for await (const ids of batches(deleted, 'delete')) {
      const rows = await planRestores(run, ids);
      if (!isPreview) await transaction.restore(rows);
    }
    const { counts } = run.report.reply;
    if (!isPreview && counts.reverted + counts.restored + counts.removed > 0) await transaction.audit(counts);
    return run.report.reply;
  });
}

async function planRemovals(run: Run, ids: readonly number[]): Promise<WantedRow[]> {
  const histories = await run.transaction.readHistories(ids, 'delete');
  const inUse = await run.transaction.findInUse(ids);
  return settle(run, 'removed', histories, (history) => planRemoval(history, inUse.has(history.id)));
}

async function planReverts(run: Run, ids: readonly number[], addsRenewals: boolean): Promise<WantedRow[]> {
  const histories = await run.transaction.readHistories(ids, 'update');
  const rules = await rulesFor(run, histories);
  const offers = new Map<number, RenewedTo>();
  const counted = await mapInTurns(histories, (history) => addLaterRenewals(history, rules, run.transaction.calendar));
  for (const [index, history] of histories.entries()) {
    const renewals = counted[index];
    if (renewals === undefined) continue;
    run.report.addRenewals(history, renewals);
    offers.set(history.id, addsRenewals ? renewals : 'declined');
  }
  const replaced = histories.filter(isReplacement).map(({ id }) => id);
  const inUse = replaced.length === 0 ? new Set() : await run.transaction.findInUse(replaced);
  return settle(run, 'reverted', histories, (history) =>
    inUse.has(history.id) ? planRemoval(history, true) : planRevert(history, rules, offers.get(history.id)),
  );
}

async function planRestores(run: Run, ids: readonly number[]): Promise<WantedRow[]> {
  const histories = await run.transaction.readHistories(ids, 'update');
  const rules = await rulesFor(run, histories);
  return settle(run, 'restored', histories, (history) => planRestore(history, rules));
}

/** Reports a batch, and returns the rows to write. */
async function settle(
  { report, released }: Run,
  act: UndoExample['act'],
  histories: readonly History[],
  planOf: (history: History) => UndoPlan,
): Promise<WantedRow[]> {
  // All are planned first, because one statement cannot pass a name from one row to another.
  const planned = await mapInTurns(histories, (history) => ({ history, plan: planOf(history) }));
  return planned.flatMap(({ history, plan }) => {
    report.add(act, history, plan);
    const { values } = plan;
    if (values === null) return [];
    for (const column of UNIQUE_COLUMNS.filter((name) => act !== 'restored' && name in values))
      released.add(JSON.stringify([history.id, column, history.present?.[column]]));
    return [{ id: history.id, values }];
  });
}

async function rulesFor({ transaction, seal, released }: Run, histories: readonly History[]): Promise<UndoRules> {
  const wanted: Row[] = histories.map(({ own }) => valuesBefore(own));
  const holders = (await transaction.findHolders(wanted)).filter(
    ({ id, column, value }) => !released.has(JSON.stringify([id, column, value])),
  );
  const holderIds = new Map(holders.map(({ id, column, value }) => [`${column} ${value}`, id]));
  return {
    ...transaction.facts,
    isTaken: (id, column, value) => typeof value === 'string' && (holderIds.get(`${column} ${value}`) ?? id) !== id,
    opens: (sealed) => tryToOpen(seal, Buffer.from(sealed.slice(String.raw`\x`.length), 'hex')) !== null,
  };
}
