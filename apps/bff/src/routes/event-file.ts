/** The cluster's events as a file. It is written while the events are read, so the whole file is never in memory. */
import type { ClusterContext } from '@proxpanel/cluster/loops/cluster-context';
import { readAllEvents } from '@proxpanel/cluster/heartbeat/list-events';
import type { ClusterEvent, EventFilters } from '@proxpanel/contracts/cluster/events';
import { csvFile } from '@proxpanel/panel/csv';
import { StreamReply } from '../http/endpoints/raw-reply.ts';
import { withByteOrderMark } from './byte-order-mark.ts';

type Batches = AsyncIterable<readonly ClusterEvent[]>;

const columns = ['at', 'severity', 'type', 'server', 'actor', 'message', 'rule', 'details', 'id'] as const;

const types = { csv: 'text/csv; charset=utf-8', json: 'application/json; charset=utf-8' } as const;

/**
 * Returns the events that match, newest first. If the database does not answer, the reply is an error and not a shorter
 * file. A shorter file would not show that events are missing.
 */
export async function eventFile(
  context: ClusterContext,
  { bom, ...filters }: EventFilters & { readonly bom?: boolean | undefined },
  format: keyof typeof types,
): Promise<StreamReply> {
  const batches = readAllEvents(context, filters);
  const day = new Date(context.clock.nowMs()).toISOString().slice(0, 10);
  return new StreamReply({
    chunks: format === 'csv' ? withByteOrderMark(asCsv(batches, await serverNames(context)), bom) : asJson(batches),
    contentType: types[format],
    headers: { 'Content-Disposition': `attachment; filename="cluster-events-${day}.${format}"` },
  });
}

async function serverNames({ rows }: ClusterContext): Promise<ReadonlyMap<number, string>> {
  return new Map((await rows.listNodes()).map((node) => [node.id, node.display_name]));
}

export function asCsv(batches: Batches, names: ReadonlyMap<number, string>): AsyncGenerator<string> {
  return csvFile(columns, withServerNames(batches, names));
}

async function* withServerNames(batches: Batches, names: ReadonlyMap<number, string>) {
  for await (const events of batches) {
    yield events.map((event) => ({
      ...event,
      server: event.node_id === null ? null : (names.get(event.node_id) ?? String(event.node_id)),
      details: JSON.stringify(event.details),
    }));
  }
}

/** Writes each event on its own line, so that tools such as grep can read the file too. */
export async function* asJson(batches: Batches): AsyncGenerator<string> {
  let separator = '[\n';
  for await (const events of batches) {
    for (const event of events) {
      yield `${separator}${JSON.stringify(event)}`;
      separator = ',\n';
    }
  }
  yield separator === '[\n' ? '[]\n' : '\n]\n';
}
