/** What staff do on both sides of a split, besides what chance brings, and what the repair must then ask. */
import type { Reseller } from '@proxpanel/contracts/panel/resellers';
import type { TestServer } from '@proxpanel/testbed/server';
import { changePassword, hire, passwordAt, sitDown, turnOnSecondFactor } from './accounts.ts';
import type { Expected } from './admin.ts';
import type { Account, Book, Question } from './ledger.ts';
import type { Provider } from './provider.ts';
import type { Desk } from './staff.ts';

const IMPORTED = 120;
const BILLED_OF_IMPORTED = 40;
/** What the two sides do to one customer. */
const CLASHES = [
  ['renew', 'annotate'],
  ['renew', 'renew'],
  ['rename', 'rename'],
  ['remove', 'renew'],
  ['renew', 'remove'],
  ['remove', 'bill'],
  ['bill', 'remove'],
  ['remove', 'remove'],
] as const;

interface Split {
  /** The old main's first. */
  readonly desks: readonly [Desk, Desk];
  /** The one whose rows will be in the list. */
  readonly loser: Desk;
  /** Gives each split its own people. */
  readonly named: (role: string) => string;
}

/** An invoice that a clerk has marked as paid on the losing side. */
export interface PaidInvoice {
  /** In the ledger. */
  readonly key: string;
  readonly clerk: string;
  readonly server: string;
  readonly fromMs: number;
  readonly untilMs: number;
}

/** Adds the customers and the staff that both sides will have. */
export async function prepareSplit(
  { pair, staff, deskAt }: Provider,
  main: TestServer,
  named: Split['named'],
): Promise<void> {
  const desk = deskAt(main, main);
  for (const role of ['repeated', 'gone', 'loyal', ...CLASHES.map((acts) => acts.join('-'))]) {
    await staff.sell(named(role))(desk);
    await (
      await staff.bill(desk, named(role))
    )(desk);
  }
  const onEachSide = [pair.one, pair.other].flatMap(({ name }) => [`clerk-${name}`, `careful-${name}`]);
  for (const role of ['traveller', ...onEachSide]) await hire(main, desk, named(role));
}

/** `base`: the customers that both sides have in common. */
export async function workOnBothSides(
  provider: Provider,
  split: Split,
): Promise<Expected & { base: Book; paid: PaidInvoice }> {
  const { staff, ledger } = provider;
  const { desks, loser, named } = split;
  const [one, other] = desks;
  const base = new Map(ledger.book);
  const imported = Array.from({ length: IMPORTED }, (_, index) => named(`imported-${String(index + 1)}`));
  const repeated = [
    staff.pay(),
    staff.sell(named('twin')),
    await staff.bill(one, named('repeated')),
    await staff.renew(one, named('repeated')),
    await staff.remove(one, named('gone')),
    staff.import(imported),
  ];
  for (const write of repeated) for (const desk of desks) await write(desk);
  for (const [person, customer] of one.book) for (const book of [base, other.book]) book.set(person, customer);
  for (const desk of desks) await (await staff.bill(desk, named('twin')))(desk);

  const longStanding = [...base.keys()].filter((person) => person.startsWith('user'));
  const { invoices, paid } = await runBilling(provider, split, [
    ...imported.slice(0, BILLED_OF_IMPORTED),
    ...longStanding,
  ]);
  await changeCustomers(provider, split);
  await sellTwice(provider, split);
  const payments = await payTwice(provider, desks);
  const questions = await changeAccounts(provider, split);
  // Main has the key of the twin's sale, but not that of the later change. So it only suspects a duplicate.
  const subscribers = [...imported, named('twin')].map((person) => loser.book.get(person)?.username ?? '');
  return { base, paid, questions, groups: { subscribers, invoices, reseller_transactions: payments } };
}

/** Each side's clerk issues the same invoices, and marks another one of them as paid. */
async function runBilling({ staff }: Provider, { desks, loser, named }: Split, people: readonly string[]) {
  const amount = staff.next();
  const keyOf = (person: string): string => `${person} ${String(amount)}`;
  const markPaid = async (desk: Desk, person = ''): Promise<PaidInvoice> => {
    const clerk = named(`clerk-${desk.main}`);
    const [own, fromMs] = [await sitDown(desk, clerk), Date.now()];
    await staff.markPaid(desk, person, amount)(own);
    return { key: keyOf(person), clerk, server: desk.main, fromMs, untilMs: Date.now() };
  };
  for (const desk of desks) for (const person of people) await (await staff.bill(desk, person, amount))(desk);
  await markPaid(desks[0] === loser ? desks[1] : desks[0], people[1]);
  return { invoices: people.map(keyOf), paid: await markPaid(loser, people[0]) };
}

async function changeCustomers({ staff }: Provider, { desks, named }: Split): Promise<void> {
  type Acts = readonly (typeof CLASHES)[number][number][];
  const changes: [role: string, onOne: Acts, onOther: Acts][] = [
    ['twin', ['renew'], ['annotate']],
    ['loyal', ['renew', 'renew'], ['renew', 'renew']],
    ['imported-1', ['renew'], []],
    ['imported-2', [], ['renew']],
    ['imported-3', ['renew'], ['renew']],
    ['imported-4', ['rename'], []],
    ['imported-5', [], ['rename']],
    ...CLASHES.map(([first, second]): [string, Acts, Acts] => [`${first}-${second}`, [first], [second]]),
  ];
  for (const [role, ...acts] of changes) {
    for (const side of [0, 1] as const)
      for (const act of acts[side]) await (await staff[act](desks[side], named(role)))(desks[side]);
  }
}

/** One name goes to two people, and one fixed address to two others. */
async function sellTwice({ staff, ledger }: Provider, { desks, named }: Split): Promise<void> {
  const count = staff.next();
  const [name, address] = [named('popular'), ['100.65', Math.floor(count / 100), (count % 100) + 1].join('.')];
  for (const desk of desks) {
    const [person, password] = [`${name} of ${desk.main}`, passwordAt(desk, name)];
    await staff.sell(name, person, { password })(desk);
    await (
      await staff.bill(desk, person)
    )(desk);
    const refused = desks.filter((each) => each !== desk).map((each) => passwordAt(each, name));
    ledger.logins.set(person, { password, refused });
    await staff.sell(named(`shop-${desk.main}`), undefined, { fixed_ip: address })(desk);
  }
}

/** One payment that was typed on both servers, and two equal payments. Returns the reseller and the amount of each. */
async function payTwice({ staff, ledger }: Provider, desks: Split['desks']): Promise<string[]> {
  const lines = [];
  for (const count of [1, 2]) {
    const amount = staff.next();
    for (const desk of desks) await staff.pay(amount, count)(desk);
    lines.push(`${String(ledger.payments.get(amount)?.party)} ${String(amount)}`);
  }
  return lines;
}

/** Notes in the ledger how each account must be after the repair. */
async function changeAccounts(provider: Provider, { desks, loser, named }: Split): Promise<Question[]> {
  const { accounts } = provider.ledger;
  const questions: Question[] = [];
  for (const desk of desks) {
    for (const [role, change] of [
      ['clerk', changePassword],
      ['careful', turnOnSecondFactor],
    ] as const) {
      const name = named(`${role}-${desk.main}`);
      accounts.set(name, await change(desk, name));
      if (desk === loser) questions.push({ table: 'users', names: [name], choices: {} });
    }
  }
  // The admin keeps one side's traveller and the other side's reseller. So each gets both answers in a week.
  const [one, other] = desks;
  for (const [name, change, kept, dropped] of [
    [named('traveller'), changePassword, one, other],
    [named('reseller'), (desk: Desk, username: string) => addReseller(provider, desk, username), other, one],
  ] as const) {
    const [{ password, refused }, lost] = [await change(kept, name), await change(dropped, name)];
    accounts.set(name, { password, refused: [...refused, lost.password] });
    questions.push({ table: 'users', names: [name], choices: { row: kept === loser ? 'old' : 'main' } });
  }
  return questions;
}

/** The new reseller pays, and gets a first customer. */
async function addReseller({ staff }: Provider, desk: Desk, username: string): Promise<Account> {
  const [{ panel }, password] = [desk, passwordAt(desk, username)];
  const reseller = await panel.expectOk(
    panel.post<Reseller>('/api/resellers', { username, display_name: 'East', password }),
  );
  await staff.pay(staff.next(), 1, reseller)(desk);
  await staff.sell(`of-${username}-${desk.main}`, undefined, { reseller_id: reseller.id })(desk);
  return { password, refused: [] };
}
