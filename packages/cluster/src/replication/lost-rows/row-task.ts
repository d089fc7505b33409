/** What each step needs that puts one row of a list onto main. */
import { Fault } from '@proxpanel/contracts/fault';
import type { AddedRow, LostRowList } from '@proxpanel/contracts/cluster/lost-rows';
import { say } from '@proxpanel/contracts/messages/say';
import type { Adding, MainsTable } from '../../ports/lost-row-ports.ts';
import { requireMembership } from '../../state/membership.ts';
import type { ReplicationContext } from '../context.ts';
import { addedElsewhere, readGivenUp } from './added-elsewhere.ts';
import { createClaimedRows, type ClaimedRows } from './claimed-rows.ts';
import { currencyOfList } from './list-currency.ts';
import { codeOfSecret } from './make-list.ts';
import type { ListedRow } from './read-lost-rows.ts';
import { createRowIndex, type RowIndex } from './row-index.ts';

/** Each row has a savepoint, and more than 64 in one transaction slow down all readers. */
export const BATCH_ROWS = 50;

/** For one call. */
export interface ListTask {
  readonly context: ReplicationContext;
  readonly list: LostRowList;
  readonly find: RowIndex;
  readonly claimed: ClaimedRows;
  /** The rows that count as added without a record of their own, by number. */
  readonly known: Map<number, AddedRow>;
  readonly givenUp: ReadonlySet<number>;
  /** See `currencyOfList`. */
  readonly currency: string | null;
  /** The answers of `renamedSince`, by table. Each needs a pass over the journal. */
  readonly renamed: Map<string, ReadonlyMap<string, string>>;
}

export interface RowTask extends ListTask {
  readonly adding: Adding;
  readonly table: MainsTable;
  readonly row: ListedRow;
}

export async function beginListTask(context: ReplicationContext, list: LostRowList): Promise<ListTask> {
  const find = createRowIndex(context, list);
  const [known, givenUp] = [await addedElsewhere(context, list, find), await readGivenUp(context, list)];
  const currency = await currencyOfList(context, list);
  return {
    context,
    list,
    find,
    claimed: createClaimedRows(context, list),
    known,
    givenUp,
    currency,
    renamed: new Map(),
  };
}

/** Returns whether this row of the list is neither added nor given up. */
export async function isOpen({ adding, givenUp }: RowTask, number: number): Promise<boolean> {
  return !givenUp.has(number) && (await adding.added(number)) === null;
}

/** The guard for writes lets all calls of the cluster pass. */
export function requireWrites({ roles }: ReplicationContext): void {
  if (!roles.view().writesAllowed) throw new Fault('READ_ONLY', say('This server takes no changes now.'));
}

/** @throws Fault NOT_AVAILABLE. */
export async function requireTable(adding: Adding, name: string): Promise<MainsTable> {
  const table = await adding.table(name);
  if (table !== null) return table;
  throw new Fault('NOT_AVAILABLE', say('The panel cannot change the table "{name}". Use the SQL file.', { name }));
}

/** Returns the function that gives main's secrets the codes which they have in a list. */
export function hideSecrets({ context }: RowTask): (secret: string) => string {
  return (secret) => codeOfSecret(context, requireMembership(context.nodeFile.get()), secret);
}
