/** Remembers what a count needs of each row. Main counts every few seconds while rows are added, and a long list takes seconds to read. */
import type { LostRow, LostRowList } from '@proxpanel/contracts/cluster/lost-rows';
import { isRenewal } from '@proxpanel/contracts/cluster/row-tally';
import type { ReplicationContext } from '../context.ts';
import { storedRowsOf } from './read-lost-rows.ts';

/** `hasKeys`: an idempotency key or a journal entry may show later that main has the row. */
export type RowKind = Pick<LostRow, 'table' | 'act'> & { readonly hasKeys: boolean; readonly isRenewal: boolean };

/** The rows of a complete list never change. A list that is made again has a new head. */
const outlines = new WeakMap<LostRowList, readonly RowKind[]>();

/**
 * Returns the kind of each row, by its number. Rows of one kind share one object, so a row costs a few bytes.
 *
 * @throws Fault of the disk.
 */
export async function outlineOf(context: ReplicationContext, list: LostRowList): Promise<readonly RowKind[]> {
  const known = outlines.get(list);
  if (known !== undefined) return known;
  const outline: RowKind[] = [];
  const kinds = new Map<string, RowKind>();
  for await (const rows of storedRowsOf(context, list, undefined)) {
    for (const row of rows) {
      const { table, act, requests, entries } = row;
      const own = { table, act, hasKeys: (requests ?? entries) !== undefined, isRenewal: isRenewal(row) };
      const key = JSON.stringify(own);
      const shared = kinds.get(key) ?? own;
      kinds.set(key, shared);
      outline.push(shared);
    }
  }
  outlines.set(list, outline);
  return outline;
}
