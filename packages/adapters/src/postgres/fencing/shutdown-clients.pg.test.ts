import { expect, test } from 'vitest';
import { startPostgres } from '@proxpanel/testbed/postgres-server';
import { nodeOf } from '../testing/standby.ts';
import { endClients } from './shutdown-clients.ts';

/** PostgreSQL lists a new connection without its name only for a very short time. So the test needs many connections. */
const CONNECTIONS = 1_500;

test("safety.md#clients: the cluster's own connections are not ended while they are being made", async () => {
  await using server = await startPostgres();
  const { connections } = nodeOf(server);
  const pool = connections.cluster;
  const faults: string[] = [];
  let left = CONNECTIONS;
  const connectAgainAndAgain = async (): Promise<void> => {
    while (left > 0) {
      left -= 1;
      await pool.query('SELECT 1', [], { discard: true }).catch((error: unknown) => faults.push(String(error)));
    }
  };
  const endAgainAndAgain = async (): Promise<void> => {
    while (left > 0) await endClients(pool);
  };
  await Promise.all([endAgainAndAgain(), connectAgainAndAgain(), connectAgainAndAgain()]);
  await connections.close();
  expect(faults).toEqual([]);
}, 180_000);
