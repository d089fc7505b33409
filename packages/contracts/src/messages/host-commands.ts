/** The commands that an admin can paste into a shell of root on one server. They depend on how the server is installed. */
import { z } from 'zod';

const commandSchema = z.string().max(2_000);

/** `debian`: our Debian package. `docker`: our compose.yaml. `hand`: docs/install.md. */
const installedBySchema = z.enum(['debian', 'docker', 'hand']);

/**
 * How a server is installed. Members tell each other these facts, and never a finished command: an admin pastes it into a shell
 * of root, so no other server may write it (docs/safety.md#root).
 */
export const installationSchema = z.object({
  installed_by: installedBySchema,
  /** How PostgreSQL is stopped and started, in the form of POSTGRES_CONTROL. null: not known. */
  postgres_control: z.string().max(2_000).nullable(),
  /** The port of PostgreSQL on this machine. */
  postgres_port: z.int(),
});
export type Installation = z.infer<typeof installationSchema>;

export const hostCommandsSchema = z.object({
  installed_by: installedBySchema,
  /** Stands before a program of the panel, such as `proxpanel-cluster`. Empty: this program is on the machine itself. */
  in_panel: commandSchema,
  /** The same for a program of PostgreSQL, such as `pg_isready`. */
  in_postgres: commandSchema,
  /** psql as PostgreSQL's superuser. The caller adds `-c` and the statement. */
  psql: commandSchema,
  postgres_log: commandSchema,
  restart_postgres: commandSchema,
  /** Restarts Redis, and shows the end of its log. null: it is not known how Redis runs. */
  restart_redis: commandSchema.nullable(),
  restart_panel: commandSchema,
  panel_log: commandSchema,
  /** Installs the new version whose file is in the present directory. `hand`: starts the new version after it was built. */
  update: commandSchema,
});
export type HostCommands = z.infer<typeof hostCommandsSchema>;

/** The commands of a server that follows docs/install.md. Also used for a server whose panel is older and sends none. */
export const usualCommands: HostCommands = {
  installed_by: 'hand',
  in_panel: '',
  in_postgres: '',
  // Without `env -C /`, psql complains that it cannot read root's directory.
  psql: 'env -C / runuser -u postgres -- psql',
  postgres_log: "journalctl -u 'postgresql*' -n 30 --no-pager",
  restart_postgres: 'systemctl restart postgresql',
  restart_redis: 'systemctl restart redis-server; tail -n 30 /var/log/redis/redis-server.log',
  restart_panel: 'systemctl restart proxpanel',
  panel_log: 'journalctl -u proxpanel -n 30 --no-pager',
  update: 'systemctl restart proxpanel',
};

/** Quotes a text as one word of a shell command, if it needs quotes. Use it for every text that comes from another server. */
export function quoted(text: string): string {
  return /^[\w./:-]+$/.test(text) ? text : `'${text.replaceAll("'", String.raw`'\''`)}'`;
}

/** Returns the command that runs these SQL statements, one after the other. They must not contain `"`, `$`, `\` or a backtick. */
export function sqlCommand({ psql }: Pick<HostCommands, 'psql'>, ...statements: readonly string[]): string {
  return [psql, ...statements.map((statement) => `-c "${statement}"`)].join(' ');
}

/** Returns a command of docs/command-line.md, for example with the words `promote --emergency`. */
export function panelCommand({ in_panel: inPanel }: Pick<HostCommands, 'in_panel'>, words: string): string {
  return `${inPanel}proxpanel-cluster ${words}`;
}

/** Returns the command that loads a certificate. A container does not see the host's files, and a pipe is no terminal. */
export function certificateCommand(commands: Pick<HostCommands, 'in_panel' | 'installed_by'>): string {
  return commands.installed_by === 'docker'
    ? `cat CERT KEY | ${panelCommand(commands, 'https on --cert -').replace(' -it ', ' -i ')}`
    : panelCommand(commands, 'https on --cert CERT --key KEY');
}

/** With docker, `proxpanel-backup` runs on the host, in the unpacked directory. */
export function backupCommand(
  { installed_by: installedBy }: Pick<HostCommands, 'installed_by'>,
  words: string,
): string {
  return `${installedBy === 'docker' ? './' : ''}proxpanel-backup ${words}`;
}

/**
 * Returns the command that restarts the PostgreSQL of a main that has a secondary. Without the hold, main would give its role
 * away if the restart took longer than `db_down_after_ms` (docs/failover.md#restarting-mains-postgresql).
 */
export function restartUnderHold(commands: HostCommands): string {
  const before = panelCommand(commands, 'hold --before-restart');
  return `${before} && ${commands.restart_postgres} && ${panelCommand(commands, 'hold --after-restart')}`;
}

/** Returns the command that drops a replication slot. PostgreSQL refuses that while a program reads from the slot. */
export function dropSlotCommand(commands: Pick<HostCommands, 'psql'>, name: string): string {
  return sqlCommand(commands, `SELECT pg_drop_replication_slot('${name}')`);
}

export function radiusCommands({ installed_by: installedBy }: Pick<HostCommands, 'installed_by'>): {
  log: string;
  restart: string;
} {
  return installedBy === 'docker'
    ? { log: 'docker logs --tail 30 proxpanel-radius', restart: 'docker restart proxpanel-radius' }
    : { log: 'tail -n 30 /var/log/freeradius/radius.log', restart: 'systemctl restart freeradius' };
}
