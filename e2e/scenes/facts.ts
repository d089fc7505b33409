/** Facts about a cluster. PostgreSQL, Redis, etcd and the kernel tell them, never the panel. */
import { readFile } from 'node:fs/promises';
import { isDeepStrictEqual } from 'node:util';
import { places, type Place, type SceneCluster } from './cluster.ts';

type Value = string | number | boolean | null;

export interface Fact {
  /** What is read, in words. The gallery prints it with its value. */
  readonly what: string;
  readonly is: Value;
  readonly read: (cluster: SceneCluster) => unknown;
}

/** Waits until all facts hold at the same time. */
export async function waitForFacts(cluster: SceneCluster, facts: readonly Fact[]): Promise<void> {
  const read = async () =>
    Promise.all(facts.map(async ({ what, is, read: ask }) => ({ what, is, found: await ask(cluster) })));
  await cluster.waitFor(read, {
    describe: 'the facts of the scene',
    deadlineMs: 90_000,
    intervalMs: 100,
    until: (found) => found.every(({ is, found: value }) => isDeepStrictEqual(value, is)),
  });
}

/** A fact that this server's PostgreSQL tells. `sql` returns one value, or no row for null. */
function told(place: Place, what: string, is: Value, sql: string, otherPlace?: Place): Fact {
  return {
    what: `${places[place]}: ${what}`,
    is,
    read: async (cluster) => {
      const params = otherPlace === undefined ? [] : [cluster.server(otherPlace).address];
      const [row] = await cluster.server(place).postgres.query<{ value: Value }>(sql, params);
      return row?.value ?? null;
    },
  };
}

export function inRecovery(place: Place, is: boolean): Fact {
  return told(place, 'pg_is_in_recovery()', is, 'SELECT pg_is_in_recovery() AS value');
}

/** What main's PostgreSQL says of this standby's connection. null: it has none. */
export function standby(main: Place, other: Place, is: 'streaming' | 'catchup' | null): Fact {
  const sql = `SELECT state AS value FROM pg_stat_replication WHERE application_name ~ '^node_' AND client_addr = $1::inet`;
  return told(main, `pg_stat_replication.state of ${places[other]}`, is, sql, other);
}

export function subscriberCount(place: Place, is: number): Fact {
  return told(place, 'rows in subscribers', is, 'SELECT count(*)::int AS value FROM subscribers');
}

export function slotCount(place: Place, is: number): Fact {
  return told(place, 'replication slots', is, 'SELECT count(*)::int AS value FROM pg_replication_slots');
}

export function waitsForRestart(place: Place, is: boolean): Fact {
  const sql = 'SELECT bool_or(pending_restart) AS value FROM pg_settings';
  return told(place, 'settings wait for a restart', is, sql);
}

/** A base backup of this server is being sent. */
export function sendsBackup(place: Place, is: boolean): Fact {
  const sql = `SELECT count(*) > 0 AS value FROM pg_stat_progress_basebackup WHERE phase = 'streaming database files'`;
  return told(place, 'sends a base backup', is, sql);
}

export function replayPaused(place: Place, is: boolean): Fact {
  return told(place, 'pg_is_wal_replay_paused()', is, 'SELECT pg_is_wal_replay_paused() AS value');
}

/** A setting of the cluster, as PostgreSQL replicates it. */
export function setting(place: Place, name: string, is: Value): Fact {
  return told(place, `cluster_config, ${name}`, is, `SELECT settings->'${name}' AS value FROM cluster_config`);
}

/** Whether commits wait for this standby. */
export function synchronous(main: Place, other: Place, is: boolean): Fact {
  const sql = `SELECT sync_state IN ('sync', 'quorum') AS value FROM pg_stat_replication WHERE client_addr = $1::inet`;
  return told(main, `commits wait for ${places[other]}`, is, sql, other);
}

export function commitsHang(place: Place, is: boolean): Fact {
  const sql = `SELECT count(*) > 0 AS value FROM pg_stat_activity WHERE wait_event = 'SyncRep'`;
  return told(place, 'a commit waits for a standby', is, sql);
}

/** `panel`: the process of the panel, as the kernel lists it. */
export function runs(place: Place, program: 'postgres' | 'redis' | 'panel', is: boolean): Fact {
  const name = { postgres: 'PostgreSQL', redis: 'Redis', panel: 'the panel' }[program];
  return {
    what: `${places[place]}: ${name} runs`,
    is,
    read: (cluster) => cluster.server(place)[program === 'panel' ? 'bff' : program].isRunning(),
  };
}

/** The version with which this panel was started. */
export function panelVersion(place: Place, is: string): Fact {
  return {
    what: `${places[place]}: PANEL_VERSION of the panel's process`,
    is,
    read: async (cluster) => {
      const environment = await readFile(`/proc/${String(cluster.server(place).bff.pid)}/environ`, 'utf8');
      return /(?:^|\0)PANEL_VERSION=([^\0]*)/.exec(environment)?.[1] ?? null;
    },
  };
}

/** PostgreSQL runs, and refuses connections because it still recovers from a crash (SQLSTATE 57P03). */
export function startsUp(place: Place, is: boolean): Fact {
  return {
    what: `${places[place]}: PostgreSQL answers "cannot connect now"`,
    is,
    read: async (cluster) => {
      try {
        await cluster.server(place).postgres.query('SELECT 1');
        return false;
      } catch (error) {
        return error instanceof Error && 'code' in error && error.code === '57P03';
      }
    },
  };
}

/** Whether Redis has the key that names the cluster's data. */
export function redisHasData(place: Place, is: boolean): Fact {
  return {
    what: `${places[place]}: Redis has the cluster's data`,
    is,
    read: async (cluster) => (await cluster.server(place).redis.command('EXISTS', 'cluster:dataset')) === 1,
  };
}

/** Who holds main's lease in etcd. null: nobody. */
export function leaseOf(is: Place | null): Fact {
  const base64 = (text: string) => Buffer.from(text).toString('base64');
  return {
    what: "etcd: main's lease belongs to",
    is: is === null ? null : places[is],
    read: async (cluster) => {
      const range = { key: base64('/proxpanel/'), range_end: base64('/proxpanel0') };
      const reply = await cluster.arbiter.callAsRoot('/v3/kv/range', range);
      const pairs = (reply['kvs'] ?? []) as { key: string; value: string }[];
      const main = pairs.find(({ key }) => Buffer.from(key, 'base64').toString().endsWith('/main'));
      if (main === undefined) return null;
      return cluster.nameOf((JSON.parse(Buffer.from(main.value, 'base64').toString()) as { node_id: number }).node_id);
    },
  };
}

export function arbiterRuns(is: boolean): Fact {
  return { what: 'etcd runs', is, read: ({ arbiter }) => arbiter.isRunning() };
}
