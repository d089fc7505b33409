import { once } from 'node:events';
import { spawn, type ChildProcessByStdio } from 'node:child_process';
import type { Readable, Writable } from 'node:stream';
import { chmod, mkdtemp } from 'node:fs/promises';
import { existsSync, mkdirSync, realpathSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { extname, join } from 'node:path';
import { Socket } from 'node:net';
import { text } from 'node:stream/consumers';
import { TestbedError } from './errors.ts';
import { readProcess } from './processes.ts';
import type { ReaperLine } from './reaper.ts';
import type { Reservation } from './free-port.ts';
import { nodeCommand } from './node-snapshot.ts';

type Reaper = ChildProcessByStdio<Writable, Readable, null>;

/**
 * A temporary directory and all processes that use it. A separate process, the reaper, removes everything. It does this when
 * `dispose` is called, or when this process ends for any reason.
 */
export class Workspace {
  readonly directory: string;
  readonly #reaper: Reaper;
  readonly #said: Promise<string>;
  readonly #ended: Promise<unknown>;
  readonly #reservations: Reservation<unknown>[] = [];
  readonly #defectReaders: (() => readonly string[])[] = [];
  #disposed: Promise<void> | undefined;

  constructor(directory: string, reaper: Reaper) {
    this.directory = directory;
    this.#reaper = reaper;
    this.#said = text(reaper.stdout);
    this.#ended = once(reaper, 'exit');
    this.#write({ type: 'directory', path: directory });
  }

  /**
   * Records a process. At the end, the reaper kills this process and all its descendants. Call this directly after the
   * process was started.
   */
  recordProcess(pid: number | undefined): void {
    const info = pid === undefined ? undefined : readProcess(pid);
    // If the process has already ended, there is nothing to record.
    if (info) this.#write({ type: 'process', process: { pid: info.pid, startTicks: info.startTicks } });
  }

  /**
   * Records a network namespace. At the end, the reaper removes it and kills the processes in it. Call this *before* you
   * create the namespace.
   */
  recordNamespace(name: string): void {
    this.#write({ type: 'namespace', name });
  }

  /**
   * Records a network link of the root namespace. At the end, the reaper removes it. Call this *before* you create the link.
   */
  recordLink(name: string): void {
    this.#write({ type: 'link', name });
  }

  /**
   * Records a Debian PostgreSQL cluster. At the end, the reaper removes it. It also removes the old data directories that
   * scripts have renamed. Call this *before* you create the cluster.
   */
  recordDebianCluster(name: string): void {
    this.#write({ type: 'debian-cluster', name });
  }

  /**
   * Records a reserved port, subnet or name. First the reaper removes everything that used it, and then `dispose` releases
   * it.
   */
  recordReservation(reservation: Reservation<unknown>): void {
    this.#reservations.push(reservation);
  }

  /** Makes `dispose` fail if `read` returns a defect then. */
  watchDefects(read: () => readonly string[]): void {
    this.#defectReaders.push(read);
  }

  /**
   * Creates a directory in this workspace, if it does not exist, and returns its path. `path` is relative.
   *
   * @throws TestbedError `MISUSE` after `dispose`. Otherwise a server that starts slowly could create the removed directory
   *   again.
   */
  makeDirectory(path: string): string {
    this.assertOpen();
    let directory = this.directory;
    for (const part of path.split('/')) {
      directory = join(directory, part);
      // Create one level at a time, but never the workspace's own directory. If that directory is missing, the workspace was
      // removed, and nothing may create it again.
      if (!existsSync(directory)) mkdirSync(directory);
    }
    return directory;
  }

  /** @throws TestbedError `MISUSE` after `dispose`. Nobody would end a process that starts after that. */
  assertOpen(): void {
    if (this.#disposed) throw new TestbedError('MISUSE', `${this.directory} has been disposed of`);
  }

  /** Keeps the directory with logs and data at the end. The processes still end as usual. */
  keepDirectory(): void {
    this.#write({ type: 'keep-directory' });
  }

  /**
   * Stops all processes and removes everything. Resolves when this is done. May be called again.
   *
   * @throws TestbedError `NOT_CLEAN` with a list of everything that could not be removed; `DEFECT`, after the
   *   removal, if a panel has logged one.
   */
  dispose(): Promise<void> {
    return (this.#disposed ??= this.#dispose());
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.dispose();
  }

  async #dispose(): Promise<void> {
    try {
      // First, because the reaper removes the logs.
      const defects = this.#defectReaders.flatMap((read) => read());
      if (defects.length > 0) throw new TestbedError('DEFECT', defects.join('\n'));
    } finally {
      await this.#remove();
    }
  }

  async #remove(): Promise<void> {
    this.#reaper.ref();
    if (this.#reaper.stdout instanceof Socket) this.#reaper.stdout.ref();
    this.#reaper.stdin.end();
    const said = await this.#said;
    await this.#ended;
    for (const reservation of this.#reservations) await reservation.release();
    const problems = said === '' ? ['the reaper died without a word'] : (JSON.parse(said) as string[]);
    if (problems.length > 0) throw new TestbedError('NOT_CLEAN', `${this.directory}: ${problems.join('; ')}`);
  }

  #write(line: ReaperLine): void {
    this.assertOpen();
    this.#reaper.stdin.write(`${JSON.stringify(line)}\n`);
  }
}

export interface WorkspaceOptions {
  /** True: keep the directory at the end, to read the logs. Default: true if `PROXPANEL_TESTBED_KEEP` is set. */
  keep?: boolean;
}

/** Creates a temporary directory that other users can read, and starts its reaper. */
export async function openWorkspace(options: WorkspaceOptions = {}): Promise<Workspace> {
  // Use the real path without symbolic links, because the reaper finds processes by their paths.
  const directory = await mkdtemp(join(realpathSync(tmpdir()), 'proxpanel-testbed-'));
  await chmod(directory, 0o755);
  // In the demo's bundle, both files end with .js.
  const program = join(import.meta.dirname, `reaper${extname(import.meta.filename)}`);
  const [node, ...flags] = nodeCommand;
  const reaper = spawn(node, [...flags, program], {
    cwd: '/',
    detached: true,
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  const workspace = new Workspace(directory, reaper);
  // The reaper must not keep this process running. Only `dispose` waits for it.
  reaper.unref();
  for (const pipe of [reaper.stdin, reaper.stdout]) if (pipe instanceof Socket) pipe.unref();
  if (options.keep ?? process.env['PROXPANEL_TESTBED_KEEP'] !== undefined) workspace.keepDirectory();
  return workspace;
}
