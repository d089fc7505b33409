/** The provider's router, behind a VPN whose address changes. It notes in the ledger what it reports. */
import { DEFAULT_COA_PORT } from '@proxpanel/contracts/radius/coa';
import type { RadiusServer } from '@proxpanel/testbed/radius-server';
import { entryOf, StrictRouter, type Session } from '@proxpanel/testbed/router/strict-router';
import type { TestServer } from '@proxpanel/testbed/server';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { isSpoolEmpty } from '../support/radius.ts';
import type { Ledger } from './ledger.ts';
import { USUAL_PASSWORD } from './staff.ts';

export const SECRET = 'secret-of-the-router';

type Both<Each> = readonly [Each, Each];

/** Each call names the server that the router reaches first, and returns when its record is in a database. */
export class Tower {
  /** The open sessions, each with its customer's first name. */
  readonly online = new Map<Session, string>();
  readonly #ledger: Ledger;
  readonly #servers: Both<RadiusServer>;
  /** The present one first. */
  readonly #addresses: string[];
  /** The first one has the sessions, and takes CoA. The second only sends, with the entries in the other order. */
  #routers: Both<StrictRouter>;

  constructor(ledger: Ledger, servers: Both<RadiusServer>, addresses: readonly string[]) {
    [this.#ledger, this.#servers, this.#addresses] = [ledger, servers, [...addresses]];
    this.#routers = this.#makeRouters();
  }

  async listen(): Promise<void> {
    await this.#routers[0].acceptCoa(DEFAULT_COA_PORT);
  }

  async move(): Promise<void> {
    this.#addresses.shift();
    const moved = this.#makeRouters();
    for (const session of this.#routers[0].online.values()) this.#routers[0].handOver(session, moved[0]);
    this[Symbol.dispose]();
    this.#routers = moved;
    await this.listen();
  }

  async connect(server: TestServer, person: string, username = person): Promise<Session> {
    const station = { 'Calling-Station-Id': `line ${String(this.online.size)}` };
    const { session } = await this.#routers[this.#placeOf(server)].signIn(username, USUAL_PASSWORD, station);
    if (session === null) throw new Error(`${username} was not accepted.`);
    this.online.set(session, person);
    await this.#send(server, (router) => {
      const isTaken = router.start(session);
      router.handOver(session, this.#routers[0]);
      return isTaken;
    });
    return session;
  }

  async use(server: TestServer, session: Session, bytes: number): Promise<void> {
    const [{ downloads }, person] = [this.#ledger, this.online.get(session) ?? ''];
    session.downloadBytes += bytes;
    downloads.set(person, (downloads.get(person) ?? 0) + bytes);
    await this.#send(server, (router) => router.update(session));
  }

  /** One whole session. */
  async surf(server: TestServer, person: string, bytes: number): Promise<void> {
    const session = await this.connect(server, person);
    await this.use(server, session, bytes);
    this.online.delete(session);
    await this.#send(server, (router) => {
      this.#routers[0].handOver(session, router);
      return router.stop(session);
    });
  }

  /** Asks only this server, and begins no session. Returns the outcome, and the fixed address if there is one. */
  async tryPassword(server: TestServer, username: string, password: string): Promise<string> {
    using router = this.#routerFor([this.#servers[this.#placeOf(server)]]);
    const { outcome, reply } = await router.signIn(username, password);
    const address = reply?.attributes['Framed-IP-Address'];
    return typeof address === 'string' ? `${outcome} ${address}` : outcome;
  }

  /** Returns the customer and the speed of each session. */
  readSpeeds(): string[] {
    return [...this.online].map(
      ([{ id }, person]) => `${person} ${this.#routers[0].online.get(id)?.rateLimit ?? 'disconnected'}`,
    );
  }

  [Symbol.dispose](): void {
    for (const router of this.#routers) router[Symbol.dispose]();
  }

  #placeOf(server: TestServer): 0 | 1 {
    return this.#servers[0].server === server ? 0 : 1;
  }

  #makeRouters(): Both<StrictRouter> {
    return [this.#routerFor(this.#servers), this.#routerFor(this.#servers.toReversed())];
  }

  #routerFor(servers: readonly RadiusServer[]): StrictRouter {
    const [address] = this.#addresses;
    if (address === undefined) throw new Error('The router has no further address.');
    return new StrictRouter({ entries: servers.map(entryOf), secret: SECRET, address });
  }

  async #send(server: TestServer, send: (router: StrictRouter) => Promise<boolean>): Promise<void> {
    const place = this.#placeOf(server);
    if (!(await send(this.#routers[place]))) throw new Error('No server has taken the record.');
    await waitFor(() => isSpoolEmpty(this.#servers[place]), {
      describe: 'the spool to drain',
      deadlineMs: 600_000,
      intervalMs: 500,
    });
  }
}
