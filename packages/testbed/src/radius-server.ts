import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { builtBffPath } from './bff-process.ts';
import { plainEnvironment, type CommandResult } from './command.ts';
import type { Daemon } from './daemon.ts';
import { TestbedError } from './errors.ts';
import { reservePort } from './free-port.ts';
import { nodeCommand } from './node-snapshot.ts';
import type { TestServer } from './server.ts';
import { waitFor } from './wait-for.ts';

export interface RadiusAccount {
  username: string;
  password: string;
  /** Default `pap`. */
  method?: 'pap' | 'chap' | 'mschap';
}

/** One real FreeRADIUS beside a server. The server's own command `proxpanel-cluster radius` creates its configuration. */
export class RadiusServer {
  readonly server: TestServer;
  readonly port: number;
  readonly accountingPort: number;
  readonly directory: string;
  /** The accounting data of the routers waits here until it is in main's database. */
  readonly spoolDirectory: string;
  readonly logPath: string;
  #daemon: Daemon | undefined;
  /** The output of the last start begins at this position of the log file. */
  #logStart = 0;

  constructor(server: TestServer, ports: { authentication: number; accounting: number }) {
    this.server = server;
    this.port = ports.authentication;
    this.accountingPort = ports.accounting;
    this.directory = join(server.directory, 'raddb');
    this.spoolDirectory = join(server.directory, 'radius-spool');
    this.logPath = join(server.directory, 'radius.log');
  }

  /** Creates FreeRADIUS's configuration, as an admin does on the host. Returns the command's output. */
  async configure(): Promise<string> {
    const { exitCode, stdout, stderr } = await this.runCommand([]);
    if (exitCode !== 0) throw new TestbedError('COMMAND_FAILED', `proxpanel-cluster radius ended: ${stderr}`);
    return stdout;
  }

  /** Runs `proxpanel-cluster radius` with this server's directories and ports, and with further arguments. */
  runCommand(words: readonly string[], environment: Record<string, string | undefined> = {}): Promise<CommandResult> {
    const places = ['--directory', this.directory, '--spool', this.spoolDirectory];
    const ports = ['--port', String(this.port), '--accounting-port', String(this.accountingPort)];
    return this.runBare([...places, ...ports, ...words], environment);
  }

  /** Runs `proxpanel-cluster radius` with only these arguments. */
  runBare(words: readonly string[], environment: Record<string, string | undefined> = {}): Promise<CommandResult> {
    const merged = { ...plainEnvironment, ...this.server.bff.environment, ...environment };
    const given = Object.entries(merged).filter((pair): pair is [string, string] => pair[1] !== undefined);
    const program = [...nodeCommand, join(dirname(this.buildPath()), 'cli.js'), 'radius'];
    return this.server.run([...program, ...words], { environment: Object.fromEntries(given) });
  }

  /**
   * Starts FreeRADIUS and waits until it answers. Does nothing if FreeRADIUS already runs.
   *
   * @throws TestbedError `PROCESS_DIED` with the end of FreeRADIUS's log.
   */
  async start(): Promise<void> {
    if (this.isRunning()) return;
    this.#logStart = this.readLog().length;
    this.#daemon = await this.server.startProgram(this.command(), this.logPath);
    const isReady = () =>
      !this.isRunning() || this.readLog().slice(this.#logStart).includes('Ready to process requests');
    await waitFor(isReady, { describe: `FreeRADIUS of ${this.server.name} to be ready`, deadlineMs: 60_000 });
    if (this.isRunning()) return;
    const said = this.readLog().slice(-2_000);
    throw new TestbedError('PROCESS_DIED', `FreeRADIUS of ${this.server.name} ended; its log ends:\n${said}`);
  }

  /** The `main.js` of the build that writes the configuration. */
  protected buildPath(): string {
    return builtBffPath;
  }

  protected command(): readonly string[] {
    return ['freeradius', '-f', '-l', 'stdout', '-d', this.directory];
  }

  /**
   * Stops FreeRADIUS as its service does: with SIGTERM, and after the limit with SIGKILL. Does nothing if it is not running.
   *
   * @returns false if it had to be killed.
   */
  async stop(limitMs = 5_000): Promise<boolean> {
    const daemon = this.#daemon;
    if (daemon === undefined) return true;
    let wasKilled = false;
    const limit = setTimeout(() => (wasKilled = daemon.signal('SIGKILL')), limitMs);
    await daemon.end('SIGTERM').finally(() => clearTimeout(limit));
    return !wasKilled;
  }

  /** Sends SIGKILL and waits until FreeRADIUS has ended. */
  async kill(): Promise<void> {
    await this.#daemon?.end('SIGKILL');
  }

  async restart(): Promise<void> {
    await this.stop();
    await this.start();
  }

  isRunning(): boolean {
    return this.#daemon?.isRunning() ?? false;
  }

  readLog(): string {
    return existsSync(this.logPath) ? readFileSync(this.logPath, 'utf8') : '';
  }

  /** Runs `radtest` as a router on this machine with this secret. `output` contains the attributes of the reply. */
  async radtest(account: RadiusAccount, secret: string): Promise<{ accepted: boolean; output: string }> {
    const { username, password, method = 'pap' } = account;
    const where = `${this.server.address}:${this.port}`;
    // radtest puts the password into quotes. After that, the shell's `echo` replaces `\\` by `\` once, and radclient does so
    // twice. So each backslash must be written as 8 backslashes.
    const quoted = password.replaceAll('\\', '\\'.repeat(8)).replaceAll('"', '\\"');
    const command = ['radtest', '-t', method, username, quoted, where, '1', secret, '0', '127.0.0.1'];
    const result = await this.server.run(command);
    const output = `${result.stdout}\n${result.stderr}`;
    return { accepted: result.exitCode === 0 && output.includes('Received Access-Accept'), output };
  }

  /**
   * Sends accounting packets with `radclient`. Returns how many of them were answered. Sends a packet again every 3 s until
   * it is answered, up to `attempts` times.
   *
   * @param packets the attributes of each packet.
   */
  async account(packets: readonly string[], secretPath: string, attempts = 5): Promise<number> {
    const where = `${this.server.address}:${this.accountingPort}`;
    const command = ['radclient', '-p', '10', '-r', String(attempts), '-t', '3', '-s', '-S', secretPath, where, 'acct'];
    const { stdout } = await this.server.run(command, { input: `${packets.join('\n\n')}\n` });
    return Number(/Accepted\s*:\s*(\d+)/.exec(stdout)?.[1] ?? '0');
  }
}

/** Configures and starts a FreeRADIUS for this server, on free ports. It ends together with the workspace. */
export async function startRadius(server: TestServer, kind = RadiusServer): Promise<RadiusServer> {
  const reserve = async () => {
    const reservation = await reservePort();
    server.recordReservation(reservation);
    return reservation.value;
  };
  const radius = new kind(server, { authentication: await reserve(), accounting: await reserve() });
  await radius.configure();
  await radius.start();
  return radius;
}
