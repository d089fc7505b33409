/** Clients that write into the table `written (id text)` as fast as they can. */
import { intoTable } from '@proxpanel/testbed/ha/write-targets';
import { startWriters, type Writers } from '@proxpanel/testbed/ha/writers';
import type { PostgresServer } from '@proxpanel/testbed/postgres-server';

/** `statement` replaces the simple INSERT of an id. */
export function writeOn(server: PostgresServer, clients: number, statement?: (id: string) => string): Writers {
  const table = statement === undefined ? 'written' : (id: string) => ({ text: statement(id) });
  return startWriters({
    targets: [intoTable('main', { connectionString: server.url() }, table)],
    clients,
    prefix: 'w',
  });
}

/** Returns the acknowledged ids that the server lacks. */
export async function missingIds(server: PostgresServer, { ids }: Writers): Promise<string[]> {
  const rows = await server.query<{ id: string }>('SELECT unnest($1::text[]) AS id EXCEPT SELECT id FROM written', [
    ids,
  ]);
  return rows.map((row) => row.id);
}
