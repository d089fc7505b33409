/** The provider's staff. They use the API with idempotency keys, and note each answer in the ledger. */
import { randomUUID } from 'node:crypto';
import { expect } from 'vitest';
import type { Reseller } from '@proxpanel/contracts/panel/resellers';
import type {
  CreateSubscriberBody,
  Renewal,
  Subscriber,
  SubscriberListReply,
} from '@proxpanel/contracts/panel/subscribers';
import type { Random } from '@proxpanel/testbed/ha/random';
import type { PanelClient } from '@proxpanel/testbed/panel-client';
import { importByApi } from '../support/imports.ts';
import { FIRST_EXPIRY, plainCustomer, type Book, type Ledger } from './ledger.ts';

export const USUAL_PASSWORD = 'a-password';

/** Where somebody works. `main` names the server that stores the writes, and `book` is that server's. */
export interface Desk {
  readonly panel: PanelClient;
  readonly main: string;
  readonly book: Book;
}

/** Sends one request, always with the same key. Rejects unless it is acknowledged. */
export type Write = (desk: Desk) => Promise<void>;

function keyed<Reply>(
  method: 'post' | 'patch' | 'delete',
  path: string,
  body: object,
  note: (desk: Desk, reply: Reply) => unknown,
): Write {
  const options = { headers: { 'idempotency-key': randomUUID() } };
  return async (desk) => void note(desk, await desk.panel.expectOk(desk.panel[method]<Reply>(path, body, options)));
}

async function lookUp({ panel, book }: Desk, person: string): Promise<Subscriber> {
  const name = book.get(person)?.username ?? '';
  const { subscribers } = await panel.expectOk(
    panel.get<SubscriberListReply>(`/api/subscribers?sort=username&search=${name}`),
  );
  const found = subscribers.find(({ username }) => username === name);
  if (found === undefined) throw new Error(`${panel.url} does not know ${name}, who was ${person}.`);
  return found;
}

const noteCustomer =
  (person: string) =>
  ({ book }: Desk, { username, note, expires_at: at, fixed_ip: address = null, reseller_name: reseller }: Subscriber) =>
    book.set(person, { username, note, expires_at: at ?? '', fixed_ip: address, reseller_name: reseller });

async function change(desk: Desk, person: string, values: object): Promise<Write> {
  const { id, row_version } = await lookUp(desk, person);
  return keyed('patch', `/api/subscribers/${String(id)}`, { row_version, ...values }, noteCustomer(person));
}

/** Each method prepares a request as a form would, and returns it unsent. */
export class Staff {
  readonly #ledger: Ledger;
  readonly #random: Random;
  readonly #resellers: readonly Pick<Reseller, 'id' | 'username'>[];
  #counter = 1_000;

  constructor(ledger: Ledger, random: Random, resellers: readonly Pick<Reseller, 'id' | 'username'>[]) {
    [this.#ledger, this.#random, this.#resellers] = [ledger, random, resellers];
  }

  next(): number {
    return (this.#counter += 1);
  }

  sell(username = `sold-${String(this.next())}`, person = username, more: Partial<CreateSubscriberBody> = {}): Write {
    const { password = USUAL_PASSWORD } = more;
    const body = { username, service_id: 1, expires_at: FIRST_EXPIRY, ...more, password };
    this.#ledger.logins.set(person, { password, refused: [] });
    return keyed('post', '/api/subscribers', body, noteCustomer(person));
  }

  /** Each customer in the file has a password of their own. An import has no idempotency key. */
  import(names: readonly string[]): Write {
    const customers = names.map(plainCustomer);
    const lines = ['username,password,service_name,expires_at'];
    for (const name of names) {
      const password = `Cedar${String(this.next())}`;
      this.#ledger.logins.set(name, { password, refused: [] });
      lines.push(`${name},${password},Home,${FIRST_EXPIRY}`);
    }
    return async ({ panel, book }) => {
      const report = await importByApi(panel, lines.join('\n'));
      expect(report, JSON.stringify(report)).toMatchObject({ outcome: 'imported', counts: { added: names.length } });
      for (const customer of customers) book.set(customer.username, customer);
    };
  }

  async renew(desk: Desk, person: string): Promise<Write> {
    const { id } = await lookUp(desk, person);
    const { expires_at } = await desk.panel.expectOk(desk.panel.get<Renewal>(`/api/subscribers/${String(id)}/renewal`));
    return change(desk, person, { expires_at });
  }

  rename(desk: Desk, person: string): Promise<Write> {
    return change(desk, person, { username: `renamed-${String(this.next())}` });
  }

  annotate(desk: Desk, person: string): Promise<Write> {
    return change(desk, person, { note: `note ${String(this.next())}` });
  }

  async remove(desk: Desk, person: string): Promise<Write> {
    const { id, row_version } = await lookUp(desk, person);
    return keyed('delete', `/api/subscribers/${String(id)}`, { row_version }, ({ book }) => book.delete(person));
  }

  async bill(desk: Desk, person: string, amount = this.next()): Promise<Write> {
    const [{ invoices }, key] = [this.#ledger, `${person} ${String(amount)}`];
    const entry = invoices.get(key) ?? { party: person, amount, count: 0, status: 'open', numbers: new Map() };
    invoices.set(key, entry);
    const body = { subscriber_id: (await lookUp(desk, person)).id, amount_minor: amount };
    return keyed('post', '/api/invoices', body, ({ main }, { number }: { number: string }) => {
      entry.count = 1;
      entry.numbers.set(main, number);
    });
  }

  markPaid(desk: Desk, person: string, amount: number): Write {
    const entry = this.#ledger.invoices.get(`${person} ${String(amount)}`);
    const id = entry?.numbers.get(desk.main)?.replace(/^INV-0*/, '');
    if (entry === undefined || id === undefined) throw new Error(`${desk.main} has no such invoice of ${person}.`);
    return keyed('patch', `/api/invoices/${id}`, { row_version: 0, status: 'paid' }, () => (entry.status = 'paid'));
  }

  /** @param count how many payments of this amount there are with this one. */
  pay(amount = this.next(), count = 1, reseller = this.#resellers[amount % this.#resellers.length]): Write {
    const { id = 0, username = '' } = reseller ?? {};
    const entry = this.#ledger.payments.get(amount) ?? { party: username, amount, count: 0 };
    this.#ledger.payments.set(amount, entry);
    return keyed(
      'post',
      '/api/reseller-transactions',
      { reseller_id: id, amount_minor: amount, note: '' },
      () => (entry.count = count),
    );
  }

  /** Does random work. Only customers who were sold here are renamed and deleted, because the others sign in by their names. */
  async work(desk: Desk, count: number): Promise<void> {
    for (let done = 0; done < count; done += 1) {
      const act = this.#random.pick([
        'sell',
        'pay',
        'bill',
        'bill',
        'renew',
        'renew',
        'annotate',
        'rename',
        'remove',
      ] as const);
      const open = act === 'rename' || act === 'remove' ? /^sold/ : /^(sold|user)/;
      const person = this.#random.pick([...desk.book.keys()].filter((each) => open.test(each)));
      const write = act === 'sell' || act === 'pay' ? this[act]() : await this[act](desk, person);
      await write(desk);
      if (this.#random.below(10) < 1) await write(desk);
    }
  }
}
