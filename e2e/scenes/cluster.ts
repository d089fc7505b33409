/** The servers of a group of scenes, each on its own virtual host, with a browser that is signed in on each of them. */
import { randomBytes } from 'node:crypto';
import { makePerishableDisk } from '@proxpanel/testbed/ha/perishable-disk';
import { startEtcd, type EtcdServer } from '@proxpanel/testbed/etcd-server';
import { HostNetwork } from '@proxpanel/testbed/hosts';
import { configureMain, joinSecondary } from '@proxpanel/testbed/join-servers';
import type { PanelClient } from '@proxpanel/testbed/panel-client';
import { RadiusServer } from '@proxpanel/testbed/radius-server';
import type { TestServer } from '@proxpanel/testbed/server';
import { Testbed } from '@proxpanel/testbed/testbed';
import { waitFor, type WaitForOptions } from '@proxpanel/testbed/wait-for';
import { openWorkspace } from '@proxpanel/testbed/workspace';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import type { Browser, BrowserContext } from 'playwright';
import { showOwnLoad } from './own-load.ts';
import { signInAsAdmin } from '../sign-in.ts';

/** The release that the manual describes. Without it, the panel would show the number of its last commit. */
export const SHOWN_VERSION = '2.2.0';

/** The manual's network: the first server gets 203.0.113.10. The gallery has its own network namespace, so it is always free. */
const SUBNET = '203.0.113';

/** The display names of the servers. */
export const places = { beirut: 'Beirut DC1', tripoli: 'Tripoli DC2', sidon: 'Sidon DC3' } as const;
export type Place = keyof typeof places;

export interface ClusterOptions {
  /** The first server is main. The others join it, in this order. */
  readonly servers: readonly Place[];
  /** False: no server joins, and none is main. Default true. */
  readonly joined?: boolean;
  /** An etcd keeps main's lease: on a host of its own, or on that of the first server. Default: there is none. */
  readonly arbiter?: 'alone' | 'beside_main';
  readonly environment?: Readonly<Record<string, string>>;
  readonly postgresSettings?: Readonly<Record<string, boolean>>;
  /** The first server gets a disk of its own with this size. Default: it shares the disk of this machine. */
  readonly diskMb?: number;
}

/**
 * The servers notice a silence within seconds. But they wait two minutes before they take over, so that the page can be
 * photographed before that.
 */
const environment = {
  PANEL_VERSION: SHOWN_VERSION,
  AUTO_FAILOVER: 'true',
  FAILOVER_AFTER_MS: '120000',
  // A PostgreSQL that a scene stops must not make main hand over at once.
  DB_DOWN_AFTER_MS: '120000',
};

const subscribers = 240;

interface Member {
  readonly server: TestServer;
  readonly panel: PanelClient;
  /** Runs only after a scene has configured and started it. */
  readonly radius: RadiusServer;
  /** A browser session that is signed in as admin. It was opened while all was well, so it also works without a database. */
  readonly browser: BrowserContext;
}

export class SceneCluster {
  readonly testbed: Testbed;
  /** Processes that a scene has paused. */
  readonly hung: number[] = [];
  /** Ends all waits when the gallery is stopped. */
  readonly signal: AbortSignal;
  /** What must be closed together with the servers. */
  readonly resources = new AsyncDisposableStack();
  readonly #members: ReadonlyMap<Place, Member>;
  readonly #arbiter: EtcdServer | null;
  #endLoad = (): void => undefined;
  readonly #started: Promise<Error | null>[] = [];

  constructor(
    testbed: Testbed,
    members: ReadonlyMap<Place, Member>,
    { arbiter, signal }: { arbiter: EtcdServer | null; signal: AbortSignal },
  ) {
    this.testbed = testbed;
    this.signal = signal;
    this.#members = members;
    this.#arbiter = arbiter;
  }

  get arbiter(): EtcdServer {
    if (this.#arbiter === null) throw new Error('this group has no arbiter');
    return this.#arbiter;
  }

  server(place: Place): TestServer {
    return this.#member(place).server;
  }

  panel(place: Place): PanelClient {
    return this.#member(place).panel;
  }

  radius(place: Place): RadiusServer {
    return this.#member(place).radius;
  }

  browser(place: Place): BrowserContext {
    return this.#member(place).browser;
  }

  /** Returns the display name of a member. The servers get their node ids in the order in which they join. */
  nameOf(nodeId: number): string | null {
    const place = [...this.#members.keys()][nodeId - 1];
    return place === undefined ? null : places[place];
  }

  cutLink(one: Place, other: Place): Promise<void> {
    return this.testbed.cutLink(this.server(one), this.server(other));
  }

  healLink(one: Place, other: Place): Promise<void> {
    return this.testbed.healLink(this.server(one), this.server(other));
  }

  /** Remembers a task that continues while the page is photographed. `waitForStarted` waits for its end. */
  goOnWith(started: Promise<unknown>): void {
    this.#started.push(
      started.then(
        () => null,
        (error: unknown) => (error instanceof Error ? error : new Error(String(error))),
      ),
    );
  }

  /** Waits for the end of all tasks that were given to `goOnWith`. Throws if one of them failed. */
  async waitForStarted(): Promise<void> {
    const [failure] = (await Promise.all(this.#started.splice(0))).filter((error) => error !== null);
    if (failure !== undefined) throw failure;
  }

  /** Like the testbed's `waitFor`. All waits of the scenes use this one, so that a person can stop the gallery. */
  waitFor<Value>(
    probe: () => Value | Promise<Value>,
    options: Omit<WaitForOptions<Value>, 'signal'>,
  ): ReturnType<typeof waitFor<Value>> {
    return waitFor(probe, { ...options, signal: this.signal });
  }

  async status(place: Place): Promise<ClusterStatus> {
    const panel = this.panel(place);
    return panel.expectOk(panel.get<ClusterStatus>('/api/cluster/status', { timeoutMs: 10_000 }));
  }

  /** Waits until each server's page shows one main that takes writes, and that all others receive its WAL. */
  async waitUntilWell(): Promise<void> {
    const findFaults = async () => {
      const found = [...this.#members.keys()].map(async (place) => faultsIn(await this.status(place)));
      return (await Promise.all(found)).flat();
    };
    await this.waitFor(findFaults, {
      describe: 'the servers to work together again',
      deadlineMs: 90_000,
      intervalMs: 250,
      until: ({ length }) => length === 0,
    });
  }

  /** Returns when no server's page shows the load of the whole machine any more. */
  async showOwnLoad(): Promise<void> {
    const servers = [...this.#members.values()].map(({ server }) => server);
    this.#endLoad = showOwnLoad(servers, this.testbed.workspace.makeDirectory('load'));
    const loads = async () => {
      const found = await Promise.all([...this.#members.keys()].map((place) => this.status(place)));
      return found.flatMap(({ resources, nodes }) => [resources.cpu_percent, ...nodes.map((node) => node.cpu_percent)]);
    };
    try {
      await this.waitFor(loads, {
        describe: 'the servers to measure their own load',
        until: (percents) => percents.every((percent) => percent !== null && percent < 90),
      });
    } catch (error) {
      this.#endLoad();
      throw error;
    }
  }

  async dispose(): Promise<void> {
    this.#endLoad();
    await Promise.all([...this.#members.values()].map(({ browser }) => browser.close()));
    await this.resources.disposeAsync();
    await this.#arbiter?.client.close();
    await this.testbed.dispose();
  }

  #member(place: Place): Member {
    const member = this.#members.get(place);
    if (member === undefined) throw new Error(`this group has no server in ${places[place]}`);
    return member;
  }
}

/** Returns what is wrong on a server's page, one short text for each problem. */
function faultsIn({ server, nodes, paths }: ClusterStatus): string[] {
  const name = server.display_name ?? 'a server';
  const broken = paths.filter(({ state }) => state !== 'ok').map(({ kind, state }) => `${name}: ${kind} is ${state}`);
  const isWritten = nodes.some((node) => node.is_main && node.takes_writes === true);
  return isWritten ? broken : [`${name}: main takes no writes`, ...broken];
}

/** Starts the servers of a group, and joins them if the group wants that. Needs root. The caller disposes of the result. */
export async function openCluster(
  browser: Browser,
  options: ClusterOptions,
  signal: AbortSignal,
): Promise<SceneCluster> {
  const workspace = await openWorkspace();
  const network = new HostNetwork(workspace, `pxp${randomBytes(3).toString('hex')}`, SUBNET);
  const testbed = new Testbed(workspace, network);
  try {
    await network.open();
    const [first] = options.servers;
    if (options.diskMb !== undefined && first !== undefined) {
      await makePerishableDisk(testbed.workspace, first, options.diskMb);
    }
    const servers = await Promise.all(
      options.servers.map(async (place) => {
        return [
          place,
          await testbed.addServer(place, {
            environment: { ...environment, ...options.environment },
            redisSnapshots: true,
            postgresSettings: { ...options.postgresSettings },
          }),
        ] as const;
      }),
    );
    const sql = `INSERT INTO subscribers (username) SELECT 'subscriber-' || n FROM generate_series(1, ${subscribers}) AS n`;
    await servers[0]?.[1].postgres.query(sql);
    const arbiter = options.arbiter === undefined ? null : await addArbiter(testbed, options);
    if (options.joined ?? true) await join(servers);
    const members = servers.map(async ([place, server]) => [place, await signIn(browser, server)] as const);
    const cluster = new SceneCluster(testbed, new Map(await Promise.all(members)), { arbiter, signal });
    await cluster.showOwnLoad();
    return cluster;
  } catch (error) {
    await testbed.dispose();
    throw error;
  }
}

async function addArbiter(testbed: Testbed, { arbiter: where, servers: [first] }: ClusterOptions): Promise<EtcdServer> {
  const host = where === 'beside_main' && first !== undefined ? testbed.server(first).host : undefined;
  const arbiter =
    host === undefined
      ? await testbed.addArbiter('arbiter', { authentication: true, tls: true })
      : await startEtcd({ name: 'arbiter', workspace: testbed.workspace, host, authentication: true, tls: true });
  await Promise.all(testbed.servers.map(({ bff }) => bff.restart(arbiter.environment)));
  return arbiter;
}

async function join(servers: readonly (readonly [Place, TestServer])[]): Promise<void> {
  const [first, ...others] = servers;
  if (first === undefined) return;
  const [place, main] = first;
  const { clusterSecret } = await configureMain(main, places[place]);
  for (const [other, server] of others) await joinSecondary(main, server, clusterSecret, places[other]);
}

async function signIn(browser: Browser, server: TestServer): Promise<Member> {
  const context = await browser.newContext({ baseURL: server.managementUrl, locale: 'en-GB', timezoneId: 'UTC' });
  await signInAsAdmin(context, server, server.managementUrl);
  const radius = new RadiusServer(server, { authentication: 1_812, accounting: 1_813 });
  return { server, panel: await server.panel().signIn(), radius, browser: context };
}
