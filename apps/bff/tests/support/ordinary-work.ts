/** A small provider's work on a pair, and the two things that count after a fault: a sale, and a RADIUS sign-in. */
import { randomUUID } from 'node:crypto';
import { setTimeout as delay } from 'node:timers/promises';
import type { Acknowledgement } from '@proxpanel/testbed/ha/evaluate';
import { startWriters, type Writers } from '@proxpanel/testbed/ha/writers';
import { throughPanel } from '@proxpanel/testbed/ha/write-targets';
import type { PanelClient } from '@proxpanel/testbed/panel-client';
import { monotonicMs } from '@proxpanel/testbed/ha/monotonic';
import type { Pair } from '@proxpanel/testbed/pair';
import { startRadius, type RadiusServer } from '@proxpanel/testbed/radius-server';
import { RadiusClient, type RadiusEntry } from '@proxpanel/testbed/router/radius-client';
import type { TestServer } from '@proxpanel/testbed/server';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { subscribersOf } from './panel-status.ts';

const SECRET = 'a-secret-of-the-router';
const PASSWORD = 'a-password';
const REGULAR = 'regular';
const PAUSE_MS = 2_000;
/** How long the staff wait for an answer. */
const PATIENCE_MS = 5_000;

/** Staff who try to sell a subscription on each of these servers, every two seconds. */
export function startSelling(servers: readonly (readonly [string, PanelClient])[], serviceId?: number): Writers {
  const options = { fields: { password: PASSWORD, service_id: serviceId }, timeoutMs: PATIENCE_MS };
  const targets = servers.map(([name, panel]) => throughPanel(name, panel, options));
  return startWriters({ targets, prefix: 'sold', perSecond: 1_000 / PAUSE_MS, staysWithTarget: true });
}

export class OrdinaryWork implements AsyncDisposable {
  readonly selling: Writers;
  readonly #pair: Pair;
  readonly #radius: readonly [RadiusServer, RadiusServer];
  readonly #stop = new AbortController();
  readonly #surfing: Promise<void>;

  constructor(pair: Pair, radius: readonly [RadiusServer, RadiusServer], serviceId: number) {
    [this.#pair, this.#radius] = [pair, radius];
    this.selling = startSelling(
      [...pair.panels].map(([{ name }, panel]) => [name, panel]),
      serviceId,
    );
    this.#surfing = this.#keepSurfing();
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
    using router = this.#connect([this.radiusOf(server)]);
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

  /** Ends the work. FreeRADIUS ends with the testbed. */
  async [Symbol.asyncDispose](): Promise<void> {
    this.#stop.abort();
    await Promise.all([this.selling.stop(), this.#surfing]);
  }

  async #keepSurfing(): Promise<void> {
    const { signal } = this.#stop;
    // The pause rejects only when the work ends.
    while (!signal.aborted)
      await Promise.all([this.#surf(), delay(PAUSE_MS, undefined, { signal }).catch(() => undefined)]);
  }

  /** One short session, at a router with an entry for each server. */
  async #surf(): Promise<void> {
    using router = this.#connect(this.#radius);
    if ((await router.request('Access-Request', loginOf(REGULAR)))?.code !== 'Access-Accept') return;
    const session = { 'User-Name': REGULAR, 'Acct-Session-Id': randomUUID() };
    for (const type of ['Start', 'Stop'])
      await router.request('Accounting-Request', { ...session, 'Acct-Status-Type': type });
  }

  #connect(servers: readonly RadiusServer[]): RadiusClient & Disposable {
    const entries = servers.map(({ server, port, accountingPort }): RadiusEntry => ({
      address: server.address,
      port,
      accountingPort,
    }));
    const router = new RadiusClient({ entries, secret: SECRET, address: routerAddressOf(this.#pair) });
    return Object.assign(router, { [Symbol.dispose]: () => router.close() });
  }
}

const loginOf = (username: string): Record<string, string> => ({ 'User-Name': username, 'User-Password': PASSWORD });

const routerAddressOf = ({ one, testbed }: Pair): string =>
  one.host === undefined ? '127.0.0.1' : testbed.network.gatewayAddress;

/**
 * Starts FreeRADIUS on both servers, and then the work: every two seconds, staff try to sell a subscription on each server, and
 * a customer has a short session. Returns once a new customer has signed in on both. Call it once for a pair, while `one` is main.
 */
export async function startOrdinaryWork(pair: Pair): Promise<OrdinaryWork> {
  const { one, other, onePanel: panel } = pair;
  const add = (path: string, body: object): Promise<{ id: number }> =>
    panel.expectOk(panel.post<{ id: number }>(path, body));
  await add('/api/nas', { name: 'router', address: routerAddressOf(pair), secret: SECRET });
  const { id } = await add('/api/services', { name: 'Home', download_kbps: 2_000, upload_kbps: 500 });
  await add('/api/subscribers', { username: REGULAR, password: PASSWORD, service_id: id });
  const work = new OrdinaryWork(pair, [await startRadius(one), await startRadius(other)], id);
  try {
    await work.waitForService(one, [one, other]);
    return work;
  } catch (error) {
    await work[Symbol.asyncDispose]();
    throw error;
  }
}
