/** Routes for the rows that only an old main had (docs/failover.md#rows-of-the-old-main). */
import { memberAnswers } from '@proxpanel/cluster/member-api/answer-member';
import type { ClusterContext } from '@proxpanel/cluster/loops/cluster-context';
import { addAllRows } from '@proxpanel/cluster/replication/lost-rows/add-all-rows';
import { addLostRow } from '@proxpanel/cluster/replication/lost-rows/add-lost-row';
import { answerDuplicates } from '@proxpanel/cluster/replication/lost-rows/answer-duplicates';
import { compareSides } from '@proxpanel/cluster/replication/lost-rows/compare-sides';
import { findParting } from '@proxpanel/cluster/replication/lost-rows/find-parting';
import { giveUpRows } from '@proxpanel/cluster/replication/lost-rows/give-up-rows';
import { currencyIfKnown, withCurrency } from '@proxpanel/cluster/replication/lost-rows/list-currency';
import { readAddedRows, readProgress } from '@proxpanel/cluster/replication/lost-rows/read-added-rows';
import {
  pageOfRows,
  readerOf,
  requireList,
  rowsOf,
  storedRowsOf,
} from '@proxpanel/cluster/replication/lost-rows/read-lost-rows';
import { readOpenRows } from '@proxpanel/cluster/replication/lost-rows/read-open-rows';
import { readOptions } from '@proxpanel/cluster/replication/lost-rows/read-options';
import { asSql } from '@proxpanel/cluster/replication/lost-rows/write-sql';
import { rejoinMember } from '@proxpanel/cluster/replication/rejoin-member';
import type { LostRow, LostRowList } from '@proxpanel/contracts/cluster/lost-rows';
import { csvFile } from '@proxpanel/panel/csv';
import type { Register } from '../http/endpoints/call.ts';
import { StreamReply } from '../http/endpoints/raw-reply.ts';
import { addedRowsReply } from './added-rows-reply.ts';
import { withByteOrderMark } from './byte-order-mark.ts';

const columns = ['at', 'by', 'table', 'act', 'old', 'main', 'is_changed_on_main'] as const;
/** In a comparison, the other server is not main. */
const comparedColumns = ['at', 'by', 'table', 'act', 'own', 'other', 'is_changed_on_both'] as const;

export function registerLostRowRoutes(
  register: Register,
  context: ClusterContext,
  { accounts, revocations }: Record<'accounts' | 'revocations', { refresh(): Promise<unknown> }>,
): void {
  register('takeLostRows', (call) => memberAnswers.takeLostRows(context, call));
  register('takeComparedRows', (call) => memberAnswers.takeComparedRows(context, call));
  register('mergeLostRows', (call) => memberAnswers.mergeLostRows(context, call));
  register('listOwnRows', (call) => memberAnswers.listOwnRows(context, call));
  register('compareJournals', (call) => memberAnswers.compareJournals(context, call));
  register('lostRowLists', () =>
    Promise.resolve({
      lists: [...context.lostRowFiles.list()],
      open_ids: [...context.memory.openListIds],
      parting: findParting(context),
    }),
  );
  register('compareSides', async () => {
    await compareSides(context);
    return { ok: true as const };
  });
  register('lostRows', async ({ params, query }) => {
    const reader = readerOf(context, params.id);
    const { rows, next } = await pageOfRows(reader, params.id, query);
    const currency = await currencyIfKnown({ ...reader, addedRows: context.addedRows }, requireList(reader, params.id));
    return { rows: rows.map((row) => withCurrency(row, currency)), next };
  });
  register('addLostRow', async ({ params, body, user }) => {
    const added = await addLostRow(context, params.id, body, user.username);
    // The row may be an account, whose former password and sessions must end with this reply.
    await Promise.all([accounts.refresh(), revocations.refresh()]);
    return added;
  });
  register('rowConflicts', ({ params, query }) => readOptions(context, params.id, query));
  register('addAllRows', ({ params, body, user }) => addAllRows(context, params.id, body, user.username));
  register('answerDuplicates', ({ params, body, user }) => answerDuplicates(context, params.id, body, user.username));
  register('addingProgress', ({ params }) => readProgress(context, params.id));
  register('openRows', ({ params }) => readOpenRows(context, params.id));
  register('giveUpRows', ({ params, body, user }) => giveUpRows(context, params.id, body, user.username));
  register('rejoinMember', ({ params }) => rejoinMember(context, params.id));
  register('takeRejoin', (call) => memberAnswers.takeRejoin(context, call));
  register('addedRows', async ({ params }) => addedRowsReply(await readAddedRows(context, params.id)));
  register('lostRowsAsCsv', ({ params, query }) => {
    const reader = readerOf(context, params.id);
    const list = requireList(reader, params.id);
    const cells = asCells(rowsOf(reader, list, query.table));
    const csv = csvFile(reader.isCompared ? comparedColumns : columns, cells);
    return Promise.resolve(fileOf(list, 'csv', withByteOrderMark(csv, query.bom)));
  });
  register('lostRowsAsSql', async ({ params, query }) => {
    const list = requireList(context, params.id);
    const tables = list.tables.filter(({ name }) => query.table === undefined || query.table === name);
    const sql = asSql(
      list,
      tables,
      ({ name }) => storedRowsOf(context, list, name),
      await currencyIfKnown(context, list),
    );
    return fileOf(list, 'sql', sql);
  });
}

async function* asCells(batches: AsyncIterable<readonly LostRow[]>) {
  for await (const rows of batches) {
    yield rows.map((row) => {
      const [old, main] = [textOf(row.old), textOf(row.main)];
      return { ...row, old, main, own: old, other: main, is_changed_on_both: row.is_changed_on_main };
    });
  }
}

const textOf = (values: LostRow['old']): string | null => (values === null ? null : JSON.stringify(values));

function fileOf({ made_at: madeAt }: LostRowList, ending: 'csv' | 'sql', chunks: AsyncGenerator<string>): StreamReply {
  return new StreamReply({
    chunks,
    contentType: ending === 'csv' ? 'text/csv; charset=utf-8' : 'application/sql; charset=utf-8',
    headers: { 'Content-Disposition': `attachment; filename="rows-${madeAt.slice(0, 10)}.${ending}"` },
  });
}
