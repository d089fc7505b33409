/** Compares both servers with the ledger. */
import { expect } from 'vitest';
import { invoiceNumberOf } from '@proxpanel/contracts/panel/records';
import { say } from '@proxpanel/testbed/bench-report';
import { waitUntilSettled } from '@proxpanel/testbed/pair';
import type { TestServer } from '@proxpanel/testbed/server';
import { linesOf } from '../support/lost-writes.ts';
import { expectSignIns } from './accounts.ts';
import type { PaidInvoice } from './double-work.ts';
import { plainCustomer } from './ledger.ts';
import { QUOTA_BYTES, SESSIONS, waitForReplay, type Provider } from './provider.ts';

export const FULL_SPEED = '5000k/20000k';
const SLOW_SPEED = '256k/512k';

export async function expectSpeeds({ ledger, tower }: Provider): Promise<void> {
  const speeds = [...tower.online.values()].map(
    (person) => `${person} ${(ledger.downloads.get(person) ?? 0) < QUOTA_BYTES ? FULL_SPEED : SLOW_SPEED}`,
  );
  await expect.poll(() => tower.readSpeeds(), { timeout: 180_000 }).toEqual(speeds);
}

export async function expectLedger(provider: Provider): Promise<void> {
  const { pair, ledger, tower } = provider;
  await expectSpeeds(provider);
  const { main, secondary } = await waitUntilSettled(pair);
  await waitForReplay(main, secondary);
  const { book, payments, invoices, downloads } = ledger;
  const untouched = Array.from({ length: SESSIONS }, (_, index) => `user${String(index + 1)}`).filter(
    (name) => !book.has(name),
  );
  const customers = [...book.values(), ...untouched.map(plainCustomer)];
  for (const server of [main, secondary]) {
    expectLines(
      await linesOf(
        server,
        `SELECT own.username, own.note, (extract(epoch FROM expires_at) * 1000)::bigint, host(fixed_ip::inet), users.username AS reseller
           FROM subscribers AS own LEFT JOIN users ON users.id = reseller_id`,
      ),
      customers.map(({ username, note, expires_at: at, fixed_ip: address, reseller_name: reseller }) =>
        [username, note, Date.parse(at), address, reseller].map(String).join(' '),
      ),
    );
    expectLines(
      await linesOf(
        server,
        'SELECT username, sum(download_bytes) FROM fup_counters JOIN subscribers ON id = subscriber_id GROUP BY 1',
      ),
      [...downloads].map(([person, bytes]) => `${book.get(person)?.username ?? person} ${String(bytes)}`),
    );
    expectLines(
      await linesOf(
        server,
        "SELECT username, open_sessions FROM subscribers WHERE open_sessions > 0 AND username NOT LIKE 'user%'",
      ),
      [...tower.online.values()].map((person) => `${String(book.get(person)?.username)} 1`),
    );
    const paid = await linesOf(
      server,
      'SELECT amount_minor, username FROM reseller_transactions JOIN users ON users.id = reseller_id',
    );
    const dueLines = [...payments].flatMap(([amount, { party, count }]) => {
      const line = `${String(amount)} ${party}`;
      return Array<string>(count === 0 ? Number(paid.includes(line)) : count).fill(line);
    });
    expect(paid.sort()).toEqual(dueLines.sort());
    await expectInvoices(provider, server);
    await expectRadiusPasswords(provider, server);
    await expectSignIns(ledger, server);
  }
  say(
    `as in the ledger: ${String(book.size)} customers, ${String(invoices.size)} invoices, ${String(payments.size)} payments, ${String(tower.online.size)} speeds, ${String(ledger.accounts.size)} accounts`,
  );
}

async function expectInvoices({ ledger: { book, invoices } }: Provider, server: TestServer): Promise<void> {
  const issued = await server.postgres.query<{ id: string; amount: number; status: string; username: string | null }>(
    'SELECT invoices.id, amount_minor::int AS amount, status, username FROM invoices LEFT JOIN subscribers ON subscribers.id = subscriber_id',
  );
  const due = [...invoices.values()].flatMap(({ party, amount, count, status, numbers }) => {
    // Nobody has seen the number of an unanswered invoice, and no other one has its amount.
    const unanswered = issued.find((each) => each.amount === amount);
    const number = count > 0 ? [...numbers.values()][0] : unanswered && invoiceNumberOf(unanswered.id);
    return number === undefined ? [] : [[number, amount, status, book.get(party)?.username].join(' ')];
  });
  expectLines(
    issued.map(({ id, amount, status, username }) => [invoiceNumberOf(id), amount, status, username].join(' ')),
    due,
  );
}

async function expectRadiusPasswords({ ledger: { book, logins }, tower }: Provider, server: TestServer): Promise<void> {
  const [found, expected]: [string[], string[]] = [[], []];
  for (const [person, { username, fixed_ip: address }] of book) {
    const login = logins.get(person);
    if (login === undefined) continue;
    for (const password of [login.password, ...login.refused]) {
      const accepted = address === null ? 'accepted' : `accepted ${address}`;
      found.push(`${username} ${password} ${await tower.tryPassword(server, username, password)}`);
      expected.push(`${username} ${password} ${password === login.password ? accepted : 'rejected'}`);
    }
  }
  expectLines(found, expected);
}

/** The admin has added the payment of an invoice. Its audit entry must also say who had marked it, where and when. */
export async function expectClerkInAudit({ pair, ledger }: Provider, paid: PaidInvoice): Promise<void> {
  const { main, secondary } = await waitUntilSettled(pair);
  await waitForReplay(main, secondary);
  const id = ledger.invoices
    .get(paid.key)
    ?.numbers.get(main.name)
    ?.replace(/^INV-0*/, '');
  const then: unknown = expect.toSatisfy(
    (at: string) => Date.parse(at) >= paid.fromMs && Date.parse(at) <= paid.untilMs,
  );
  for (const { postgres } of [main, secondary]) {
    expect(
      await postgres.query("SELECT actor, changes FROM audit_log WHERE entity = 'lost_row' AND entity_id = $1", [
        `invoices ${String(id)}`,
      ]),
    ).toMatchObject([{ actor: 'admin', changes: { done_by: paid.clerk, done_on: paid.server, done_at: then } }]);
  }
}

/** Shows only the first differences of thousands of distinct lines. */
function expectLines(found: readonly string[], expected: readonly string[]): void {
  const onlyIn = (one: readonly string[], other: ReadonlySet<string>) =>
    one.filter((line) => !other.has(line)).slice(0, 20);
  expect({ extra: onlyIn(found, new Set(expected)), missing: onlyIn(expected, new Set(found)) }).toEqual({
    extra: [],
    missing: [],
  });
}
