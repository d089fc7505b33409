/**
 * Starts clients that write, and collects their acknowledgements. Each group of clients is a separate process, which can run
 * on any host.
 */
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
import { monotonicMs } from './monotonic.ts';
import type { WriterConfig, WriterLine } from './writer-program.ts';

export interface StartWritersOptions {
  workspace: Workspace;
  /** The host on which they run. Default: the test's own machine, which reaches all servers through the common bridge. */
  from?: Placement;
  config: WriterConfig;
  /** Path of psql. With it, one client writes through libpq, which chooses the server. */
  psql?: string | undefined;
}

/** A running group of clients that write. */
export class Writers {
  /** All acknowledgements. The acknowledgements of each client are in the order of their arrival. */
  readonly acks: Acknowledgement[] = [];
  /** Number of errors for each server and error type. Complete only after `stop`. */
  refusals: Readonly<Record<string, number>> = {};
  readonly #end: () => Promise<void>;

  constructor(end: () => Promise<void>) {
    this.#end = end;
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
    });
  }

  /** Stops the clients after their present statements. May be repeated. */
  async stop(): Promise<void> {
    await this.#end();
  }
}

/**
 * Starts clients that write. They end when `stop` is called, when this process ends, or when the workspace is disposed of.
 *
 * @throws TestbedError `PROCESS_DIED` from `stop` when the clients' process had failed.
 */
export function startWriters({ workspace, from = loopback, config, psql }: StartWritersOptions): Writers {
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
  const writers = new Writers(() => (ended ??= end()));
  lines.on('line', (line) => {
    const parsed = JSON.parse(line) as WriterLine;
    if ('ack' in parsed) writers.acks.push(parsed.ack);
    else writers.refusals = parsed.refusals;
  });
  return writers;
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
