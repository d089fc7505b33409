/** What a clone of this server needs on another machine, and what this machine lacks (docs/joining.md#locales). */
import type { CloneNeeds } from '@proxpanel/contracts/cluster/peer';
import type { DatabasePool } from '../connections/pool.ts';
import { onlyRow } from '../connections/session.ts';
import { canRun, inNewSession, programOf, RECOVERY_COMMANDS } from './recovery-settings.ts';
import { runOnServer, shellWord, succeedsOnServer } from './server-files.ts';

// Of main's configuration files, a clone keeps only postgresql.auto.conf.
const NEEDS_SQL = `
  WITH copied AS (SELECT DISTINCT ON (1) lower(name) AS name, setting FROM pg_file_settings
                   WHERE sourcefile LIKE '%/postgresql.auto.conf' ORDER BY 1, seqno DESC),
       used AS (SELECT datlocprovider AS provider, ARRAY[datcollate, datctype] AS locales FROM pg_database
                 UNION ALL
                SELECT collprovider, ARRAY[collcollate, collctype] FROM pg_collation
                 WHERE oid IN (SELECT attcollation FROM pg_attribute WHERE NOT attisdropped)
                 UNION ALL
                SELECT 'c', ARRAY[setting] FROM copied WHERE starts_with(name, 'lc_'))
  SELECT ARRAY(SELECT DISTINCT locale FROM used, unnest(locales) AS locale
                WHERE locale NOT IN ('', 'C', 'POSIX') ORDER BY 1) AS locales,
         EXISTS (SELECT FROM used WHERE provider = 'i') AS icu,
         (SELECT coalesce(json_object_agg(name, setting), '{}') FROM copied WHERE name = ANY ($1::text[])) AS commands`;

const MACHINE_SQL = `
  SELECT setting AS bindir, EXISTS (SELECT FROM pg_collation WHERE collname = 'und-x-icu'
                                       AND pg_collation_actual_version(oid) IS NOT NULL) AS has_icu
    FROM pg_config WHERE name = 'BINDIR'`;

type NeedsRow = Omit<CloneNeeds, 'programs'> & { commands: Record<string, string> };

/** Reads the locales of all databases, of the columns and indexes of the panel's database, and of the copied settings. */
export async function readCloneNeeds(pool: DatabasePool): Promise<CloneNeeds> {
  const { locales, icu, commands } = onlyRow(
    await inNewSession(pool, (session) => session.query<NeedsRow>(NEEDS_SQL, [RECOVERY_COMMANDS])),
  );
  const programs = Object.entries(commands).flatMap(([setting, command]) => {
    const program = programOf(command);
    return program === null ? [] : [{ setting, program }];
  });
  return { locales, icu, programs };
}

/**
 * Returns the part of `needs` that PostgreSQL's machine lacks. A new process tries each locale, because only the C library
 * knows which spellings are equal, and a running server does not see a locale that was added after its start.
 *
 * @throws Fault HOST_FAULT if the program `postgres` cannot be run.
 */
export function findUnmetNeeds(pool: DatabasePool, needs: CloneNeeds): Promise<CloneNeeds> {
  return pool.session(async (session) => {
    const machine = onlyRow(await session.query<{ bindir: string; has_icu: boolean }>(MACHINE_SQL));
    const postgres = shellWord(`${machine.bindir}/postgres`);
    const tryLocale = (locale: string): string =>
      `exec ${postgres} -C lc_time -D . -c config_file=/dev/null -c lc_time=${shellWord(locale)} >/dev/null`;
    // Another failure must not look like a missing locale.
    await runOnServer(session, tryLocale('C'));
    const unmet: CloneNeeds = { locales: [], icu: needs.icu && !machine.has_icu, programs: [] };
    for (const locale of needs.locales) {
      if (!(await succeedsOnServer(session, tryLocale(locale)))) unmet.locales.push(locale);
    }
    for (const needed of needs.programs) if (!(await canRun(session, needed.program))) unmet.programs.push(needed);
    return unmet;
  });
}
