import { randomBytes } from 'node:crypto';
import { TestbedError } from './errors.ts';
import { startEtcd, type EtcdServer, type StartEtcdOptions } from './etcd-server.ts';
import { reservePort } from './free-port.ts';
import { openHostNetwork, type Host, type HostNetwork } from './hosts.ts';
import { makeServer, type MakeServerOptions, type ServerPorts, type TestServer } from './server.ts';
import { openWorkspace, type Workspace } from './workspace.ts';

export interface TestbedOptions {
  /**
   * - `ports`: each server has its own loopback address (127.0.2.1, 127.0.2.2 …) and its own ports.
   * - `hosts` (needs root): each server runs on its own virtual host, with its own address and the standard ports 5432, 6379
   *   and 80.
   */
  mode?: 'ports' | 'hosts';
  /**
   * `long`: a silent server is late, offline or lost only after the product's default times, so a busy machine changes no
   * status. Use it unless the test loses a server. Default `short`: 3 s and 6 s. `product`: heartbeats, probes and automatic
   * failover have the product's defaults too.
   */
  timers?: 'short' | 'long' | 'product';
  /** True: keep the directory with logs and data at the end. Default: see `WorkspaceOptions`. */
  keep?: boolean;
}

const LONG_TIMERS = { LATE_AFTER_MS: undefined, OFFLINE_AFTER_MS: undefined, FAILOVER_AFTER_MS: undefined };
const TIMERS = {
  short: {},
  long: LONG_TIMERS,
  product: { ...LONG_TIMERS, HEARTBEAT_INTERVAL_MS: undefined, PROBE_INTERVAL_MS: undefined, AUTO_FAILOVER: undefined },
};

export type AddServerOptions = Pick<
  MakeServerOptions,
  | 'address'
  | 'environment'
  | 'profile'
  | 'postgresVersion'
  | 'postgresSettings'
  | 'postgresFsync'
  | 'hbaLines'
  | 'redisSnapshots'
  | 'start'
  | 'bffMainPath'
> & {
  adminPassword?: string;
  /** Only in ports mode: use this port if it is free. */
  preferredBffPort?: number;
};

/** A server or an arbiter. In hosts mode each of them has its own virtual host. */
export type Machine = Pick<TestServer, 'name' | 'address' | 'host'>;

/**
 * A group of test servers. Tests can start and kill them, and cut the network between them. `dispose` removes everything.
 */
export class Testbed {
  readonly workspace: Workspace;
  /** In the order in which they were added. */
  readonly servers: TestServer[] = [];
  readonly arbiters: EtcdServer[] = [];
  readonly #network: HostNetwork | undefined;
  /**
   * All servers need the same password. After a join, a secondary's database is a copy of main's, with the same accounts.
   */
  readonly #superuserPassword = randomBytes(12).toString('hex');
  readonly #adminPassword = `admin-${randomBytes(6).toString('hex')}`;
  readonly #timers: AddServerOptions['environment'];
  #added = 0;

  constructor(workspace: Workspace, network: HostNetwork | undefined, timers?: TestbedOptions['timers']) {
    this.#timers = TIMERS[timers ?? 'short'];
    this.workspace = workspace;
    this.#network = network;
  }

  /** Creates and starts a server. Several calls may run at the same time. */
  async addServer(name: string, options: AddServerOptions = {}): Promise<TestServer> {
    const address = `127.0.2.${(this.#added += 1)}`;
    const host = await this.#network?.addHost(name);
    const ports = host ? { bff: 80, postgres: 5432, redis: 6379 } : await this.#reservePorts(options.preferredBffPort);
    const server = await makeServer({
      address,
      ...options,
      environment: { ...this.#timers, ...options.environment },
      name,
      workspace: this.workspace,
      ports,
      superuserPassword: this.#superuserPassword,
      adminPassword: options.adminPassword ?? this.#adminPassword,
      ...(host ? { host } : {}),
    });
    this.servers.push(server);
    return server;
  }

  /**
   * Creates and starts an etcd. In hosts mode it gets its own virtual host. A server uses this etcd if it was added with
   * `environment: arbiter.environment`.
   */
  async addArbiter(
    name = 'arbiter',
    options: Pick<StartEtcdOptions, 'authentication' | 'tls'> = {},
  ): Promise<EtcdServer> {
    const host = await this.#network?.addHost(name);
    const arbiter = await startEtcd({ ...options, name, workspace: this.workspace, ...(host ? { host } : {}) });
    this.arbiters.push(arbiter);
    return arbiter;
  }

  /** Only in hosts mode: for hosts without a server, and for further links. */
  get network(): HostNetwork {
    if (this.#network === undefined) throw new TestbedError('MISUSE', 'only hosts mode has a network');
    return this.#network;
  }

  /** Returns the server with this name. */
  server(name: string): TestServer {
    const found = this.servers.find((each) => each.name === name);
    if (!found) throw new TestbedError('MISUSE', `there is no server "${name}"`);
    return found;
  }

  /** Only in hosts mode: cuts the network between two machines. All other machines still reach both of them. */
  async cutLink(one: Machine, other: Machine): Promise<void> {
    await this.#setLinkCut(one, other, true);
  }

  async healLink(one: Machine, other: Machine): Promise<void> {
    await this.#setLinkCut(one, other, false);
  }

  /**
   * Only in hosts mode: blocks one port of the server for all other machines. Open connections to this port are blocked too.
   */
  async cutPort(server: TestServer, port: keyof ServerPorts | number): Promise<void> {
    await hostOf(server).setPortCut(typeof port === 'number' ? port : server.ports[port], true);
  }

  async healPort(server: TestServer, port: keyof ServerPorts | number): Promise<void> {
    await hostOf(server).setPortCut(typeof port === 'number' ? port : server.ports[port], false);
  }

  /** Only in hosts mode: `to` gets no packets over 1 400 bytes from this port of another machine. */
  async cutLargePackets(to: Machine, sourcePort: number): Promise<void> {
    await hostOf(to).setLargePacketsCut(sourcePort, true);
  }

  async healLargePackets(to: Machine, sourcePort: number): Promise<void> {
    await hostOf(to).setLargePacketsCut(sourcePort, false);
  }

  /** Only in hosts mode: cuts the machine's network. The test can still use `managementUrl` and Unix sockets. */
  async cutHost(machine: Machine): Promise<void> {
    await hostOf(machine).setCableCut(true);
  }

  async healHost(machine: Machine): Promise<void> {
    await hostOf(machine).setCableCut(false);
  }

  /** Stops all processes and removes everything. Resolves when this is done. May be called again. */
  async dispose(): Promise<void> {
    await Promise.all(this.arbiters.map((arbiter) => arbiter.client.close()));
    await this.workspace.dispose();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.dispose();
  }

  async #setLinkCut(one: Machine, other: Machine, cut: boolean): Promise<void> {
    await hostOf(one).setPeerCut(other.address, cut);
    await hostOf(other).setPeerCut(one.address, cut);
  }

  async #reservePorts(preferredBffPort: number | undefined): Promise<ServerPorts> {
    const reserve = async (preferred?: number) => {
      const reservation = await reservePort(preferred);
      this.workspace.recordReservation(reservation);
      return reservation.value;
    };
    return { bff: await reserve(preferredBffPort), postgres: await reserve(), redis: await reserve() };
  }
}

/**
 * Creates a testbed without servers. Use it as `await using testbed = await createTestbed(…)`.
 *
 * @throws TestbedError `NEEDS_ROOT` for hosts mode.
 */
export async function createTestbed(options: TestbedOptions = {}): Promise<Testbed> {
  const workspace = await openWorkspace(options.keep === undefined ? {} : { keep: options.keep });
  try {
    return new Testbed(
      workspace,
      options.mode === 'hosts' ? await openHostNetwork(workspace) : undefined,
      options.timers,
    );
  } catch (error) {
    await workspace.dispose();
    throw error;
  }
}

/**
 * Runs `use` with a new testbed, and then removes the testbed. If `use` fails, first prints the end of each BFF's log to
 * standard error, because the log files are removed too.
 */
export async function withTestbed<Result>(
  options: TestbedOptions,
  use: (testbed: Testbed) => Promise<Result>,
): Promise<Result> {
  await using testbed = await createTestbed(options);
  try {
    return await use(testbed);
  } catch (error) {
    for (const { name, bff } of testbed.servers) {
      process.stderr.write(`--- the BFF of ${name} said last:\n${bff.readLog().slice(-3_000)}\n`);
    }
    throw error;
  }
}

function hostOf(machine: Machine): Host {
  if (machine.host) return machine.host;
  throw new TestbedError(
    'NEEDS_HOSTS_MODE',
    `${machine.name} shares the loopback with the others: cuts need mode "hosts"`,
  );
}
