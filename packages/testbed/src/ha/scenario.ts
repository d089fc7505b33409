/** Defines the scenarios of the failover benchmark, and how one round of them runs. */
import { type HaCluster, type HaNode, mergeAcks, WRITER_ROLE } from './ha-cluster.ts';
import type { Acknowledgement } from './evaluate.ts';
import { makeCluster, type ClusterOptions } from './make-cluster.ts';
import type { Writers } from './writers.ts';

export interface Figures {
  median: number;
  min: number;
  max: number;
}

export interface Measure {
  what: string;
  unit: 's' | 'rows' | 'times' | 'rounds';
  /** The goal as text. */
  goal: string;
  isMet: (figures: Figures, baseline?: Figures) => boolean;
  /**
   * For comparison: another value from the same run, in the same unit. `recordedAs` is the name under which `record` gets
   * this value.
   */
  baseline?: { what: string; recordedAs: string };
}

export interface ScenarioRun {
  rounds: number;
  /** Size of each fresh cluster's database in MB. Default: the scenario's own. */
  databaseMb?: number;
  /** Prints a line of progress for the person who runs the program. */
  say: (line: string) => void;
  /** Records one sample of a measure or of a baseline. */
  record: (measure: string, value: number) => void;
  signal: AbortSignal;
}

export interface Scenario {
  /** Name for the option `--only`. */
  name: string;
  /** The measures. The key is the name that `record` gets. */
  measures: Readonly<Record<string, Measure>>;
  run: (run: ScenarioRun) => Promise<void>;
}

/** For measures without a goal: the value is only printed. */
export const printed = { goal: 'printed', isMet: () => true } as const;
export const none = { goal: '0', isMet: ({ max }: Figures) => max === 0 } as const;

/** Runs each round in a new cluster. Use this if a round leaves a cluster that only an admin could repair. */
export async function inFreshClusters(
  run: ScenarioRun,
  options: ClusterOptions,
  round: (cluster: HaCluster, number: number) => Promise<void>,
): Promise<void> {
  for (let number = 1; number <= run.rounds; number += 1) {
    run.signal.throwIfAborted();
    const { databaseMb } = run;
    await using cluster = await makeCluster(databaseMb === undefined ? options : { ...options, databaseMb });
    run.signal.throwIfAborted();
    await withLogs(cluster, () => round(cluster, number));
  }
}

/** Runs all rounds in the same cluster. Each round must leave it healthy. */
export async function inOneCluster(
  run: ScenarioRun,
  options: ClusterOptions,
  round: (cluster: HaCluster, number: number) => Promise<unknown>,
): Promise<void> {
  await using cluster = await makeCluster(options);
  for (let number = 1; number <= run.rounds; number += 1) {
    run.signal.throwIfAborted();
    await withLogs(cluster, () => round(cluster, number));
  }
}

/**
 * Runs `use`. If it fails, prints the error and the end of each log, because the files are removed afterwards. If a server's
 * disk cannot be read (its host is off), prints the reason instead of its log.
 */
export async function withLogs(cluster: HaCluster, use: () => Promise<unknown>): Promise<void> {
  try {
    await use();
  } catch (error) {
    process.stderr.write(`--- failed: ${String(error)}\n`);
    for (const { server } of cluster.nodes) {
      process.stderr.write(
        `--- the BFF of ${server.name} said last:\n${lastWords(() => server.bff.readLog(), '"req"')}\n`,
      );
      process.stderr.write(`--- its PostgreSQL:\n${lastWords(() => server.postgres.readLog(), WRITER_ROLE)}\n`);
    }
    throw error;
  }
}

/** Returns the last lines of a log, without the lines that contain `noise`. There are hundreds of such lines a second. */
function lastWords(readLog: () => string, noise: string): string {
  try {
    const lines = readLog()
      .split('\n')
      .filter((line) => !line.includes(noise));
    return lines.slice(-150).join('\n');
  } catch (error) {
    return `(no log: ${String(error)})`;
  }
}

export interface Observed {
  eventMs: number;
  acks: Acknowledgement[];
  /** The main after the event. `kept`: the ids of the rows that this main has. */
  main: HaNode;
  kept: ReadonlySet<string>;
}

export interface EventOptions {
  writers: readonly Writers[];
  /** Causes the event. Returns when it happened (`monotonicMs`). */
  event: () => Promise<number>;
  /** Waits until the result of the event is clear. The clients write until then. */
  aftermath: (eventMs: number) => Promise<void>;
}

/** Causes an event while clients write. Then reads from the final main which rows it has. */
export async function observeEvent(cluster: HaCluster, options: EventOptions): Promise<Observed> {
  const { writers } = options;
  let eventMs: number;
  try {
    // Wait for about one second of writes, so that the clients write steadily when the event happens.
    await Promise.all(writers.map((each) => each.waitForAcks(150)));
    eventMs = await options.event();
    await options.aftermath(eventMs);
  } finally {
    await Promise.all(writers.map((each) => each.stop()));
  }
  const main = await cluster.main();
  return { eventMs, acks: mergeAcks(...writers), main, kept: await cluster.idsOn(main) };
}

/** Returns main and secondary of a cluster with two nodes. */
export async function pairOf(cluster: HaCluster): Promise<[main: HaNode, secondary: HaNode]> {
  const main = await cluster.main();
  const [secondary] = cluster.others(main);
  if (secondary === undefined) throw new Error('there is no secondary');
  return [main, secondary];
}
