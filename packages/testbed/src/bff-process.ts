import { existsSync, readFileSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { plainEnvironment } from './command.ts';
import { startDaemon, type Daemon, type ExitStatus } from './daemon.ts';
import { isSystemError, TestbedError } from './errors.ts';
import { nodeCommand } from './node-snapshot.ts';
import { root } from './paths.ts';
import { loopback, type Placement } from './placement.ts';
import { waitFor } from './wait-for.ts';
import type { Workspace } from './workspace.ts';

/** The built BFF, the same program that runs on real servers (docs/architecture.md#modules). */
export const builtBffPath = join(root, 'apps/bff/dist/main.js');

/** All environment variables of the BFF (docs/settings.md#environment). The BFF inherits no variables from the test. */
export type BffEnvironment = Readonly<Record<string, string>>;

export interface StartBffOptions {
  /** Name in messages. Default `bff`. */
  name?: string;
  workspace: Workspace;
  /** Working directory of the BFF, which also contains its log. */
  directory: string;
  environment: BffEnvironment;
  /** The URL at which the test reaches the BFF, for example `http://127.0.0.1:8080`. */
  url: string;
  placement?: Placement;
  /** Default: the built BFF of this repository. */
  mainPath?: string;
}

/** A real BFF process. It uses the same Node.js as the test. */
export class BffProcess {
  readonly name: string;
  readonly url: string;
  readonly logPath: string;
  readonly #options: StartBffOptions;
  #environment: BffEnvironment;
  #daemon: Daemon | undefined;
  /** Where the lines of the last start begin in the log. null: another build ran, whose defects cannot be fixed here. */
  #ownLogFrom: number | null = null;
  #earlierDefects: readonly string[] = [];

  constructor(options: StartBffOptions) {
    this.name = options.name ?? 'bff';
    this.url = options.url;
    this.logPath = join(options.directory, 'bff.log');
    this.#options = options;
    this.#environment = options.environment;
    options.workspace.watchDefects(() => this.#defects());
  }

  get environment(): BffEnvironment {
    return this.#environment;
  }

  get pid(): number | undefined {
    return this.#daemon?.identity.pid;
  }

  /** Starts the process. Use `waitUntilReady` to wait until it answers requests. Does nothing if it already runs. */
  async start(): Promise<void> {
    if (this.isRunning()) return;
    const mainPath = this.#options.mainPath ?? builtBffPath;
    if (!existsSync(mainPath))
      throw new TestbedError('MISSING_PROGRAM', `${mainPath} is not built: pnpm turbo run build`);
    this.#earlierDefects = this.#defects();
    const isOwnBuild = mainPath === builtBffPath || realpathSync(mainPath) === builtBffPath;
    this.#ownLogFrom = isOwnBuild ? this.readLog().length : null;
    const placement = this.#options.placement ?? loopback;
    this.#daemon = await startDaemon(placement.wrap([...nodeCommand, mainPath]), {
      name: `BFF "${this.name}"`,
      workspace: this.#options.workspace,
      cwd: this.#options.directory,
      environment: { ...plainEnvironment, ...this.#environment },
      logPath: this.logPath,
    });
  }

  /**
   * Waits until GET /health answers 200.
   *
   * @throws TestbedError `PROCESS_DIED` with the end of the log, if the process ends before it answers; `DEADLINE` if it
   *   does not answer in time.
   */
  async waitUntilReady(deadlineMs = 60_000): Promise<void> {
    const describe = `BFF "${this.name}" to answer on ${this.url}/health`;
    const isReady = async () => {
      if (!this.isRunning()) return 'it ended';
      const reply = await fetch(`${this.url}/health`, { signal: AbortSignal.timeout(5_000) });
      await reply.body?.cancel();
      return reply.status === 200;
    };
    await waitFor(isReady, { describe, deadlineMs, intervalMs: 25 });
    if (this.isRunning()) return;
    throw new TestbedError('PROCESS_DIED', `BFF "${this.name}" ended; its log ends:\n${this.readLog().slice(-3_000)}`);
  }

  /**
   * Sends SIGTERM and waits until the process has ended. First resumes the process if it is paused, because a paused process
   * does not react to SIGTERM.
   */
  async stop(deadlineMs = 30_000): Promise<void> {
    this.#daemon?.signal('SIGCONT');
    await this.#daemon?.end('SIGTERM', deadlineMs);
  }

  /**
   * Sends SIGKILL and waits until the BFF has ended. Programs that the BFF started, such as a guard, continue to run. This
   * is the same on a real server.
   */
  async kill(): Promise<void> {
    await this.#daemon?.end('SIGKILL');
  }

  /** Pauses the process (SIGSTOP). A paused process keeps its connections but answers nothing, like a process that hangs. */
  pause(): Promise<void> {
    return this.#running().pause();
  }

  /** Lets a paused process continue (SIGCONT). */
  resume(): void {
    this.#running().signal('SIGCONT');
  }

  /** Restarts the BFF with changed environment variables (undefined removes one), and waits until it answers requests. */
  async restart(changes: Record<string, string | undefined> = {}): Promise<void> {
    await this.stop();
    const merged = Object.entries({ ...this.#environment, ...changes });
    this.#environment = Object.fromEntries(merged.filter((pair): pair is [string, string] => pair[1] !== undefined));
    await this.start();
    await this.waitUntilReady();
  }

  isRunning(): boolean {
    return this.#daemon?.isRunning() ?? false;
  }

  /** Waits until the process ends by itself, and returns its exit status. Use it for a start that must fail. */
  async exitStatus(deadlineMs = 30_000): Promise<ExitStatus> {
    const daemon = this.#daemon;
    if (!daemon) throw new TestbedError('MISUSE', `BFF "${this.name}" was never started`);
    await waitFor(() => !daemon.isRunning(), { describe: `BFF "${this.name}" to end`, deadlineMs });
    return daemon.exited;
  }

  readLog(): string {
    try {
      return readFileSync(this.logPath, 'utf8');
    } catch (error) {
      // EIO: the test has cut the power of the log's disk.
      if (isSystemError(error, 'ENOENT', 'EIO')) return '';
      throw error;
    }
  }

  /** Returns the first defect of each start. Does not parse the lines, because a kill or a full disk may have cut one. */
  #defects(): readonly string[] {
    const lines = this.#ownLogFrom === null ? [] : this.readLog().slice(this.#ownLogFrom).split('\n');
    const line = lines.find((each) => each.includes('"defect":true'));
    if (line === undefined) return this.#earlierDefects;
    return [...this.#earlierDefects, `BFF "${this.name}" has logged a defect: ${line.replaceAll('\\n', '\n')}`];
  }

  #running(): Daemon {
    if (this.#daemon?.isRunning()) return this.#daemon;
    throw new TestbedError('PROCESS_DIED', `BFF "${this.name}" does not run`);
  }
}

/** Starts a BFF and waits until it answers requests. The BFF ends together with the workspace. */
export async function startBff(options: StartBffOptions): Promise<BffProcess> {
  const bff = new BffProcess(options);
  await bff.start();
  await bff.waitUntilReady();
  return bff;
}
