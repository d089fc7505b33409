/**
 * Checks this server before its writes are ended by a stop, a demotion or a fence (docs/safety.md#preflight): reasons to
 * refuse, warnings, and figures from which the pause is estimated.
 */
import type { Reason } from '@proxpanel/contracts/primitives';
import type {
  ShutdownChecks,
  ArchiverFacts,
  SenderFacts,
  StopHindrances,
} from '@proxpanel/cluster/ports/postgres-ports';
import { SETTINGS_OF_SOME_VERSIONS } from '@proxpanel/failover/versions/postgres-versions';
import { say, type Sentence } from '@proxpanel/contracts/messages/say';
import type { DatabasePool } from '../connections/pool.ts';
import { onlyRow, type Session } from '../connections/session.ts';
import { RECOVERY_TARGETS } from '../server/recovery-settings.ts';

const CHECK_TIMEOUT_MS = 60_000;

/** A switchover writes these settings with ALTER SYSTEM. A value on PostgreSQL's command line would override them. */
const WRITTEN_SETTINGS = [
  'primary_conninfo',
  'primary_slot_name',
  'synchronous_standby_names',
  'max_standby_streaming_delay',
  'max_standby_archive_delay',
  'wal_sender_timeout',
  'wal_receiver_timeout',
  'wal_retrieve_retry_interval',
  'restart_after_crash',
];

interface FactsRow {
  settings: Record<string, string>;
  on_command_line: string[];
  logical_slots: string[];
  prepared: number;
  is_superuser: boolean;
  unlogged: string[];
}

const FACTS_SQL = `
  SELECT (SELECT json_object_agg(name, setting) FROM pg_settings WHERE name = ANY ($1::text[])) AS settings,
         (SELECT coalesce(json_agg(name ORDER BY name), '[]') FROM pg_settings
           WHERE source = 'command line' AND name = ANY ($2::text[])) AS on_command_line,
         (SELECT coalesce(json_agg(slot_name ORDER BY slot_name), '[]') FROM pg_replication_slots
           WHERE slot_type = 'logical') AS logical_slots,
         (SELECT count(*)::int FROM pg_prepared_xacts) AS prepared,
         current_setting('is_superuser') = 'on' AS is_superuser,
         (SELECT coalesce(json_agg(relname ORDER BY relname), '[]') FROM pg_class
           WHERE relpersistence = 'u' AND relkind = 'r') AS unlogged`;

/** Returns refusals and warnings, each with its own code. Works in recovery too. */
export async function checkForShutdown(pool: DatabasePool): Promise<ShutdownChecks> {
  return pool.session(
    async (session) => {
      const read = [
        ...RECOVERY_TARGETS,
        'restart_after_crash',
        'recovery_target_timeline',
        'recovery_min_apply_delay',
        'hot_standby',
        ...SETTINGS_OF_SOME_VERSIONS,
      ];
      const facts = onlyRow(await session.query<FactsRow>(FACTS_SQL, [read, WRITTEN_SETTINGS]));
      return {
        refusals: refusalsOf(facts),
        warnings: warningsOf(facts),
        hindrances: facts.is_superuser ? await findWhatDelaysStop(session) : { archiver: null, senders: [] },
      };
    },
    { timeoutMs: CHECK_TIMEOUT_MS },
  );
}

type Rule = readonly [isBroken: boolean, code: string, why: Sentence];

function refusalsOf(facts: FactsRow): Reason[] {
  const { settings, logical_slots: slots, on_command_line: fixed } = facts;
  const rules: readonly Rule[] = [
    [
      settings['restart_after_crash'] !== 'on',
      'RESTART_AFTER_CRASH_OFF',
      say(
        'PostgreSQL has restart_after_crash = off: shutting its writes would stop it for good. Set it to on and reload.',
      ),
    ],
    ...rulesOfSomeVersions(settings),
    ...rulesOfTargets(settings),
    [
      settings['recovery_target_timeline'] !== 'latest',
      'RECOVERY_TARGET_TIMELINE',
      say(
        'PostgreSQL has recovery_target_timeline other than latest: it could not follow a new main. Reset it and restart.',
      ),
    ],
    [
      settings['recovery_min_apply_delay'] !== '0',
      'RECOVERY_MIN_APPLY_DELAY',
      say(
        'PostgreSQL has recovery_min_apply_delay set: it would replay, and be promoted, that much later. Set it to 0.',
      ),
    ],
    [
      settings['hot_standby'] !== 'on',
      'HOT_STANDBY_OFF',
      say('PostgreSQL has hot_standby = off: in recovery it would answer nobody. Set it to on and restart it.'),
    ],
    [
      slots.length > 0,
      'LOGICAL_SLOTS',
      say('PostgreSQL has logical replication slots, which do not move to another server: {slots}. Drop them.', {
        slots: slots.join(', '),
      }),
    ],
    [
      facts.prepared > 0,
      'PREPARED_TRANSACTIONS',
      say('PostgreSQL holds {prepared} prepared transactions, with their locks. Commit them or roll them back.', {
        prepared: facts.prepared,
      }),
    ],
    [
      !facts.is_superuser,
      'NOT_SUPERUSER',
      say('The role in DATABASE_URL is not a superuser: it can neither shut this database nor promote it.'),
    ],
    [
      fixed.length > 0,
      'SETTING_ON_COMMAND_LINE',
      say('PostgreSQL gets {names} on its command line, where nothing can change it. Move it into postgresql.conf.', {
        names: fixed.join(', '),
      }),
    ],
  ];
  return rules.flatMap(([isBroken, code, why]) => (isBroken ? [{ code, ...why }] : []));
}

/** Some versions of PostgreSQL do not have these settings. Then there is no value here. */
function rulesOfSomeVersions(settings: FactsRow['settings']): Rule[] {
  return [
    [
      (settings['promote_trigger_file'] ?? '') !== '',
      'PROMOTE_TRIGGER_FILE',
      say(
        'PostgreSQL has a promote_trigger_file: the shut main could promote itself again. Empty the setting and reload.',
      ),
    ],
    [
      settings['allow_alter_system'] === 'off',
      'ALTER_SYSTEM_OFF',
      say(
        'PostgreSQL has allow_alter_system = off: it could not be told to follow a new main. Set it to on and reload.',
      ),
    ],
  ];
}

function rulesOfTargets(settings: FactsRow['settings']): Rule[] {
  const targets = RECOVERY_TARGETS.filter((name) => (settings[name] ?? '') !== '');
  return targets.map((name) => {
    const why = say('PostgreSQL has {name} set: recovery would end there. Empty the setting and restart it.', { name });
    return [true, 'RECOVERY_TARGET', why];
  });
}

function warningsOf(facts: FactsRow): Reason[] {
  const warnings: Reason[] = [
    {
      code: 'STATISTICS_RESET',
      ...say(
        "PostgreSQL's activity statistics start anew when it is demoted or fenced; PostgreSQL analyzes the tables again later.",
      ),
    },
  ];
  if (facts.unlogged.length > 0) {
    const first = facts.unlogged.slice(0, 3).join(', ');
    const more = facts.unlogged.length - 3;
    const why = say(
      more > 0
        ? 'Unlogged tables will be empty afterwards, here and on the new main: {first} and {more} more.'
        : 'Unlogged tables will be empty afterwards, here and on the new main: {first}.',
      { first, more },
    );
    warnings.push({ code: 'UNLOGGED_TABLES_EMPTY', ...why });
  }
  return warnings;
}

// With archive_mode off, PostgreSQL shows archive_command as "(disabled)", which is not empty. So check both settings. If
// neither a command nor a library is set, the archiver ends at once and delays nothing.
const ARCHIVER_SQL = `
  SELECT count(*)::int AS waiting, ${ageMs('min(modification)')} AS "oldestMs",
         (SELECT ${ageMs('last_archived_time')} FROM pg_stat_archiver) AS "lastSuccessMs",
         (SELECT ${ageMs('last_failed_time')} FROM pg_stat_archiver) AS "lastFailureMs"
    FROM pg_ls_archive_statusdir()
   WHERE name LIKE '%.ready' AND current_setting('archive_mode') <> 'off' AND NOT pg_is_in_recovery()
     AND current_setting('archive_command') || coalesce(current_setting('archive_library', true), '') <> ''`;

const SENDERS_SQL = `
  SELECT application_name AS name, client_addr::text AS address, state, ${ageMs('backend_start')} AS "sinceMs",
         CASE WHEN pg_is_in_recovery() THEN NULL
              ELSE pg_wal_lsn_diff(pg_current_wal_lsn(), coalesce(flush_lsn, write_lsn, sent_lsn))::float8
         END AS "behindBytes"
    FROM pg_stat_replication ORDER BY backend_start`;

function ageMs(instant: string): string {
  return `(extract(epoch FROM clock_timestamp() - ${instant}) * 1000)::float8`;
}

/** Finds what a fast stop would wait for or interrupt: the archiver and the WAL senders. Needs a superuser. */
async function findWhatDelaysStop(session: Session): Promise<StopHindrances> {
  const [archiver] = await session.query<ArchiverFacts>(ARCHIVER_SQL);
  return { archiver: archiver ?? null, senders: await session.query<SenderFacts>(SENDERS_SQL) };
}
