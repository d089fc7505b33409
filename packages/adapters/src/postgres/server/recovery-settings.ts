/** Finds the settings that a primary ignores, and that `standby.signal` activates (docs/safety.md#recovery-settings). */
import type { RecoverySetting } from '@proxpanel/contracts/cluster/own-replication';
import type { DatabasePool } from '../connections/pool.ts';
import { onlyRow, type Session } from '../connections/session.ts';
import { shellWord, succeedsOnServer } from './server-files.ts';

/** Each of these settings ends recovery at a fixed point. */
export const RECOVERY_TARGETS: readonly string[] = [
  'recovery_target',
  'recovery_target_lsn',
  'recovery_target_name',
  'recovery_target_time',
  'recovery_target_xid',
];
export const RECOVERY_COMMANDS: readonly string[] = [
  'restore_command',
  'recovery_end_command',
  'archive_cleanup_command',
];

/** The harmless values of each setting, in every spelling that a file may have. */
const HARMLESS: Readonly<Record<string, RegExp>> = {
  ...Object.fromEntries([...RECOVERY_TARGETS, ...RECOVERY_COMMANDS].map((name) => [name, /^$/])),
  promote_trigger_file: /^$/,
  recovery_target_timeline: /^latest$/,
  recovery_min_apply_delay: /^\s*[0.]+\s*[a-z]*\s*$/,
  sync_replication_slots: /^(of|[fn0])/i,
  hot_standby: /^(on|[ty1])/i,
};

interface Value {
  readonly name: string;
  readonly value: string;
  readonly source: string | null;
  readonly version: number;
}

// The files count at the next start, the running value at the next crash or fence. The command line overrides the files.
// sync_replication_slots needs wal_level = logical. Without it, a standby of PostgreSQL 17.5 exits.
const VALUES_SQL = `
  WITH running AS (SELECT name, setting, source FROM pg_settings WHERE name = ANY ($1::text[])
                      AND (name <> 'sync_replication_slots' OR current_setting('wal_level') <> 'logical')),
       written AS (
         SELECT DISTINCT ON (running.name) running.name, file.setting, sourcefile || ':' || sourceline AS source
           FROM pg_file_settings AS file JOIN running ON running.name = lower(file.name)
          WHERE running.source <> 'command line' AND NOT ($2 AND sourcefile LIKE '%/postgresql.auto.conf')
          ORDER BY running.name, seqno DESC)
  SELECT name, setting AS value, source, current_setting('server_version_num')::int AS version
    FROM (SELECT * FROM written
           UNION ALL
          SELECT name, setting, CASE WHEN source = 'command line' THEN source END FROM running) AS found
   ORDER BY name, source NULLS LAST`;

/** See `ReplicationPort`. Returns no values, because a command may contain a password. */
export function readRecoverySettings(pool: DatabasePool, beforeClone = false): Promise<RecoverySetting[]> {
  return inNewSession(pool, async (session) => {
    const names = Object.keys(HARMLESS);
    const values = await session.query<Value>(VALUES_SQL, [names, false]);
    const uncovered = beforeClone ? await session.query<Value>(VALUES_SQL, [names, true]) : [];
    const found = new Map<string, RecoverySetting>();
    for (const row of [...values, ...uncovered]) {
      const { name, value, source } = row;
      if (found.has(name) || HARMLESS[name]?.test(value) === true) continue;
      found.set(name, { name, source, effect: await effectOf(session, row) });
    }
    return [...found.values()];
  });
}

/** Reading pg_file_settings marks settings as `pending_restart` in that backend, so a pooled connection must not do it. */
export async function inNewSession<Result>(
  pool: DatabasePool,
  work: (session: Session) => Promise<Result>,
): Promise<Result> {
  const { name } = onlyRow(await pool.query<{ name: string }>('SELECT current_database() AS name'));
  return pool.elsewhere(name, work);
}

async function effectOf(session: Session, { name, value, version }: Value): Promise<RecoverySetting['effect']> {
  if (!RECOVERY_COMMANDS.includes(name)) return 'breaks';
  // PostgreSQL 15 leaves an unknown placeholder as it is.
  const placeholders = name === 'restore_command' ? /%[%fpr]/g : /%[%r]/g;
  if (version >= 160_000 && value.replaceAll(placeholders, '').includes('%')) return 'broken_command';
  const program = programOf(value);
  return program === null || (await canRun(session, program)) ? 'runs' : 'broken_command';
}

/** Returns the program with which a shell command begins. null: only a shell could tell. */
export function programOf(command: string): string | null {
  const [, bare, , quoted] = /^\s*(?:([\w./+-]+)|(["'])([\w./+ -]+)\2)(?:\s|$)/.exec(command) ?? [];
  return bare ?? quoted ?? null;
}

/** Looks for the program as PostgreSQL would, without running it. */
export function canRun(session: Session, program: string): Promise<boolean> {
  const test = program.includes('/') ? 'test -x' : 'command -v --';
  return succeedsOnServer(session, `${test} ${shellWord(program)} >/dev/null`);
}
