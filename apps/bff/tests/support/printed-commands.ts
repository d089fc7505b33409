/** The commands that the page and the command line show for one server. */
import { scriptCommand } from '@proxpanel/cluster/scripts/join-script';
import { panelCommand, sqlCommand, type HostCommands } from '@proxpanel/contracts/messages/host-commands';

/** `proxpanel-setup` writes both values into the panel's variables. */
const SCRIPT_RUNNER = '/usr/bin/proxpanel-script';
const SCRIPT = '/var/lib/proxpanel-scripts/setup_replica.sh';

/** Commands that change nothing. `status` ends with 1 or 2 if something is not well. */
export function lookingCommands(commands: HostCommands): string[] {
  return [
    panelCommand(commands, 'status'),
    sqlCommand(commands, 'SELECT pg_is_in_recovery()', 'SELECT slot_name FROM pg_replication_slots'),
    `${commands.in_postgres}pg_isready`,
    commands.postgres_log,
    commands.panel_log,
  ];
}

/** Commands that restart a service. */
export function restartCommands(commands: HostCommands): string[] {
  return [commands.restart_postgres, commands.restart_redis ?? '', commands.restart_panel].filter(Boolean);
}

export function printedCommands(commands: HostCommands): string[] {
  const scriptRunner = commands.installed_by === 'hand' ? 'bash' : SCRIPT_RUNNER;
  const script = scriptCommand({ commands, scriptRunner }, SCRIPT);
  return [...lookingCommands(commands), ...restartCommands(commands), commands.update, `${script} --rollback`];
}
