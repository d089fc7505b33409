/**
 * Changes main, and kills a random process of a random server at a random moment during this change. Then starts all stopped
 * services again, as systemd or docker does. At the end, one main must take writes, all other nodes must stream from it, and
 * all nodes must have the same list of promotions. With `sync`, no acknowledged row may be missing.
 */
import { setTimeout as delay } from 'node:timers/promises';
import { askForSwitchover } from './change-main.ts';
import { bootHost, killHost, startServices } from './faults.ts';
import type { HaCluster, HaNode } from './ha-cluster.ts';
import { countTurns, findLostRows } from './evaluate.ts';
import type { Random } from './random.ts';
import { repairAsAdmin } from './repair.ts';

const CHANGES = ['switchover', 'failover'] as const;
const PROCESSES = ['postgres', 'redis', 'bff'] as const;

export interface KillRound {
  /** The actions of this round, for the error message. */
  description: string;
  lost: string[];
  /**
   * Clients got their acknowledgements from another server this many times more often than main changed. Above 0: two
   * servers took writes in turns, so both were main (see `countTurns`).
   */
  excessTurns: number;
  /** Servers whose list of promotions differs from main's. */
  otherHistories: string[];
}

/** Returns what is wrong with a round under `sync`, one sentence for each problem. */
export function faultsOf(round: KillRound): string[] {
  return [
    ...(round.lost.length > 0 ? [`${round.lost.length} acknowledged rows are missing`] : []),
    ...(round.excessTurns > 0 ? [`two servers acknowledged in turns (${round.excessTurns} too many)`] : []),
    ...round.otherHistories.map((name) => `${name} has another history of promotions`),
  ];
}

/** Runs one round and leaves the cluster healthy. If a step of the round fails, the error contains the round's `description`. */
export async function runKillRound(cluster: HaCluster, random: Random): Promise<KillRound> {
  const { main } = await repairAsAdmin(cluster);
  const before = await cluster.countPromotions(main);
  const change = random.pick(CHANGES);
  const victim = { node: random.pick(cluster.nodes), process: random.pick(PROCESSES), afterMs: random.below(2_500) };
  const downMs = 200 + random.below(1_800);
  const said = [`${change} of ${main.server.name}`, `${victim.process} of ${victim.node.server.name} killed`];
  const description = `${said.join(', ')} after ${Math.round(victim.afterMs)} ms, started after ${Math.round(downMs)} ms`;
  const clients = cluster.startClients();
  try {
    await clients.waitForAcks(150);
    await Promise.all([
      change === 'switchover' ? beginSwitchover(cluster, main, random) : loseHost(cluster, main, random),
      killLater(victim, { downMs, isDead: change === 'failover' && victim.node === main }),
    ]);
    const { main: next } = await repairAsAdmin(cluster);
    await clients.waitForAcks(150);
    await clients.stop();
    const changes = (await cluster.countPromotions(next)) - before;
    const kept = await cluster.idsOn(next);
    return {
      description,
      lost: findLostRows(clients.acks, kept).map(({ id }) => id),
      excessTurns: Math.max(0, countTurns(clients.acks) - changes),
      otherHistories: await findOtherHistories(cluster, next),
    };
  } catch (error) {
    throw new Error(`${description}: ${error instanceof Error ? error.message : String(error)}`, { cause: error });
  } finally {
    await clients.stop();
  }
}

/**
 * Starts a switchover and ignores errors, because the round may kill the panel that gets the call. The end of the round
 * shows the result.
 */
async function beginSwitchover(cluster: HaCluster, main: HaNode, random: Random): Promise<void> {
  const to = random.pick(cluster.others(main));
  try {
    await askForSwitchover(cluster, to, random.pick([main, to]));
  } catch (error) {
    process.stderr.write(`not begun: ${error instanceof Error ? error.message : String(error)}\n`);
  }
}

/**
 * Kills main's host and boots it again after 1 to 11 s. After a short time, no other server has taken over yet, so such
 * cases are tested too.
 */
async function loseHost(cluster: HaCluster, main: HaNode, random: Random): Promise<void> {
  const darkMs = 1_000 + random.below(10_000);
  await killHost(cluster, main);
  await delay(darkMs);
  await bootHost(cluster, main);
}

interface Victim {
  node: HaNode;
  process: (typeof PROCESSES)[number];
  afterMs: number;
}

async function killLater({ node, process, afterMs }: Victim, rest: { downMs: number; isDead: boolean }): Promise<void> {
  // Do not kill anything on a host that is already dead. `loseHost` will start it again.
  if (rest.isDead) return;
  await delay(afterMs);
  await node.server[process].kill();
  await delay(rest.downMs);
  await startServices(node);
}

async function findOtherHistories(cluster: HaCluster, main: HaNode): Promise<string[]> {
  const read = async ({ server }: HaNode): Promise<string> => {
    const rows = await server.postgres.query('SELECT * FROM cluster_promotions ORDER BY term, promotion_id');
    return JSON.stringify(rows);
  };
  const own = await read(main);
  const others = await Promise.all(
    cluster.others(main).map(async (node) => ((await read(node)) === own ? [] : [node.server.name])),
  );
  return others.flat();
}
