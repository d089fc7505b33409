/** Runs pgbench, PostgreSQL's load generator, as a normal client of main. */
import { join } from 'node:path';
import type { Daemon } from '../daemon.ts';
import { TestbedError } from '../errors.ts';
import { WRITER_ROLE, type HaNode } from './ha-cluster.ts';

const pgbench = ({ server }: HaNode, ...args: string[]): string[] => [
  join(server.postgres.binDirectory, 'pgbench'),
  ...[`--host=${server.address}`, `--username=${WRITER_ROLE}`, ...args, 'proxpanel'],
];

/** Creates pgbench's tables: 1 GB with indexes. */
export async function initialisePgbench(main: HaNode): Promise<void> {
  const command = pgbench(main, '--initialize', '--scale=70', '--quiet');
  const { exitCode, stderr } = await main.server.run(command, { timeoutMs: 900_000 });
  if (exitCode !== 0) throw new TestbedError('COMMAND_FAILED', `pgbench ended with ${exitCode}: ${stderr}`);
}

/** Starts as many transactions as main can do. */
export function startPgbench(main: HaNode): Promise<Daemon> {
  const args = ['--client=8', '--jobs=2', '--time=600', '--no-vacuum'];
  return main.server.startProgram(pgbench(main, ...args), join(main.server.directory, 'pgbench.log'));
}
