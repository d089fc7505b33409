/** A provider's two servers at work: the faults that can strike them, and the buttons of their admin. */
import { statfs } from 'node:fs/promises';
import { cutPower, killHost } from '@proxpanel/testbed/ha/faults';
import { simulateReboot } from '@proxpanel/testbed/ha/machine-boot';
import { makePerishableDisk, type PowerLossDisk } from '@proxpanel/testbed/ha/perishable-disk';
import type { Host } from '@proxpanel/testbed/hosts';
import { makePair, panelOf, type Pair } from '@proxpanel/testbed/pair';
import type { TestServer } from '@proxpanel/testbed/server';
import { waitFor } from '@proxpanel/testbed/wait-for';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { startOrdinaryWork, type OrdinaryWork } from '../support/ordinary-work.ts';
import { readStatus, waitForStatus } from '../support/panel-status.ts';
import { waitUntilProtected } from '../support/protection.ts';

const DEADLINE_MS = 180_000;
const NAMES = { main: 'one', secondary: 'other' };

export interface SiteOptions {
  arbiter?: boolean;
  /** Default 10 000. The lease of an arbiter has its default length. */
  failoverAfterMs?: number;
  /** Gives each server a disk of this size, which loses its unsynced data in a power cut. */
  diskMb?: number;
  /** Adds a second cable between the servers. */
  hasOtherPath?: boolean;
}

export class Site {
  readonly pair: Pair;
  readonly work: OrdinaryWork;
  /** The servers by their first roles. */
  readonly main: TestServer;
  readonly spare: TestServer;
  readonly both: readonly TestServer[];
  readonly isSync: boolean;
  readonly failoverAfterMs: number;
  readonly #disks: ReadonlyMap<string, PowerLossDisk>;

  constructor(
    pair: Pair,
    work: OrdinaryWork,
    setUp: { isSync: boolean; failoverAfterMs: number; disks: ReadonlyMap<string, PowerLossDisk> },
  ) {
    [this.pair, this.work, this.main, this.spare] = [pair, work, pair.one, pair.other];
    [this.isSync, this.failoverAfterMs, this.#disks] = [setUp.isSync, setUp.failoverAfterMs, setUp.disks];
    this.both = [pair.one, pair.other];
  }

  diskOf({ name }: TestServer): PowerLossDisk {
    const disk = this.#disks.get(name);
    if (disk === undefined) throw new Error(`${name} has no disk of its own.`);
    return disk;
  }

  /** Returns the time of the cut. Without `diskMb`, no file write is lost. */
  cutPower(server: TestServer): Promise<number> {
    const disk = this.#disks.get(server.name);
    return (disk === undefined ? killHost : cutPower)(this.pair, { server, disk });
  }

  /** Stops the services in systemd's order. The panel does not learn of the shutdown, so it hands nothing over. */
  async shutDown(server: TestServer): Promise<void> {
    await Promise.all([server.bff.stop(), this.work.radiusOf(server).stop()]);
    await Promise.all([server.postgres.stop(), server.redis.stop()]);
    await killHost(this.pair, { server, disk: undefined });
  }

  async boot(server: TestServer): Promise<void> {
    await simulateReboot({ server });
    await this.pair.testbed.healHost(server);
    await server.start();
    await this.work.radiusOf(server).start();
  }

  /** Kills one process of PostgreSQL, as the kernel does when memory is short. */
  async crashProcess({ postgres }: TestServer): Promise<void> {
    const [row] = await postgres.query<{ pid: number }>(
      "SELECT pid FROM pg_stat_activity WHERE backend_type = 'client backend' AND pid <> pg_backend_pid() ORDER BY backend_start",
    );
    if (row === undefined) throw new Error('PostgreSQL has no client.');
    process.kill(row.pid, 'SIGKILL');
    await waitFor(() => postgres.readLog().includes('reinitializing'), { describe: 'the crash' });
  }

  /** Writes the WAL of many days within a minute, until main releases the slot. It never fills the last 200 MB of the disk. */
  async letDaysPass(): Promise<void> {
    const { postgres } = this.main;
    const writeSegment = async (): Promise<boolean> => {
      const { bavail, bsize } = await statfs(postgres.dataDirectory);
      if (bavail * bsize > 200_000_000)
        await postgres.query("SELECT pg_logical_emit_message(false, '', ''), pg_switch_wal()");
      return (await postgres.query('SELECT FROM pg_replication_slots WHERE restart_lsn IS NOT NULL')).length === 0;
    };
    await waitFor(writeSegment, { describe: 'main to release the slot', intervalMs: 500, deadlineMs: 2 * DEADLINE_MS });
  }

  waitForPage(server: TestServer, describe: string, until: (status: ClusterStatus) => boolean): Promise<ClusterStatus> {
    return waitForStatus(panelOf(this.pair, server), describe, until, DEADLINE_MS);
  }

  /** Presses **Allow async** on main. */
  async allowAsync(): Promise<void> {
    await this.waitForPage(this.main, '"Allow async"', ({ actions }) => actions.allow_async.allowed);
    await this.press(this.main, 'allow-async', { confirm: this.main.name });
  }

  /** Presses **I am the only main**. */
  async claimMain(): Promise<void> {
    await this.waitForPage(this.main, '"I am the only main"', ({ actions }) => actions.claim_main.allowed);
    await this.press(this.main, 'claim-main', { confirm: this.main.name });
  }

  /** Presses **Promote to Main** on the spare, and ticks *Promote without the arbiter*. */
  async promoteWithoutArbiter(): Promise<void> {
    const { promote } = await this.waitForPage(
      this.spare,
      'only the arbiter to be missing',
      (status) => status.promote.reasons.map(({ code }) => code).join() === 'arbiter_away',
    );
    await this.press(this.spare, 'promote', {
      mode: 'emergency',
      confirm: promote.confirm_name,
      without_arbiter: true,
    });
  }

  async press(server: TestServer, path: string, body: object = {}): Promise<void> {
    const panel = panelOf(this.pair, server);
    await panel.expectOk(panel.post(`/api/cluster/${path}`, body, { timeoutMs: DEADLINE_MS }));
  }

  /** Waits until the old main follows. Presses **Rejoin** if its page asks an admin to act. */
  async recover(): Promise<void> {
    const panel = panelOf(this.pair, this.main);
    const look = async (): Promise<ClusterStatus> => {
      const status = await readStatus(panel);
      const { verdict, actions } = status;
      // The server may begin its rejoin by itself at this moment, and then refuses.
      if (verdict.code === 'diverged_here' && verdict.level === 'act_now' && actions.rejoin.allowed)
        await panel.post('/api/cluster/rejoin', {}, { timeoutMs: DEADLINE_MS });
      return status;
    };
    await waitFor(look, {
      describe: 'the old main to follow',
      until: ({ server, divergence, nodes }) =>
        server.effective_role === 'secondary' &&
        divergence === null &&
        nodes.some(({ wal }) => wal.state === 'streaming'),
      summarise: ({ verdict }) => verdict,
      intervalMs: 1_000,
      deadlineMs: DEADLINE_MS,
    });
  }

  /** Waits until both pages say that the spare would take over, and the wanted durability is in force. */
  async waitUntilProtected(): Promise<void> {
    const { onePanel, otherPanel } = this.pair;
    await waitUntilProtected([onePanel, otherPanel], {
      despiteWarnings: true,
      deadlineMs: DEADLINE_MS,
      // Without an arbiter, only main knows whether commits wait.
      also: ({ server, durability }) =>
        !this.isSync || server.effective_role !== 'main' || durability?.state === 'sync',
    });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.work[Symbol.asyncDispose]();
    await this.pair.testbed.dispose();
  }
}

export function hostOf({ name, host }: TestServer): Host {
  if (host === undefined) throw new Error(`${name} has no host.`);
  return host;
}

/** Returns a protected pair at work. As in the package, it has TLS, control of PostgreSQL, and isolation checks. */
export async function openSite(isSync: boolean, options: SiteOptions): Promise<Site> {
  const { arbiter = false, failoverAfterMs = 10_000, diskMb, hasOtherPath = false } = options;
  const disks = new Map<string, PowerLossDisk>();
  await using parts = new AsyncDisposableStack();
  const pair = parts.use(
    await makePair({
      ...{ mode: 'hosts', control: true, arbiter, names: NAMES, postgresFsync: diskMb !== undefined },
      environment: { AUTO_FAILOVER: 'true', ISOLATION_CHECKS: undefined, FAILOVER_AFTER_MS: String(failoverAfterMs) },
      prepare: async ({ workspace }) => {
        if (diskMb === undefined) return;
        for (const name of Object.values(NAMES)) disks.set(name, await makePerishableDisk(workspace, name, diskMb));
      },
    }),
  );
  if (hasOtherPath) await pair.testbed.network.addDirectLink(hostOf(pair.one), hostOf(pair.other));
  if (isSync) await pair.onePanel.expectOk(pair.onePanel.patch('/api/cluster/settings', { durability: 'sync' }));
  const site = new Site(pair, parts.use(await startOrdinaryWork(pair)), { isSync, failoverAfterMs, disks });
  await site.waitUntilProtected();
  // The router is the witness.
  if (!arbiter)
    await site.waitForPage(pair.other, 'the isolation checks', ({ isolation = [] }) =>
      isolation.every(
        ({ checks }) =>
          (checks?.witnesses.length ?? 0) > 0 && (!hasOtherPath || checks?.other_paths.some(({ answers }) => answers)),
      ),
    );
  // On a real server, Redis' data and the files of the set-up are on the disk long before the first power cut.
  for (const { redis } of site.both) await redis.command('SAVE');
  for (const disk of disks.values()) await disk.syncAll();
  parts.move();
  return site;
}
