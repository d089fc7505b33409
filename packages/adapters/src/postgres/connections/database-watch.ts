/**
 * Watches the state of the local PostgreSQL, by one short query on a connection that stays open (docs/glossary.md#roles).
 */
import pg from 'pg';
import type { DatabaseView, DatabaseWatchPort, LogPort, AdapterClock } from '@proxpanel/cluster/ports/ports';
import { errorFields, logIfDefect } from '@proxpanel/contracts/defect';
import { messageOf } from '@proxpanel/contracts/fault';
import { say } from '@proxpanel/contracts/messages/say';
import type { Connections } from './connection.ts';
import { downSentence, isLoginRefused, isNotRunning, isOutOfRoom, isStarting, isTooSlow } from './faults.ts';
import { BEING_STOPPED_SENTENCE, clientConfig } from './pool.ts';
import pTimeout from 'p-timeout';
import type { DatabaseFiles } from '@proxpanel/cluster/ports/database-files';
import type { Damage } from '@proxpanel/contracts/cluster/damage';
import { crashIfReadOnly } from '../server/probe-disk.ts';
import { inspectFiles } from './inspect-files.ts';
import { readAllTables } from './read-all-tables.ts';

export interface DatabaseWatch extends DatabaseWatchPort {
  /**
   * Looks at PostgreSQL again and again, until `signal` aborts. This is needed because nothing tells this process
   * when somebody else starts or promotes PostgreSQL.
   */
  run(signal: AbortSignal): Promise<void>;
  close(): Promise<void>;
}

export interface DatabaseWatchOptions {
  readonly connections: Connections;
  readonly clock: AdapterClock;
  readonly log: LogPort;
  /**
   * Pause of `run` between two looks, in ms. Default 1 000. While the database is down or starting, a quarter of this time.
   */
  readonly intervalMs?: number;
}

/** Time limit for closing the connection. A switchover waits for this, while nobody can write. */
const CLOSE_LIMIT_MS = 500;
/** Time limit of one look, including the connection. */
const LOOK_LIMIT_MS = 2_000;
/** While a machine boots, the first login may take longer than a look. That is no sign that PostgreSQL is down. */
const FIRST_ANSWER_LIMIT_MS = 15_000;

// Outside recovery, the name of the present WAL file contains the timeline. In recovery, the timeline is the highest
// one that was replayed or received.
const LOOK_SQL = `
  SELECT in_recovery, version_num AS "versionNum", version_text AS "versionText", data_directory AS "dataDirectory",
         is_superuser AS "isSuperuser", system_identifier AS "systemIdentifier",
         CASE WHEN in_recovery THEN greatest(
                (SELECT timeline_id FROM pg_control_checkpoint()),
                (SELECT min_recovery_end_timeline FROM pg_control_recovery()),
                (SELECT received_tli FROM pg_stat_wal_receiver))
              ELSE ('x' || left(pg_walfile_name(pg_current_wal_lsn()), 8))::bit(32)::int END AS timeline
    FROM (SELECT pg_is_in_recovery() AS in_recovery,
                 current_setting('server_version_num')::int AS version_num,
                 current_setting('server_version') AS version_text,
                 current_setting('data_directory') AS data_directory,
                 current_setting('is_superuser') = 'on' AS is_superuser,
                 (SELECT system_identifier::text FROM pg_control_system()) AS system_identifier) AS seen`;

/** For a role that is no superuser. Such a role may not read the control file. */
const PLAIN_LOOK_SQL = `
  SELECT pg_is_in_recovery() AS in_recovery, current_setting('server_version_num')::int AS "versionNum",
         current_setting('server_version') AS "versionText", NULL AS "dataDirectory", false AS "isSuperuser",
         NULL AS "systemIdentifier", NULL::int AS timeline`;

interface LookRow extends Omit<DatabaseView, 'state' | 'refused' | 'sentence' | 'said' | 'lookedAtMs'> {
  readonly in_recovery: boolean;
}

/**
 * Creates the watch. Its view is `starting` until the first look. When a pool loses a connection or meets error 25006
 * (read-only), the watch looks at once. So it notices a change of role before the next poll (docs/api.md#read-only-servers).
 */
export function createDatabaseWatch(options: DatabaseWatchOptions): DatabaseWatch {
  return new Watch(options);
}

class Watch implements DatabaseWatch {
  readonly #options: DatabaseWatchOptions;
  readonly #listeners = new Set<(view: DatabaseView, before: DatabaseView) => void>();
  readonly #stopListening: (() => void)[];
  #client: pg.Client | null = null;
  #view: DatabaseView;
  #running: Promise<DatabaseView> | null = null;
  #queued: Promise<DatabaseView> | null = null;
  #closed = false;
  #firstAnswerDueMs = -Infinity;

  constructor(options: DatabaseWatchOptions) {
    this.#options = options;
    this.#view = {
      ...nothingKnown,
      state: 'starting',
      refused: false,
      ...say('PostgreSQL has not been looked at yet.'),
      lookedAtMs: options.clock.nowMs(),
    };
    const look = (): void => void this.look();
    this.#stopListening = [options.connections.cluster.onTrouble(look), options.connections.panel.onTrouble(look)];
  }

  view(): DatabaseView {
    return this.#view;
  }

  /** At most one look runs and one more waits. Each caller gets a look that began after the call. */
  look(): Promise<DatabaseView> {
    if (this.#running === null) return this.#start();
    this.#queued ??= this.#running.then(() => {
      this.#queued = null;
      return this.#start();
    });
    return this.#queued;
  }

  takeCorruption(): Damage | null {
    return this.#options.connections.damage.take();
  }

  async inspectFiles(): Promise<DatabaseFiles> {
    const { cluster, damage } = this.#options.connections;
    const files = await inspectFiles(cluster);
    await damage.tryFiles(cluster);
    return files;
  }

  readAllTables(): Promise<void> {
    return readAllTables(this.#options.connections.cluster);
  }

  crashIfReadOnly(): Promise<void> {
    return crashIfReadOnly(this.#options.connections);
  }

  async suspendConnections(): Promise<() => void> {
    const [resume] = await Promise.all([this.#options.connections.suspend(), this.#forget()]);
    return resume;
  }

  onChange(listener: (view: DatabaseView, before: DatabaseView) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  async run(signal: AbortSignal): Promise<void> {
    const intervalMs = this.#options.intervalMs ?? 1_000;
    this.#firstAnswerDueMs = this.#options.clock.steadyMs() + FIRST_ANSWER_LIMIT_MS;
    while (!signal.aborted) {
      const { state } = await this.look();
      const up = state === 'writable' || state === 'recovery';
      await this.#options.clock.sleep(up ? intervalMs : intervalMs / 4, signal);
    }
  }

  async close(): Promise<void> {
    this.#closed = true;
    for (const stop of this.#stopListening) stop();
    await this.#running;
    // Do not wait for this: a server that hangs never closes the connection.
    void this.#forget();
  }

  #start(): Promise<DatabaseView> {
    this.#running = this.#lookNow().finally(() => {
      this.#running = null;
    });
    return this.#running;
  }

  async #lookNow(): Promise<DatabaseView> {
    if (this.#closed) return this.#view;
    const seen = await this.#ask();
    const before = this.#view;
    this.#view = { ...seen, lookedAtMs: this.#options.clock.nowMs() };
    if (isSame(before, this.#view)) return this.#view;
    this.#options.log.info({ from: before.state, to: this.#view.state }, this.#view.sentence);
    for (const listener of this.#listeners) {
      try {
        listener(this.#view, before);
      } catch (error) {
        this.#options.log.error(errorFields(error), 'a listener of the database watch failed');
      }
    }
    return this.#view;
  }

  async #ask(): Promise<Omit<DatabaseView, 'lookedAtMs'>> {
    const deadlineMs = this.#options.clock.steadyMs() + LOOK_LIMIT_MS;
    const kept = this.#client;
    try {
      const row = await this.#query(deadlineMs);
      return viewOf(row);
    } catch (error) {
      logIfDefect(this.#options.log, error, "checking PostgreSQL's state failed");
      void this.#forget();
      // The open connection may have ended with the old PostgreSQL, while a new one already answers. So try again with a new
      // connection.
      if (kept !== null && !/timeout/i.test(messageOf(error))) return this.#ask();
      const isAwaited = this.#view.state === 'starting' && deadlineMs < this.#firstAnswerDueMs;
      return isAwaited && isTooSlow(error) ? { ...faultView(error), state: 'starting' } : faultView(error);
    }
  }

  async #query(deadlineMs: number): Promise<LookRow> {
    const client = (this.#client ??= await this.#connect(deadlineMs));
    const ask = async (text: string): Promise<LookRow> => {
      const result = await client.query<LookRow>({
        text,
        name: text === LOOK_SQL ? 'look' : 'plain_look',
        query_timeout: this.#remaining(deadlineMs),
      } as pg.QueryConfig);
      const [row] = result.rows;
      if (row === undefined) throw new Error('PostgreSQL answered a look with nothing');
      return row;
    };
    try {
      return await ask(LOOK_SQL);
    } catch (error) {
      // 42501: this login may not read the control file. 55000: PostgreSQL was promoted during the query, so ask again.
      if (error instanceof pg.DatabaseError && error.code === '42501') return ask(PLAIN_LOOK_SQL);
      if (error instanceof pg.DatabaseError && error.code === '55000') return ask(LOOK_SQL);
      throw error;
    }
  }

  async #connect(deadlineMs: number): Promise<pg.Client> {
    if (this.#options.connections.isSuspended()) throw new Error(BEING_STOPPED_SENTENCE);
    let refusal: Error | null = null;
    for (const target of this.#options.connections.clusterTargets()) {
      const client = new pg.Client({
        ...clientConfig(target, { applicationName: 'proxpanel-cluster', statementTimeoutMs: LOOK_LIMIT_MS }),
        connectionTimeoutMillis: this.#remaining(deadlineMs),
      });
      // While the connection is idle, only this event reports that PostgreSQL has gone. So look at once.
      client.on('error', () => {
        if (this.#client === client) void this.look();
      });
      try {
        await client.connect();
        return client;
      } catch (error) {
        if (!isLoginRefused(error)) throw error;
        refusal ??= error as Error;
      }
    }
    throw refusal ?? new Error('DATABASE_URL names no login');
  }

  /** Returns the time that is left, in ms, and at least 50: a time-out of 0 would mean "no limit". */
  #remaining(deadlineMs: number): number {
    return Math.max(50, Math.round(deadlineMs - this.#options.clock.steadyMs()));
  }

  async #forget(): Promise<void> {
    const client = this.#client;
    this.#client = null;
    if (client === null) return;
    await pTimeout(client.end(), { milliseconds: CLOSE_LIMIT_MS, fallback: () => undefined }).catch(
      (error: unknown) => {
        this.#options.log.info(errorFields(error), 'closing the database monitoring connection failed');
      },
    );
  }
}

const nothingKnown = {
  versionNum: null,
  versionText: null,
  systemIdentifier: null,
  timeline: null,
  dataDirectory: null,
  isSuperuser: null,
};

// Made once: `isSame` compares by identity.
const readOnly = say('PostgreSQL is in recovery: read-only.');
const writable = say('PostgreSQL takes writes.');

function viewOf({ in_recovery: inRecovery, ...facts }: LookRow): Omit<DatabaseView, 'lookedAtMs'> {
  if (inRecovery) return { ...facts, state: 'recovery', refused: false, ...readOnly };
  return { ...facts, state: 'writable', refused: false, ...writable };
}

function faultView(error: unknown): Omit<DatabaseView, 'lookedAtMs'> {
  const state = isStarting(error) ? 'starting' : 'down';
  const view = { ...nothingKnown, state, refused: isNotRunning(error), ...downSentence(error) } as const;
  return isOutOfRoom(error) ? { ...view, isOutOfRoom: true } : view;
}

function isSame(left: DatabaseView, right: DatabaseView): boolean {
  return (Object.keys(left) as (keyof DatabaseView)[]).every((key) => key === 'lookedAtMs' || left[key] === right[key]);
}
