/**
 * Main loses its network or its host under writes, and another server takes over. When the old main is back, it must follow the new
 * one without an admin. Each row that only the old main had must be in the list that both servers keep
 * (docs/failover.md#automatic-rejoin).
 */
import { setTimeout as delay } from 'node:timers/promises';
import { waitFor } from '../../wait-for.ts';
import { bootHost, cutCable, killHost } from '../faults.ts';
import { WRITER_TABLE, type HaCluster, type HaNode } from '../ha-cluster.ts';
import { findLostRows } from '../evaluate.ts';
import type { ClusterOptions } from '../make-cluster.ts';
import { monotonicMs } from '../monotonic.ts';
import { inOneCluster, none, observeEvent, pairOf, printed, type Scenario, type ScenarioRun } from '../scenario.ts';
import { streamingNodes, waitUntilSteady } from '../wait-until-steady.ts';

const AWAY_MS = 20_000;

interface Away {
  readonly begin: (cluster: HaCluster, main: HaNode) => Promise<number>;
  readonly end: (cluster: HaCluster, main: HaNode) => Promise<void>;
  /** Clients on the old main's own host go on while its link is cut. */
  readonly hasClientsInside: boolean;
}

interface Lists {
  readonly lists: readonly { readonly id: string; readonly gaps: readonly { readonly sentence: string }[] }[];
}
interface Rows {
  readonly rows: readonly { readonly old: Readonly<Record<string, string | null>> | null }[];
  readonly next: number | null;
}

/** Reads the rows of the clients in a server's database, also while its network is cut. */
async function idsInside({ server: { postgres } }: HaNode): Promise<string[]> {
  const address = ['-h', postgres.socketDirectory, '-p', String(postgres.port), '-U', 'postgres', '-d', 'proxpanel'];
  const text = await postgres.runProgram('psql', ['-XAtq', ...address, '-c', `SELECT id FROM ${WRITER_TABLE}`]);
  return text.split('\n').filter((id) => id !== '');
}

async function listsOf({ panel }: HaNode): Promise<Lists['lists']> {
  return (await panel.expectOk(panel.get<Lists>('/api/cluster/lost-rows'))).lists;
}

/** Returns the ids of the clients' rows that are in a list. */
async function idsInList({ panel }: HaNode, listId: string): Promise<Set<string>> {
  const ids = new Set<string>();
  for (let after: number | null = 0; after !== null;) {
    const query = `table=${WRITER_TABLE}&limit=100&after=${after}`;
    const page: Rows = await panel.expectOk(panel.get<Rows>(`/api/cluster/lost-rows/${listId}/rows?${query}`));
    for (const { old } of page.rows) ids.add(old?.['id'] ?? '');
    after = page.next;
  }
  return ids;
}

async function loseAndReturn(cluster: HaCluster, run: ScenarioRun, away: Away): Promise<void> {
  const [old, other] = await pairOf(cluster);
  const before = new Set((await listsOf(other)).map(({ id }) => id));
  const writers = [cluster.startClients({ clients: 1 })];
  if (away.hasClientsInside) writers.push(cluster.startClients({ on: old, clients: 1 }));
  const held = new Set<string>();
  const times = { backMs: 0, streamsMs: 0 };
  const { acks, kept } = await observeEvent(cluster, {
    writers,
    event: () => away.begin(cluster, old),
    aftermath: async (atMs) => {
      await writers[0]?.waitForAck(atMs, { server: other.server.name });
      await delay(Math.max(0, atMs + AWAY_MS - monotonicMs()), undefined, { signal: run.signal });
      // After a kill, PostgreSQL comes up read-only. It hears nobody yet, so it has exactly its own rows.
      if (!old.server.postgres.isRunning()) await old.server.postgres.start();
      for (const id of await idsInside(old)) held.add(id);
      times.backMs = monotonicMs();
      await away.end(cluster, old);
      await waitFor(() => isBack(cluster, old, other), {
        describe: 'the old main to follow the new one',
        deadlineMs: 180_000,
        intervalMs: 50,
      });
      times.streamsMs = monotonicMs();
    },
  });
  const list = (await listsOf(other)).find(({ id }) => !before.has(id));
  const listed = list === undefined ? new Set<string>() : await idsInList(other, list.id);
  const onlyOnOld = [...held].filter((id) => !kept.has(id));
  const lost = findLostRows(acks, kept).map(({ id }) => id);
  const missing = new Set([...onlyOnOld, ...lost].filter((id) => !listed.has(id)));
  const followsMs = times.streamsMs - times.backMs;
  const copyMs = list === undefined ? 0 : await copyMsOf(cluster, old);
  run.say(
    `${old.server.name} follows after ${Math.round(followsMs)} ms (copy ${copyMs} ms); only there: ${onlyOnOld.length} rows, ` +
      `${lost.length} of them acknowledged, ${listed.size} in the list; ${list?.gaps.map(({ sentence }) => sentence).join(' ') ?? 'no list'}`,
  );
  run.record('follows', followsMs / 1_000);
  // Without rows of its own, it needs no repair.
  if (list !== undefined) run.record('repaired', (followsMs - copyMs) / 1_000);
  run.record('missing', missing.size);
  run.record('lost', lost.length);
  await other.panel.expectOk(other.panel.post('/api/cluster/failover/acknowledge', {}));
  await waitUntilSteady(cluster);
}

/** Returns how long the last repair of this server has copied its own data. 0: it was cloned, and the clone counts. */
async function copyMsOf(cluster: HaCluster, node: HaNode): Promise<number> {
  const phases = (await cluster.status(node)).join?.phases ?? [];
  const endOf = (name: string): number => Date.parse(phases.find(({ phase }) => phase === name)?.at ?? '');
  return phases.some(({ phase }) => phase === 'copy') ? endOf('copy') - endOf('move_aside') : 0;
}

/** Returns whether the old main has main's data again, and gets its WAL. */
async function isBack(cluster: HaCluster, old: HaNode, main: HaNode): Promise<boolean> {
  if (!(await streamingNodes(main)).has(old.nodeId)) return false;
  // Its panel may not have started yet.
  const status = await cluster.status(old).catch(() => null);
  return status?.divergence === null && status.server.effective_role === 'secondary';
}

function autoRejoin(name: string, title: string, options: ClusterOptions, away: Away): Scenario {
  const isSync = options.durability === 'sync';
  return {
    name,
    measures: {
      follows: { what: `${title}: the old main follows the new one`, unit: 's', ...printed },
      repaired: {
        what: `${title}: the same if it repairs itself, without the copy of its data`,
        unit: 's',
        goal: 'median 3 s',
        isMet: ({ median }) => median <= 3,
      },
      missing: { what: `${title}: rows that only the old main had, and that are in no list`, unit: 'rows', ...none },
      lost: { what: `${title}: acknowledged rows that main lacks`, unit: 'rows', ...(isSync ? none : printed) },
    },
    run: (run) => inOneCluster(run, { control: true, ...options }, (cluster) => loseAndReturn(cluster, run, away)),
  };
}

const cable: Away = {
  begin: cutCable,
  end: (cluster, { server }) => cluster.testbed.healHost(server),
  hasClientsInside: true,
};
const host: Away = { begin: killHost, end: bootHost, hasClientsInside: false };
const sync: ClusterOptions = { durability: 'sync' };
/** With `async`, the clients believe that the rows are saved. So it rejoins only with `always`. */
const async: ClusterOptions = { environment: { AUTO_REJOIN: 'always' } };

export const linkCutSync = autoRejoin('comes-back-sync', "main's link cut for 20 s, sync", sync, cable);
export const linkCutAsync = autoRejoin('comes-back', "main's link cut for 20 s, async", async, cable);
export const hostKilledSync = autoRejoin('comes-back-killed-sync', "main's host off for 20 s, sync", sync, host);
export const hostKilledAsync = autoRejoin('comes-back-killed', "main's host off for 20 s, async", async, host);
