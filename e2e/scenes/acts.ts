/** What happens to servers in the scenes: an admin's click, or a real fault. */
import { readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import type { Checklist } from '@proxpanel/contracts/cluster/checklist';
import type { FiguresReply } from '@proxpanel/contracts/health/metrics';
import type { ClusterSettings } from '@proxpanel/contracts/cluster/settings';
import { runChecked } from '@proxpanel/testbed/command';
import { isSystemError } from '@proxpanel/testbed/errors';
import { pauseProcess } from '@proxpanel/testbed/pause-process';
import { findPostmaster } from '@proxpanel/testbed/postmaster';
import { commandLineOf, withDescendants } from '@proxpanel/testbed/processes';
import { places, type Place, type SceneCluster } from './cluster.ts';

export const SHORT_TIMERS = { late_after_ms: 3_000, offline_after_ms: 6_000 };
/** With these limits, a silent server counts as late only after 20 minutes. */
export const LONG_TIMERS = { late_after_ms: 1_200_000, offline_after_ms: 2_400_000 };

/** Sends a request to a server's API, as its page does. Throws if the server refuses. */
export function ask<Body>(
  cluster: SceneCluster,
  place: Place,
  method: 'post' | 'patch' | 'delete',
  path: string,
  body?: object,
): Promise<Body> {
  const panel = cluster.panel(place);
  return panel.expectOk(panel[method]<Body>(`/api/cluster/${path}`, body));
}

export function setSettings(cluster: SceneCluster, place: Place, settings: Partial<ClusterSettings>): Promise<unknown> {
  return ask(cluster, place, 'patch', 'settings', settings);
}

export function hold(cluster: SceneCluster, place: Place): Promise<unknown> {
  const until = new Date(Date.now() + 2 * 3_600_000).toISOString();
  return ask(cluster, place, 'post', 'hold', { until, reason: 'Work on the link' });
}

/**
 * Promotes a secondary whose main does not answer, as soon as its page offers that. Returns when the operation runs. The page
 * may ask for another name once it knows that main is silent, so this tries again if the panel refuses the name.
 */
export async function promoteInEmergency(cluster: SceneCluster, place: Place): Promise<void> {
  const begin = async (): Promise<boolean> => {
    const { promote } = await cluster.status(place);
    if (!promote.allowed || promote.mode !== 'emergency') return false;
    const confirm = promote.confirm_name === null ? {} : { confirm: promote.confirm_name };
    const body = { mode: 'emergency', reason: 'No power in the data centre', ...confirm };
    await ask(cluster, place, 'post', 'promote', body);
    return true;
  };
  await cluster.waitFor(begin, { describe: `${places[place]} to accept an emergency promotion` });
}

/** Asks main for a planned change, as soon as its page offers that. Returns when the operation runs. */
export async function switchTo(cluster: SceneCluster, main: Place): Promise<void> {
  await waitUntilSwitchable(cluster, main);
  await ask(cluster, main, 'post', 'promote', { mode: 'switchover', reason: 'New memory' });
}

export function waitUntilSwitchable(cluster: SceneCluster, main: Place): Promise<unknown> {
  const read = async () => {
    const { promote, operation } = await cluster.status(main);
    return { allowed: promote.allowed, mode: promote.mode, reasons: promote.reasons, operation: operation?.state };
  };
  return cluster.waitFor(read, {
    describe: `${places[main]} to offer a planned change`,
    until: ({ allowed, mode, operation }) => allowed && mode === 'switchover' && operation !== 'running',
  });
}

/** Leaves out all lines of the checklist after a failover, until the page does not show the list any more. */
export async function leaveListOut(cluster: SceneCluster, place: Place): Promise<void> {
  const panel = cluster.panel(place);
  const leaveOut = async () => {
    const { verdict } = await cluster.status(place);
    const found = [verdict, ...verdict.also].find(({ code }) => code === 'took_over');
    if (found === undefined) return true;
    const path = `/api/cluster/checklists/${String(found.params['promotion_id'])}`;
    const { lines } = await panel.expectOk(panel.get<Checklist>(path));
    const keys = lines.filter(({ state }) => state === 'open').map(({ key }) => key);
    if (keys.length > 0) await panel.expectOk(panel.patch(path, { keys, state: 'waived', reason: 'Done by phone' }));
    return false;
  };
  await cluster.waitFor(leaveOut, { describe: 'the checklist to be closed', intervalMs: 250 });
}

/** Dumps main's database, and reports that as an admin's own backup script does. */
export async function backUp(cluster: SceneCluster, main: Place): Promise<void> {
  const server = cluster.server(main);
  const dump = join(server.directory, 'backup.dump');
  await runChecked(['pg_dump', '--format=custom', `--file=${dump}`, server.postgres.url()]);
  const { size } = await stat(dump);
  await ask(cluster, main, 'post', 'backup-done', { tool: 'pg_dump', server: places[main], size_bytes: size });
}

/**
 * A quiet day of a pair: a rehearsal, and some writes until the page has its 48 heartbeats. The charts show an hour, so
 * GALLERY_WRITE_MINUTES lets the writes go on for longer.
 */
export async function workAsUsual(cluster: SceneCluster, main: Place): Promise<void> {
  const untilMs = Date.now() + Number(process.env['GALLERY_WRITE_MINUTES'] ?? 0) * 60_000;
  while (Date.now() < untilMs) {
    await writeWal(cluster, main, 1 + Math.sin(Date.now() / 200_000) / 2 + Math.random() / 4);
    await pause(5_000, undefined, { signal: cluster.signal });
  }
  await ask(cluster, main, 'post', 'rehearse', {});
  const write = async (): Promise<number> => {
    await writeWal(cluster, main, 0.1 + Math.random() / 4);
    const panel = cluster.panel(main);
    const { heartbeats } = await panel.expectOk(panel.get<FiguresReply>('/api/cluster/figures'));
    return heartbeats[0]?.beats.length ?? 0;
  };
  await cluster.waitFor(write, {
    describe: '48 heartbeats',
    deadlineMs: 120_000,
    intervalMs: 1_000,
    until: (beats) => beats >= 48,
  });
}

/** Writes so many MB of WAL, and no rows. */
export function writeWal(cluster: SceneCluster, place: Place, megabytes: number): Promise<unknown> {
  const sql = `SELECT count(pg_logical_emit_message(false, 'gallery', repeat('x', 100000))) FROM generate_series(1, $1)`;
  return cluster.server(place).postgres.query(sql, [Math.ceil(megabytes * 10)], { timeoutMs: 120_000 });
}

export function addSubscriber(cluster: SceneCluster, place: Place, username: string): Promise<unknown> {
  return cluster.server(place).postgres.query('INSERT INTO subscribers (username) VALUES ($1)', [username]);
}

const TITLES = {
  walreceiver: /^postgres: walreceiver/,
  walsender: /^postgres: walsender/,
  // A sender that is paused before it streams never appears in pg_stat_replication.
  'streaming walsender': /^postgres: walsender .* streaming /,
  startup: /^postgres: startup/,
};

/** Pauses a process of this server's PostgreSQL (SIGSTOP): it hangs, and keeps its connections. */
export async function hang(cluster: SceneCluster, place: Place, backend: keyof typeof TITLES): Promise<void> {
  const { postgres } = cluster.server(place);
  const pid = await cluster.waitFor(
    () => {
      const postmaster = findPostmaster(postgres.dataDirectory);
      const family = postmaster === undefined ? [] : withDescendants(postmaster);
      return family.find((each) => TITLES[backend].test(commandLineOf(each.pid) ?? ''))?.pid;
    },
    { describe: `the ${backend} of ${places[place]}`, intervalMs: 1 },
  );
  await pauseProcess(pid);
  cluster.hung.push(pid);
}

/** Lets all processes go on that `hang` has paused. */
export function release(cluster: SceneCluster): void {
  for (const pid of cluster.hung.splice(0)) {
    try {
      process.kill(pid, 'SIGCONT');
    } catch (error) {
      // PostgreSQL may have ended the process in the meantime.
      if (!isSystemError(error, 'ESRCH')) throw error;
    }
  }
}

/** Waits until a server's node.json contains this text. Use it for a moment that is too short for the API. */
export function waitForNodeFile(cluster: SceneCluster, place: Place, text: RegExp): Promise<unknown> {
  const path = join(cluster.server(place).stateDirectory, 'node.json');
  return cluster.waitFor(() => readFile(path, 'utf8'), {
    describe: `node.json of ${places[place]} to have ${String(text)}`,
    intervalMs: 1,
    until: (content) => text.test(content),
  });
}
