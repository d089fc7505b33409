import { randomBytes } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { plainEnvironment } from './command.ts';
import { startDaemon, type Daemon } from './daemon.ts';
import { TestbedError } from './errors.ts';
import { EtcdClient } from './etcd-server-client.ts';
import { enableEtcdAuthentication, makeEtcdCertificates, type EtcdAccount, type EtcdTls } from './etcd-server-setup.ts';
import { reservePort } from './free-port.ts';
import type { Host } from './hosts.ts';
import { loopback, type Placement } from './placement.ts';
import { waitFor } from './wait-for.ts';
import { openWorkspace, type Workspace } from './workspace.ts';

export interface StartEtcdOptions {
  /** Name of the server in messages, and of its directory in the workspace. Default `etcd`. */
  name?: string;
  /** The directory for etcd's files. Default: a new workspace, which `dispose` of this server removes. */
  workspace?: Workspace;
  /**
   * Only in hosts mode: the virtual host on which etcd runs, with port 2379. Default: etcd runs on 127.0.0.1 with free
   * ports.
   */
  host?: Host;
  /** True: clients must sign in to etcd. The testbed creates one account for the servers. */
  authentication?: boolean;
  /** True: etcd accepts only https. The testbed creates a new certificate authority for it. */
  tls?: boolean;
  /** Each step doubles the time of a login. Default: etcd's own, 10. */
  bcryptCost?: number;
}

interface EtcdSetup {
  name: string;
  directory: string;
  clientPort: number;
  peerPort: number;
  host: Host | undefined;
  /** All members of the etcd cluster, as `name=peer URL`, separated by commas. */
  initialCluster: string;
  account: EtcdAccount | undefined;
  tls: EtcdTls | undefined;
  bcryptCost: number | undefined;
}

/** One real etcd. It runs alone, or as a member of a cluster from `startEtcdCluster`. */
export class EtcdServer {
  readonly name: string;
  /** The address at which servers reach this etcd. */
  readonly address: string;
  readonly port: number;
  /** The virtual host. Only in hosts mode. */
  readonly host: Host | undefined;
  /** The URL for the servers' ARBITER_URL. */
  readonly url: string;
  readonly username: string | null;
  readonly password: string | null;
  readonly caPath: string | null;
  readonly logPath: string;
  /** Client for the test. It still reaches etcd when the test cuts the network between the servers. */
  readonly client: EtcdClient;
  readonly #setup: EtcdSetup;
  readonly #placement: Placement;
  readonly #workspace: Workspace;
  readonly #ownsWorkspace: boolean;
  #daemon: Daemon | undefined;

  constructor(setup: EtcdSetup, workspace: Workspace, ownsWorkspace: boolean) {
    this.#setup = setup;
    this.#placement = setup.host ?? loopback;
    this.#workspace = workspace;
    this.#ownsWorkspace = ownsWorkspace;
    this.name = setup.name;
    this.address = this.#placement.address;
    this.port = setup.clientPort;
    this.host = setup.host;
    this.url = this.#urlOn(this.address);
    this.username = setup.account?.username ?? null;
    this.password = setup.account?.password ?? null;
    this.caPath = setup.tls?.caPath ?? null;
    this.logPath = join(setup.directory, 'etcd.log');
    this.client = new EtcdClient(this.#urlOn(setup.host?.managementAddress ?? this.address), setup.tls?.caPath);
  }

  /** Environment variables for a server that should use this etcd (docs/settings.md#environment). */
  get environment(): Record<string, string> {
    return {
      ARBITER_URL: this.url,
      ...(this.username === null ? {} : { ARBITER_USERNAME: this.username }),
      ...(this.password === null ? {} : { ARBITER_PASSWORD: this.password }),
      ...(this.caPath === null ? {} : { ARBITER_CA_PATH: this.caPath }),
    };
  }

  /**
   * Starts etcd and waits until it can commit. Does nothing if etcd already runs.
   *
   * @throws TestbedError `PROCESS_DIED` with the end of etcd's log.
   */
  async start(): Promise<void> {
    if (this.isRunning()) return;
    this.#daemon = await startDaemon(this.#placement.wrap(['etcd', ...this.#arguments()]), {
      name: `etcd "${this.name}"`,
      workspace: this.#workspace,
      cwd: this.#setup.directory,
      // On ARM, etcd 3.4 of Debian starts only with this variable. On other processors etcd does not start with this
      // variable.
      environment: { ...plainEnvironment, ...(process.arch === 'arm64' ? { ETCD_UNSUPPORTED_ARCH: 'arm64' } : {}) },
      logPath: this.logPath,
    });
    await this.#waitUntilReady();
  }

  /** Stops etcd as an admin does (SIGTERM). Does nothing if etcd is not running. */
  async stop(): Promise<void> {
    this.#daemon?.signal('SIGCONT');
    await this.#daemon?.end('SIGTERM');
  }

  /** Sends SIGKILL and waits until etcd has ended. */
  async kill(): Promise<void> {
    await this.#daemon?.end('SIGKILL');
  }

  async restart(): Promise<void> {
    await this.stop();
    await this.start();
  }

  /** Pauses etcd (SIGSTOP). A paused etcd keeps its connections but answers nothing. */
  pause(): Promise<void> {
    return this.#running().pause();
  }

  /** Lets a paused etcd continue (SIGCONT). */
  resume(): void {
    this.#running().signal('SIGCONT');
  }

  /**
   * Deletes all data of this etcd, as if it had a new disk. Then starts etcd with the same configuration and the same
   * account, if any.
   */
  async forget(): Promise<void> {
    await this.kill();
    await rm(join(this.#setup.directory, 'data'), { recursive: true });
    await this.start();
    await this.setUpAccount();
  }

  /** Creates the account for the servers, if the option `authentication` is set. Call this once, on an empty etcd. */
  async setUpAccount(): Promise<void> {
    if (this.#setup.account) await enableEtcdAuthentication(this.client, this.#setup.account);
  }

  /** Calls etcd's JSON API as its admin. Needs the option `authentication`. */
  async callAsRoot(path: string, body: object): Promise<Record<string, unknown>> {
    const login = { name: 'root', password: this.#setup.account?.rootPassword };
    const { token } = await this.client.call('/v3/auth/authenticate', login);
    return this.client.call(path, body, String(token));
  }

  isRunning(): boolean {
    return this.#daemon?.isRunning() ?? false;
  }

  readLog(): string {
    return existsSync(this.logPath) ? readFileSync(this.logPath, 'utf8') : '';
  }

  /**
   * Stops etcd. If etcd has its own workspace, also removes its files. Files in a shared workspace stay until somebody
   * disposes of that workspace.
   */
  async dispose(): Promise<void> {
    await this.client.close();
    if (this.#ownsWorkspace) await this.#workspace.dispose();
    else await this.kill();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.dispose();
  }

  #urlOn(address: string): string {
    return `${this.#setup.tls ? 'https' : 'http'}://${address}:${this.#setup.clientPort}`;
  }

  #arguments(): string[] {
    const { name, directory, peerPort, tls, initialCluster, bcryptCost } = this.#setup;
    const peerUrl = `http://127.0.0.1:${peerPort}`;
    const options: Record<string, string> = {
      name,
      logger: 'zap',
      'data-dir': join(directory, 'data'),
      'listen-client-urls': this.#urlOn(this.host ? '0.0.0.0' : this.address),
      'advertise-client-urls': this.url,
      'listen-peer-urls': peerUrl,
      'initial-advertise-peer-urls': peerUrl,
      'initial-cluster': initialCluster,
      ...(tls ? { 'cert-file': tls.certPath, 'key-file': tls.keyPath } : {}),
      ...(bcryptCost === undefined ? {} : { 'bcrypt-cost': String(bcryptCost) }),
    };
    return Object.entries(options).map(([option, value]) => `--${option}=${value}`);
  }

  #running(): Daemon {
    if (this.#daemon?.isRunning()) return this.#daemon;
    throw new TestbedError('PROCESS_DIED', `etcd "${this.name}" does not run`);
  }

  async #waitUntilReady(): Promise<void> {
    await waitFor(async () => (this.isRunning() ? this.client.isHealthy() : 'it ended'), {
      describe: `etcd "${this.name}" to be healthy`,
      deadlineMs: 60_000,
    });
    if (this.isRunning()) return;
    throw new TestbedError('PROCESS_DIED', `etcd "${this.name}" ended; its log ends:\n${this.readLog().slice(-2_000)}`);
  }
}

/** Creates and starts a new etcd. Takes about 2 s, mostly for etcd's first election. */
export async function startEtcd(options: StartEtcdOptions = {}): Promise<EtcdServer> {
  const workspace = options.workspace ?? (await openWorkspace());
  try {
    const name = options.name ?? 'etcd';
    const [clientPort, peerPort] = options.host ? [2379, 2380] : await reservePorts(workspace);
    const initialCluster = `${name}=http://127.0.0.1:${peerPort}`;
    const setup = await makeSetup(workspace, { ...options, name }, { clientPort, peerPort, initialCluster });
    const etcd = new EtcdServer(setup, workspace, options.workspace === undefined);
    await etcd.start();
    await etcd.setUpAccount();
    return etcd;
  } catch (error) {
    if (!options.workspace) await workspace.dispose();
    throw error;
  }
}

/** Starts an etcd cluster with `size` members on 127.0.0.1. If half of the members stop, the cluster has no quorum. */
export async function startEtcdCluster(workspace: Workspace, size: number): Promise<EtcdServer[]> {
  const names = Array.from({ length: size }, (_, index) => `etcd-${index + 1}`);
  const ports = await Promise.all(names.map(() => reservePorts(workspace)));
  const initialCluster = names.map((name, index) => `${name}=http://127.0.0.1:${ports[index]?.[1]}`).join(',');
  const members = await Promise.all(
    ports.map(async ([clientPort, peerPort], index) => {
      const name = names[index] ?? '';
      return new EtcdServer(
        await makeSetup(workspace, { name }, { clientPort, peerPort, initialCluster }),
        workspace,
        false,
      );
    }),
  );
  // Start all members at the same time. A member is ready only when more than half of all members run.
  await Promise.all(members.map((member) => member.start()));
  return members;
}

async function makeSetup(
  workspace: Workspace,
  options: StartEtcdOptions & { name: string },
  network: Pick<EtcdSetup, 'clientPort' | 'peerPort' | 'initialCluster'>,
): Promise<EtcdSetup> {
  const { name, host } = options;
  const directory = workspace.makeDirectory(`${name}/etcd`);
  const addresses = host ? [host.address, host.managementAddress, '127.0.0.1'] : ['127.0.0.1'];
  const password = (): string => randomBytes(12).toString('hex');
  return {
    ...network,
    name,
    directory,
    host,
    account: options.authentication ? { username: 'panel', password: password(), rootPassword: password() } : undefined,
    tls: options.tls ? await makeEtcdCertificates(directory, addresses) : undefined,
    bcryptCost: options.bcryptCost,
  };
}

async function reservePorts(workspace: Workspace): Promise<[client: number, peer: number]> {
  const reserve = async () => {
    const reservation = await reservePort();
    workspace.recordReservation(reservation);
    return reservation.value;
  };
  return [await reserve(), await reserve()];
}
