/** An admin reads the newest list of an old main's rows on main, and adds some of them (docs/failover.md#add-a-row-to-main). */
import type { ClusterContext } from '@proxpanel/cluster/loops/cluster-context';
import { addLostRow } from '@proxpanel/cluster/replication/lost-rows/add-lost-row';
import { countOf } from '@proxpanel/cluster/replication/lost-rows/lost-row';
import { pageOfRows, readerOf, rowsOf } from '@proxpanel/cluster/replication/lost-rows/read-lost-rows';
import { asSql } from '@proxpanel/cluster/replication/lost-rows/write-sql';
import { Fault } from '@proxpanel/contracts/fault';
import type { LostRowList, NumberedRow } from '@proxpanel/contracts/cluster/lost-rows';
import { ADMIN } from './admin.ts';
import type { Server, World } from './world.ts';

const PAGE_ROWS = 50;
/** The admin adds so many of the oldest rows of each table. */
const ADDED_ROWS = 3;
/** With these refusals, the page tells the admin to add another row first, or to do it by hand. */
const FOR_A_PERSON: ReadonlySet<Fault['code']> = new Set(['ROW_CHANGED', 'DUPLICATE', 'NOT_AVAILABLE']);

/** `added-rows-port.ts` checks what arrives in the database. */
export async function addRows(world: World, main: Server, context: ClusterContext): Promise<void> {
  const [list] = context.lostRowFiles.list();
  if (list === undefined) return;
  const rows = await readAllPages(context, list);
  if (rows.length !== countOf(list)) {
    world.violation ??= `A list on ${main.name} counts ${String(countOf(list))} rows, and shows ${String(rows.length)}.`;
  }
  const harmless = rows.filter((row) => !row.is_changed_on_main && row.act !== 'deleted');
  if ((await countStatements(context, list)) !== harmless.length) {
    world.violation ??= `The SQL file on ${main.name} does not have one statement for each row that only the old main has changed.`;
  }
  const chosen = list.tables.flatMap(({ name }) => rows.filter(({ table }) => table === name).slice(-ADDED_ROWS));
  // The admin first tries the wrong order. Then the admin clicks on each row again, also if it was added.
  for (const { number } of [...chosen, ...chosen.toReversed()]) await add(context, list, number, false);
}

async function readAllPages(context: ClusterContext, { id }: LostRowList): Promise<NumberedRow[]> {
  const rows: NumberedRow[] = [];
  for (let after: number | null = 0; after !== null;) {
    const page = await pageOfRows(readerOf(context, id), id, { after, limit: PAGE_ROWS });
    rows.push(...page.rows);
    after = page.next;
  }
  return rows;
}

async function countStatements(context: ClusterContext, list: LostRowList): Promise<number> {
  let text = '';
  for await (const piece of asSql(list, list.tables, ({ name }) => rowsOf(context, list, name))) text += piece;
  return text.match(/^(INSERT|UPDATE|DELETE) /gm)?.length ?? 0;
}

async function add(context: ClusterContext, list: LostRowList, number: number, withNewKey: boolean): Promise<void> {
  try {
    await addLostRow(context, list.id, { number, with_new_key: withNewKey }, ADMIN);
  } catch (error) {
    if (!(error instanceof Fault)) throw error;
    if (error.code === 'CONFIRMATION_NEEDED' && !withNewKey) await add(context, list, number, true);
    else if (!FOR_A_PERSON.has(error.code)) throw error;
  }
}
