/** The commands that the page puts together itself. They are here so that tests can run them on real servers. */
import { panelCommand, quoted, sqlCommand, type HostCommands } from './host-commands.ts';

/** Asks a server's panel whether it runs. */
export function healthCommand(apiUrl: string): string {
  return `curl -k -m 3 ${quoted(`${apiUrl}/health`)}`;
}

export function lookUpCommand({ in_postgres: inPostgres }: HostCommands, address: string): string {
  return `${inPostgres}getent hosts ${quoted(address)}`;
}

/** Asks whether another server's PostgreSQL takes connections. */
export function isReadyCommand({ in_postgres: inPostgres }: HostCommands, address: string, port: number): string {
  return `${inPostgres}pg_isready -h ${quoted(address)} -p ${String(port)}`;
}

export function listSlotsCommand(commands: HostCommands): string {
  return sqlCommand(commands, 'SELECT slot_name, active, wal_status FROM pg_replication_slots');
}

export function createSlotCommand(commands: HostCommands, name: string): string {
  return sqlCommand(commands, `SELECT pg_create_physical_replication_slot('${name}', true)`);
}

export function holdForUpdateCommand(commands: HostCommands): string {
  return panelCommand(commands, 'hold --for 15m --reason update');
}

/** Lists all subscribers that the undo of a change would leave as they are. */
export function previewUndoCommand(commands: HostCommands, changeId: string, addsRenewals: boolean): string {
  return panelCommand(commands, `undo ${quoted(changeId)} --dry-run${addsRenewals ? '' : ' --no-renewals'}`);
}
