/** Starts the write generator, in this process or on any host, and collects its attempts. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';
import { plainEnvironment } from '../command.ts';
import { TestbedError } from '../errors.ts';
import { nodeCommand } from '../node-snapshot.ts';
import { loopback, type Placement } from '../placement.ts';
import { waitFor } from '../wait-for.ts';
import type { Workspace } from '../workspace.ts';
import type { Acknowledgement } from './evaluate.ts';
import { ACKNOWLEDGED, generateWrites, type Attempt, type WritePlan } from './generate-writes.ts';
import { monotonicMs } from './monotonic.ts';
import type { WriterConfig } from './writer-program.ts';

export interface SpawnWritersOptions {
  workspace: Workspace;
  /** The host on which they run. Default: the test's own machine, which reaches all servers through the common bridge. */
  from?: Placement;
  config: WriterConfig;
  /** Path of psql. With it, one client writes through libpq, which chooses the server. */
  psql?: string | undefined;
}

/** A running group of clients that write. */
export class Writers {
  /** Every attempt that has ended, in that order. */
  readonly attempts: Attempt[] = [];
  /** The attempts that were acknowledged. */
  readonly acks: Acknowledgement[] = [];
  readonly #end: () => Promise<void>;

  /** `start` gets the function that takes an attempt, and returns the one that ends the clients. */
  constructor(start: (report: (attempt: Attempt) => void) => () => Promise<void>) {
    this.#end = start((attempt) => {
      this.attempts.push(attempt);
      if (attempt.outcome === ACKNOWLEDGED) this.acks.push(attempt);
    });
  }

  /** The ids of the acknowledged rows. */
  get ids(): string[] {
    return this.acks.map(({ id }) => id);
  }

  /** How often each outcome came. */
  get outcomes(): Record<string, number> {
    const counts: Record<string, number> = {};
    for (const { outcome } of this.attempts) counts[outcome] = (counts[outcome] ?? 0) + 1;
    return counts;
  }

  /** Waits for the first acknowledgement after `afterMs`. If `server` is set, only acknowledgements of that server count. */
  async waitForAck(afterMs: number, options: { server?: string; deadlineMs?: number } = {}): Promise<Acknowledgement> {
    const { server, deadlineMs = 60_000 } = options;
    const isWanted = (ack: Acknowledgement) => ack.heardMs > afterMs && (server === undefined || ack.server === server);
    return waitFor(() => this.acks.findLast(isWanted) && this.acks.find(isWanted), {
      describe: `an acknowledgement of ${server ?? 'any server'}`,
      deadlineMs,
      intervalMs: 20,
    });
  }

  /** Waits for `count` more acknowledgements. */
  async waitForAcks(count: number, deadlineMs = 60_000): Promise<void> {
    const before = this.acks.length;
    await waitFor(() => this.acks.length - before, {
      describe: `${count} acknowledgements`,
      deadlineMs,
      intervalMs: 20,
      until: (seen) => seen >= count,
      summarise: (seen) => ({ seen, outcomes: this.outcomes }),
    });
  }

  /** Stops the clients after their present statements. May be repeated. */
  async stop(): Promise<void> {
    await this.#end();
  }
}

/** Starts clients in this process. They end when `stop` is called. */
export function startWriters(plan: WritePlan): Writers {
  return new Writers((report) => {
    const end = new AbortController();
    const running = generateWrites(plan, report, end.signal);
    return () => {
      end.abort();
      return running;
    };
  });
}

/**
 * Starts clients in a process of their own. They end when `stop` is called, when this process ends, or when the workspace is disposed of.
 *
 * @throws TestbedError `PROCESS_DIED` from `stop` when the clients' process had failed.
 */
export function spawnWriters({ workspace, from = loopback, config, psql }: SpawnWritersOptions): Writers {
  workspace.assertOpen();
  const program = join(import.meta.dirname, psql === undefined ? 'writer-program.ts' : 'libpq-writer-program.ts');
  const [file = '', ...args] = from.wrap([...nodeCommand, program, JSON.stringify(config), psql ?? '']);
  const child = spawn(file, args, { env: { ...plainEnvironment }, detached: true, stdio: 'pipe' });
  workspace.recordProcess(child.pid);
  const exited = once(child, 'exit');
  const said = text(child.stderr);
  const lines = createInterface({ input: child.stdout });
  const read = once(lines, 'close');
  let ended: Promise<void> | undefined;
  const end = async () => {
    child.stdin.end();
    const [code] = (await exited) as [number | null];
    await read;
    if (code !== 0) throw new TestbedError('PROCESS_DIED', `the writers ended with ${code}: ${await said}`);
  };
  return new Writers((report) => {
    lines.on('line', (line) => report(JSON.parse(line) as Attempt));
    return () => (ended ??= end());
  });
}

/**
 * Runs `use` while the clients write. Then stops the clients, even if `use` fails. Returns the time at which `use` began
 * (`monotonicMs`).
 */
export async function whileWriting(writers: readonly Writers[], use: () => Promise<void>): Promise<number> {
  try {
    // Wait for about one second of writes, so that the clients write steadily when `use` begins.
    await Promise.all(writers.map((each) => each.waitForAcks(100)));
    const beganMs = monotonicMs();
    await use();
    return beganMs;
  } finally {
    await Promise.all(writers.map((each) => each.stop()));
  }
}
