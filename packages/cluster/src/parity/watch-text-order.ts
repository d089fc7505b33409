/**
 * Watches whether this server sorts text as its indexes are sorted. After a promotion on a machine with another C library, this is
 * not so, and nothing else shows it: searches miss rows, and a unique index accepts a text twice.
 */
import { Fault } from '@proxpanel/contracts/fault';
import type { Reason } from '@proxpanel/contracts/primitives';
import { remakeIndexesCommand } from '@proxpanel/contracts/messages/reindex';
import type { Problem } from '@proxpanel/failover/health/component-facts';
import { say, type Sentence } from '@proxpanel/contracts/messages/say';
import { sayOtherTextOrder, type TextOrder } from '@proxpanel/failover/health/collation';
import type { Membership } from '../ports/node-file.ts';
import { mainPeer } from '../state/membership.ts';
import type { ParityContext } from './context.ts';

/**
 * Returns the libraries that sort the text of this server's data; empty if PostgreSQL cannot be asked. Remembers which indexes
 * another version has made.
 */
export async function watchTextOrder(context: ParityContext): Promise<TextOrder> {
  const { state } = context.database.view();
  if (state !== 'writable' && state !== 'recovery') return {};
  try {
    const { used, foreign } = await context.replication.textOrder();
    context.memory.foreignOrders = foreign;
    return used;
  } catch (error) {
    if (!(error instanceof Fault)) throw error;
    return {};
  }
}

/**
 * Returns the warning for an admin who wants to promote this secondary. It never keeps the server from taking over by itself,
 * because then nobody would take writes.
 */
export function warnOfTextOrder(
  { memory }: Pick<ParityContext, 'memory'>,
  membership: Membership,
): (Reason & Sentence & { code: 'text_order_differs' })[] {
  const name = membership.display_name;
  const mainsOrder = memory.probes.get(membership.main_node_id)?.reply?.parity?.text_order ?? null;
  const differs = sayOtherTextOrder(
    { name: mainPeer(membership)?.display_name ?? '', order: mainsOrder },
    { name, order: memory.parity?.text_order ?? null },
  );
  if (differs !== null) return [{ code: 'text_order_differs', ...differs }];
  // This panel may have started after main was lost. But the database itself knows which version has made its indexes.
  return memory.foreignOrders.length === 0 ? [] : [{ code: 'text_order_differs', ...sayForeign(memory) }];
}

/**
 * Returns the problem of a server that takes writes with such indexes. A secondary knows them already, so it shows with
 * the first write.
 */
export function textOrderProblem({ memory, database, own }: ParityContext): Problem | null {
  if (memory.foreignOrders.length === 0 || database.view().state !== 'writable') return null;
  const remedy = say('Make them again now. Writes to a table wait meanwhile.');
  return { message: sayForeign(memory), remedy, command: remakeIndexesCommand(own.commands, memory.foreignOrders) };
}

function sayForeign({ foreignOrders }: ParityContext['memory']): Sentence {
  return say(
    'Another version of the library that sorts text has made the indexes of {names}: a search may miss rows, and a unique index may accept a text twice.',
    { names: foreignOrders.map(({ database }) => database) },
  );
}
