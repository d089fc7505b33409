/** A small provider's work on a pair, and the two things that count after a fault: a sale, and a RADIUS sign-in. */
import { randomUUID } from 'node:crypto';
import { setTimeout as delay } from 'node:timers/promises';
import { monotonicMs } from '@proxpanel/testbed/ha/monotonic';
import { panelOf, type Pair } from '@proxpanel/testbed/pair';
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

/** One attempt to sell. The times are those of `monotonicMs`. */
export interface Sale {
  readonly username: string;
  readonly server: TestServer;
  readonly sentMs: number;
  readonly heardMs: number;
  /** `sold`, `no answer`, or the status and the body of a refusal. */
  readonly outcome: string;
}

export class OrdinaryWork implements AsyncDisposable {
  /** Every attempt that has ended, in that order. */
  readonly attempts: Sale[] = [];
  readonly #pair: Pair;
  readonly #radius: readonly [RadiusServer, RadiusServer];
  readonly #serviceId: number;
  readonly #stop = new AbortController();
  readonly #loops: Promise<void>[];
  #count = 0;

  constructor(pair: Pair, radius: readonly [RadiusServer, RadiusServer], serviceId: number) {
    [this.#pair, this.#radius, this.#serviceId] = [pair, radius, serviceId];
    this.#loops = [
      this.#repeat(() => this.#sell(pair.one)),
      this.#repeat(() => this.#sell(pair.other)),
      this.#repeat(() => this.#surf()),
    ];
  }

  /** The acknowledged sales. */
  get sales(): Sale[] {
    return this.attempts.filter(({ outcome }) => outcome === 'sold');
  }

  radiusOf(server: TestServer): RadiusServer {
    return this.#radius[server === this.#pair.one ? 0 : 1];
  }

  /** Waits until the server acknowledges a sale that was sent after this call. */
  async waitForSale(server: TestServer, deadlineMs = 90_000): Promise<Sale> {
    const sinceMs = monotonicMs();
    return waitFor(() => this.sales.find((sale) => sale.server === server && sale.sentMs > sinceMs) ?? false, {
      describe: `a sale on ${server.name}`,
      deadlineMs,
      summarise: () => this.#lastOutcomes(),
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
  async waitForService(seller: TestServer, answering: readonly TestServer[] = [seller]): Promise<Sale> {
    const sale = await this.waitForSale(seller);
    await Promise.all(answering.map((server) => this.waitForSignIn(server, sale.username)));
    return sale;
  }

  /** Returns the acknowledged sales that this server's database lacks. */
  async findLostSales(server: TestServer): Promise<Sale[]> {
    const { sales } = this;
    const kept = new Set(await subscribersOf(server));
    return sales.filter(({ username }) => !kept.has(username));
  }

  /** Ends the work. FreeRADIUS ends with the testbed. */
  async [Symbol.asyncDispose](): Promise<void> {
    this.#stop.abort();
    await Promise.all(this.#loops);
  }

  async #repeat(act: () => Promise<void>): Promise<void> {
    const { signal } = this.#stop;
    // The pause rejects only when the work ends.
    while (!signal.aborted) await Promise.all([act(), delay(PAUSE_MS, undefined, { signal }).catch(() => undefined)]);
  }

  async #sell(server: TestServer): Promise<void> {
    const [username, sentMs] = [`sold-${String((this.#count += 1))}`, monotonicMs()];
    const subscriber = { username, password: PASSWORD, service_id: this.#serviceId };
    const outcome = await panelOf(this.#pair, server)
      .post('/api/subscribers', subscriber, { timeoutMs: PATIENCE_MS })
      .then(
        ({ status, body }) => (status === 201 ? 'sold' : `${String(status)} ${JSON.stringify(body)}`),
        () => 'no answer',
      );
    this.attempts.push({ username, server, sentMs, heardMs: monotonicMs(), outcome });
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

  #lastOutcomes(): string[] {
    return [this.#pair.one, this.#pair.other].map(
      (server) => `${server.name}: ${String(this.attempts.findLast((sale) => sale.server === server)?.outcome)}`,
    );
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
