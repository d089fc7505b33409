import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { startPostgres } from '@proxpanel/testbed/postgres-server';
import { raiseSettings } from './raise-settings.ts';
import { connect } from '../testing/test-database.ts';

const name = 'max_locks_per_transaction';

test("safety.md#replay: main's values are tried beside the running server, and written only if it would start", async () => {
  await using server = await startPostgres();
  await using connections = connect(server);
  const written = () => readFile(join(server.dataDirectory, 'postgresql.auto.conf'), 'utf8');
  const before = await written();
  const tooMuch = raiseSettings(connections.cluster, [{ name, own: 64, mains: 2_000_000_000 }]);
  await expect(tooMuch).rejects.toMatchObject({ code: 'PREFLIGHT_FAILED' });
  expect(await written()).toBe(before);
  for (let time = 0; time < 2; time += 1) {
    await raiseSettings(connections.cluster, [{ name, own: 64, mains: 96 }]);
    expect(await written()).toContain(`${name} = '96'`);
  }
  await server.stop();
  await server.start();
  expect(await server.query(`SELECT current_setting('${name}') AS value`)).toEqual([{ value: '96' }]);
});
