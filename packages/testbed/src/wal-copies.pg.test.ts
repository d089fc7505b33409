import { appendFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { pauseProcess } from './pause-process.ts';
import { startPostgres } from './postgres-server.ts';
import { waitFor } from './wait-for.ts';
import { killWhenWalIsCopied, waitUntilWalIsCopied } from './wal-copies.ts';
import { openWorkspace } from './workspace.ts';

test('a record that main writes just after the comparison reaches the standby before main is killed', async () => {
  await using workspace = await openWorkspace();
  const shared = { workspace, superuserPassword: 'shared' };
  const hbaLines = ['host replication postgres 127.0.0.1/32 scram-sha-256'];
  const main = await startPostgres({ ...shared, name: 'main', hbaLines });
  const standby = await startPostgres({ ...shared, name: 'standby' });
  await standby.stop();
  await rm(standby.dataDirectory, { recursive: true });
  await standby.runProgram('pg_basebackup', ['-D', standby.dataDirectory, '-d', main.url('postgres'), '-cfast', '-R']);
  const own = `port = ${standby.port}\nunix_socket_directories = '${standby.socketDirectory}'\n`;
  await appendFile(join(standby.dataDirectory, 'postgresql.auto.conf'), own);
  await standby.start();
  const [sender] = await waitFor(
    () => main.query<{ pid: number }>("SELECT pid FROM pg_stat_replication WHERE state = 'streaming'"),
    { describe: 'the standby to stream', until: (rows) => rows.length === 1 },
  );
  if (sender === undefined) throw new Error('Main has no WAL sender.');

  // Both servers tell the same end of the WAL. Just after that, main writes a record that its sender is too slow for.
  const end = await waitUntilWalIsCopied(main, standby);
  await pauseProcess(sender.pid);
  await main.query('CREATE TABLE late ()');
  for (const server of [main, standby]) vi.spyOn(server, 'query').mockResolvedValueOnce([end]);
  await killWhenWalIsCopied(main, standby);

  expect(main.isRunning()).toBe(false);
  await standby.query('SELECT pg_promote()');
  expect(await standby.query("SELECT to_regclass('late')::text AS name")).toEqual([{ name: 'late' }]);
});
