/** A small provider's work on a pair, and the two things that count after a fault: a sale, and a RADIUS sign-in. */
import { readSpool } from '@proxpanel/adapters/radius/monitoring/read-spool';
import type { Acknowledgement } from '@proxpanel/testbed/ha/evaluate';
import { startWriters, type Writers } from '@proxpanel/testbed/ha/writers';
import { throughPanel } from '@proxpanel/testbed/ha/write-targets';
import type { PanelClient } from '@proxpanel/testbed/panel-client';
import { monotonicMs } from '@proxpanel/testbed/ha/monotonic';
import type { Pair } from '@proxpanel/testbed/pair';
import { startRadius, type RadiusServer } from '@proxpanel/testbed/radius-server';
import { RadiusClient, type ClientOptions } from '@proxpanel/testbed/router/radius-client';
import { entryOf } from '@proxpanel/testbed/router/strict-router';
import type { TestServer } from '@proxpanel/testbed/server';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { subscribersOf } from './panel-status.ts';
import { RadiusTraffic, SMALL_PROVIDER, type TrafficRate } from './radius-traffic.ts';

const SECRET = 'a-secret-of-the-router';
const PASSWORD = 'a-password';
const REGULAR = 'regular';
const PAUSE_MS = 2_000;
/** How long the staff wait for an answer: longer than main waits for a secondary that has failed. */
const PATIENCE_MS = 8_000;
/** FreeRADIUS may first have to notice that a server is gone. */
const RADIUS_STOP_MS = 15_000;

/** Staff who try to sell a subscription on each of these servers, every two seconds. */
export function startSelling(servers: readonly (readonly [string, PanelClient])[], serviceId?: number): Writers {
  const options = { fields: { password: PASSWORD, service_id: serviceId }, timeoutMs: PATIENCE_MS };
  const targets = servers.map(([name, panel]) => throughPanel(name, panel, options));
  return startWriters({ targets, prefix: 'sold', perSecond: 1_000 / PAUSE_MS, staysWithTarget: true });
}

export class OrdinaryWork implements AsyncDisposable {
  readonly selling: Writers;
  readonly traffic: RadiusTraffic;
  readonly #pair: Pair;
  readonly #radius: readonly [RadiusServer, RadiusServer];

  constructor(pair: Pair, radius: readonly [RadiusServer, RadiusServer], serviceId: number, rate: TrafficRate) {
    [this.#pair, this.#radius] = [pair, radius];
    this.selling = startSelling(
      [...pair.panels].map(([{ name }, panel]) => [name, panel]),
      serviceId,
    );
    this.traffic = new RadiusTraffic({ ...this.#routerFor(radius), username: REGULAR, password: PASSWORD, rate });
  }

  radiusOf(server: TestServer): RadiusServer {
    return this.#radius[server === this.#pair.one ? 0 : 1];
  }

  /** Waits until the server acknowledges a sale that was sent after this call. */
  async waitForSale({ name }: TestServer, deadlineMs = 90_000): Promise<Acknowledgement> {
    const sinceMs = monotonicMs();
    const { acks, attempts } = this.selling;
    return waitFor(() => acks.find(({ server, sentMs }) => server === name && sentMs > sinceMs) ?? false, {
      describe: `a sale on ${name}`,
      deadlineMs,
      summarise: () => attempts.slice(-4),
    });
  }

  /** Waits until this server's RADIUS accepts the subscriber. Default: one who was sold before the work began. */
  async waitForSignIn(server: TestServer, username = REGULAR): Promise<void> {
    using stack = new DisposableStack();
    const router = stack.adopt(new RadiusClient(this.#routerFor([this.radiusOf(server)])), (each) => each.close());
    await waitFor(async () => (await router.request('Access-Request', loginOf(username)))?.code, {
      describe: `${server.name} to sign ${username} in`,
      until: (code) => code === 'Access-Accept',
      intervalMs: 500,
    });
  }

  /** Waits until `seller` makes a sale, and each of `answering` signs the new customer in. */
  async waitForService(seller: TestServer, answering: readonly TestServer[] = [seller]): Promise<Acknowledgement> {
    const sale = await this.waitForSale(seller);
    await Promise.all(answering.map((server) => this.waitForSignIn(server, sale.id)));
    return sale;
  }

  /** Returns the acknowledged sales that this server's database lacks. */
  async findLostSales(server: TestServer): Promise<Acknowledgement[]> {
    const sales = [...this.selling.acks];
    const kept = new Set(await subscribersOf(server));
    return sales.filter(({ id }) => !kept.has(id));
  }

  /** Waits until each running FreeRADIUS has signed a subscriber in, and has delivered what is in its spool now. */
  async waitForRadius(): Promise<void> {
    const sinceMs = Date.now();
    for (const { server, spoolDirectory } of this.#radius.filter((radius) => radius.isRunning())) {
      await this.waitForSignIn(server);
      await waitFor(() => readSpool(spoolDirectory, sinceMs), {
        describe: `${server.name} to deliver its spool`,
        until: ({ age_ms }) => age_ms === 0,
        intervalMs: 250,
        deadlineMs: 90_000,
      });
    }
  }

  /**
   * Stops each FreeRADIUS, and rejects if one has a thread that is stuck. The traffic ends first, because amid traffic the stop
   * itself can hang a thread of 3.2.1.
   */
  async stopRadius(): Promise<void> {
    await this.traffic.stop();
    for (const radius of this.#radius) {
      if (!(await radius.stop(RADIUS_STOP_MS)))
        throw new Error(`FreeRADIUS of ${radius.server.name} had to be killed.`);
    }
  }

  /** Ends the work. FreeRADIUS ends with the testbed. */
  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all([this.selling.stop(), this.traffic.stop()]);
  }

  #routerFor(servers: readonly RadiusServer[]): ClientOptions {
    return { entries: servers.map(entryOf), secret: SECRET, address: routerAddressOf(this.#pair) };
  }
}

const loginOf = (username: string): Record<string, string> => ({ 'User-Name': username, 'User-Password': PASSWORD });

const routerAddressOf = ({ one, testbed }: Pair): string =>
  one.host === undefined ? '127.0.0.1' : testbed.network.gatewayAddress;

/**
 * Starts FreeRADIUS on both servers, and then the work: every two seconds, staff try to sell a subscription on each server, and
 * routers send sign-ins and accounting to both. Returns once a new customer has signed in on both. Call it once for a pair, while
 * `one` is main.
 */
export async function startOrdinaryWork(pair: Pair, rate: TrafficRate = SMALL_PROVIDER): Promise<OrdinaryWork> {
  const { one, other, onePanel: panel } = pair;
  const add = (path: string, body: object): Promise<{ id: number }> =>
    panel.expectOk(panel.post<{ id: number }>(path, body));
  await add('/api/nas', { name: 'router', address: routerAddressOf(pair), secret: SECRET });
  const { id } = await add('/api/services', { name: 'Home', download_kbps: 2_000, upload_kbps: 500 });
  await add('/api/subscribers', { username: REGULAR, password: PASSWORD, service_id: id });
  const work = new OrdinaryWork(pair, [await startRadius(one), await startRadius(other)], id, rate);
  try {
    await work.waitForService(one, [one, other]);
    return work;
  } catch (error) {
    await work[Symbol.asyncDispose]();
    throw error;
  }
}
