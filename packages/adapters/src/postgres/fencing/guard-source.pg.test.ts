import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { startPostgres } from '@proxpanel/testbed/postgres-server';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { clock } from '../testing/test-database.ts';
import { nodeOf } from '../testing/standby.ts';
import { createGuard } from './guard.ts';

test('safety.md#histories: a standby that was promoted by hand does not follow main after a crash, before its panel runs', async () => {
  await using server = await startPostgres();
  const { connections } = nodeOf(server);
  await server.query("ALTER SYSTEM SET primary_conninfo = 'host=127.0.0.1 port=1'");
  // This server was main a moment ago, so its guard still runs. The promotion by hand has removed standby.signal.
  await createGuard(connections.cluster, clock, () => Promise.resolve(false)).keep(
    clock.bootSeconds() * 1_000 + 600_000,
  );
  const signalFile = join(server.dataDirectory, 'standby.signal');
  await waitFor(() => existsSync(signalFile), { describe: 'the guard to write standby.signal' });
  await connections.close();
  await server.kill();
  await server.start();
  expect(await server.isInRecovery()).toBe(true);
  expect(await server.query("SELECT current_setting('primary_conninfo') AS conninfo")).toEqual([{ conninfo: '' }]);
});
