import type { PostgresServer } from '@proxpanel/testbed/postgres-server';
import { commandLineOf, listProcesses, workingDirectoryOf, type ProcessInfo } from '@proxpanel/testbed/processes';
import { clock } from './test-database.ts';

export const noUnit = () => Promise.resolve(false);
export const nowMs = (): number => clock.bootSeconds() * 1_000;

/** The guards of this data directory by what /proc shows, not by what the guard says of itself. */
export function guardsOf(server: PostgresServer): ProcessInfo[] {
  return listProcesses().filter(
    ({ pid, state }) =>
      state !== 'Z' &&
      commandLineOf(pid)?.includes('proxpanel-guard') === true &&
      workingDirectoryOf(pid) === server.dataDirectory,
  );
}
