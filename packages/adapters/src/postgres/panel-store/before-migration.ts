/** An updated secondary has the tables of the older main until that is updated too (docs/updating.md). */
import { Fault } from '@proxpanel/contracts/fault';
import { sqlState } from '../../postgres/connections/faults.ts';

/** Returns `fallback` if the query names a table or a view that does not exist yet. Not for use in a transaction. */
export async function unlessTableMissing<Result>(query: Promise<Result>, fallback: Result): Promise<Result> {
  try {
    return await query;
  } catch (error) {
    if (sqlState(error instanceof Fault ? error.cause : error) === '42P01') return fallback;
    throw error;
  }
}
