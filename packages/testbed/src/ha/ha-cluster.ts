/**
 * A cluster for measurements of role changes. Each server runs on its own virtual host, and has a client that is signed
 * in as admin.
 */
import type { EtcdServer } from '../etcd-server.ts';
import type { PanelClient } from '../panel-client.ts';
import type { TestServer } from '../server.ts';
import type { Testbed } from '../testbed.ts';
import type { Acknowledgement } from './evaluate.ts';
import type { PowerLossDisk } from './perishable-disk.ts';
import type { StatusView } from './status-view.ts';
import type { WriterTarget } from './writer-program.ts';
import { spawnWriters, type Writers } from './writers.ts';

/** One server as a node of the cluster. */
export interface HaNode {
  server: TestServer;
  nodeId: number;
  displayName: string;
  /** Client of this server's API. It is signed in as admin from the start, so it can also be used after a failure. */
  panel: PanelClient;
  disk: PowerLossDisk | undefined;
}

export interface StartClientsOptions {
  /** The servers that the clients try, one after the other. Default: all. */
  targets?: readonly HaNode[];
  /**
   * The clients run on this server's host. If the test cuts the network of this host, the clients reach only this server.
   * Default: the clients run outside all hosts.
   */
  on?: HaNode;
  clients?: number;
  /** The client gives up a statement after this time. Default 1 000 ms. Use more to measure one slow answer. */
  statementTimeoutMs?: number;
  /** True: one multi-host libpq client instead. */
  libpq?: boolean;
}

/** The clients write with this role, which is no superuser. */
export const WRITER_ROLE = 'bench_writer';
export const WRITER_TABLE = 'bench.written';
export const WRITER_DEFAULTS = {
  perSecond: 80,
  connectTimeoutMs: 1_000,
  statementTimeoutMs: 1_000,
  retryPauseMs: 25,
  user: WRITER_ROLE,
  database: 'proxpanel',
  table: WRITER_TABLE,
};

export class HaCluster {
  readonly testbed: Testbed;
  readonly nodes: readonly HaNode[];
  readonly arbiter: EtcdServer | undefined;
  #writers = 0;

  constructor(testbed: Testbed, nodes: readonly HaNode[], arbiter: EtcdServer | undefined) {
    this.testbed = testbed;
    this.nodes = nodes;
    this.arbiter = arbiter;
  }

  /** Returns the nodes whose database is not in recovery. Asks PostgreSQL, not the panels. */
  async writable(): Promise<HaNode[]> {
    const found = await Promise.all(
      this.nodes.map(async (node) => {
        if (!node.server.postgres.isRunning()) return [];
        return (await node.server.postgres.isInRecovery()) ? [] : [node];
      }),
    );
    return found.flat();
  }

  /** Returns the only server that takes writes. Throws if there is none, or more than one. */
  async main(): Promise<HaNode> {
    const [main, ...more] = await this.writable();
    if (main === undefined || more.length > 0) {
      throw new Error(
        `one writable server was expected, not ${[main, ...more].map((node) => node?.server.name).join()}`,
      );
    }
    return main;
  }

  others(...nodes: readonly HaNode[]): HaNode[] {
    return this.nodes.filter((node) => !nodes.includes(node));
  }

  status(node: HaNode): Promise<StatusView> {
    return node.panel.expectOk(node.panel.get<StatusView>('/api/cluster/status', { timeoutMs: 10_000 }));
  }

  /**
   * Starts clients. Each client writes 80 one-row transactions a second. When a server refuses a client, the client waits 25
   * ms and tries the next server. It waits up to 1 s for a connection.
   *
   * Do not use more clients or a shorter pause. PostgreSQL starts a process for each connection, and this takes CPU time
   * from the servers. For example, with a pause of 12 ms, a switchover takes 20 % longer.
   */
  startClients({
    targets = this.nodes,
    on,
    clients = 2,
    statementTimeoutMs = WRITER_DEFAULTS.statementTimeoutMs,
    libpq = false,
  }: StartClientsOptions = {}): Writers {
    this.#writers += 1;
    const target = ({ server }: HaNode): WriterTarget => ({
      name: server.name,
      host: server.address,
      port: server.ports.postgres,
    });
    // With `on`, the clients try that server first. They are there to show whether it still takes writes.
    const ordered = on === undefined ? targets : [on, ...targets.filter((node) => node !== on)];
    return spawnWriters({
      workspace: this.testbed.workspace,
      ...(on?.server.host === undefined ? {} : { from: on.server.host }),
      psql: libpq ? `${this.nodes[0]?.server.postgres.binDirectory ?? ''}/psql` : undefined,
      config: {
        ...WRITER_DEFAULTS,
        targets: ordered.map(target),
        clients,
        prefix: `w${this.#writers}`,
        statementTimeoutMs,
      },
    });
  }

  /** Returns the ids of all rows from the clients that a server's database contains now. */
  async idsOn(node: HaNode): Promise<Set<string>> {
    const rows = await node.server.postgres.query<{ id: string }>(`SELECT id FROM ${WRITER_TABLE}`, [], {
      timeoutMs: 60_000,
    });
    return new Set(rows.map(({ id }) => id));
  }

  /** Returns the number of promotions that a server's database has recorded. */
  async countPromotions(node: HaNode): Promise<number> {
    const [row] = await node.server.postgres.query<{ count: number }>(
      'SELECT count(*)::int AS count FROM cluster_promotions',
    );
    return row?.count ?? 0;
  }

  dispose(): Promise<void> {
    return this.testbed.dispose();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.dispose();
  }
}

/** Merges the acknowledgements of several groups of clients, in the order of their arrival. */
export function mergeAcks(...groups: readonly Writers[]): Acknowledgement[] {
  return groups.flatMap(({ acks }) => acks).sort((one, other) => one.heardMs - other.heardMs);
}
