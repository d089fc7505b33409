/** The RADIUS traffic of a provider's routers, at a fixed rate, however slow the answers are. */
import { randomUUID } from 'node:crypto';
import { RadiusClient, type ClientOptions } from '@proxpanel/testbed/router/radius-client';
import type { TestServer } from '@proxpanel/testbed/server';

export interface TrafficRate {
  readonly signInsPerSecond: number;
  readonly recordsPerSecond: number;
}

/** 5 000 subscribers send 17 interim updates a second. */
export const SMALL_PROVIDER: TrafficRate = { signInsPerSecond: 4, recordsPerSecond: 20 };
export const LARGE_PROVIDER: TrafficRate = { signInsPerSecond: 20, recordsPerSecond: 100 };

export interface TrafficOptions extends ClientOptions {
  readonly username: string;
  readonly password: string;
  readonly rate: TrafficRate;
}

/** Selects the `mark` of each stored record. A Start and a Stop keep theirs in different columns of their session's row. */
export const STORED_MARKS = 'SELECT unnest(ARRAY[connectinfo_start, connectinfo_stop]) AS mark FROM radacct';

/** Two routers share the traffic. Their entries are in opposite orders, so that both servers get requests. */
export class RadiusTraffic implements AsyncDisposable {
  /** The sign-ins that were refused, and the requests that no server answered. */
  readonly failures: string[] = [];
  /** The marks of the accounting records that a server has acknowledged. */
  readonly acknowledged: string[] = [];
  accepted = 0;
  readonly #options: TrafficOptions;
  readonly #routers: readonly [RadiusClient, RadiusClient];
  readonly #name = randomUUID().slice(0, 8);
  readonly #running = new Set<Promise<void>>();
  readonly #timers: readonly NodeJS.Timeout[];

  constructor(options: TrafficOptions) {
    this.#options = options;
    const reversed = { ...options, entries: options.entries.toReversed() };
    this.#routers = [new RadiusClient(options), new RadiusClient(reversed)];
    this.#timers = [
      this.#repeat(options.rate.signInsPerSecond, (number) => this.#signIn(number)),
      this.#repeat(options.rate.recordsPerSecond, (number) => this.#account(number)),
    ];
  }

  /** Sends no more, and waits for the requests that are under way. May be repeated. */
  async stop(): Promise<void> {
    for (const timer of this.#timers) clearInterval(timer);
    await Promise.all(this.#running);
    for (const router of this.#routers) router.close();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.stop();
  }

  #repeat(perSecond: number, send: (number: number) => Promise<void>): NodeJS.Timeout {
    const beganMs = performance.now();
    let sent = 0;
    return setInterval(() => {
      for (; sent < ((performance.now() - beganMs) / 1_000) * perSecond; sent += 1) {
        const request = send(sent).finally(() => this.#running.delete(request));
        this.#running.add(request);
      }
    }, 10).unref();
  }

  #routerOf(number: number): RadiusClient {
    return this.#routers[number % 2 === 0 ? 0 : 1];
  }

  async #signIn(number: number): Promise<void> {
    const login = { 'User-Name': this.#options.username, 'User-Password': this.#options.password };
    const reply = await this.#routerOf(number).request('Access-Request', login);
    if (reply?.code === 'Access-Accept') this.accepted += 1;
    else this.failures.push(`${new Date().toISOString()} sign-in: ${reply?.code ?? 'no answer'}`);
  }

  /** Each session has a Start, and then a Stop. */
  async #account(number: number): Promise<void> {
    const session = Math.floor(number / 2);
    const mark = `${this.#name}-${String(number)}`;
    const usage = { 'Acct-Session-Time': 1, 'Acct-Output-Octets': 1_000 };
    const reply = await this.#routerOf(session).request('Accounting-Request', {
      'User-Name': this.#options.username,
      'Acct-Session-Id': `${this.#name}-${String(session)}`,
      'Connect-Info': mark,
      ...(number % 2 === 0 ? { 'Acct-Status-Type': 'Start' } : { 'Acct-Status-Type': 'Stop', ...usage }),
    });
    if (reply === null) this.failures.push(`${new Date().toISOString()} accounting: no answer`);
    else this.acknowledged.push(mark);
  }
}

/** Returns the marks of the acknowledged accounting records that this server's database lacks. */
export async function findMissingRecords(
  { postgres }: TestServer,
  { acknowledged }: Pick<RadiusTraffic, 'acknowledged'>,
): Promise<string[]> {
  const marks = new Set(acknowledged);
  const rows = await postgres.query<{ mark: string }>(STORED_MARKS);
  return [...marks.difference(new Set(rows.map(({ mark }) => mark)))];
}
