/** What the test knows from the answers that it got. Nothing here is read from a database. */
import type { ConflictChoice } from '@proxpanel/contracts/cluster/lost-rows';
import type { AuthenticatorApp } from '@proxpanel/testbed/authenticator-app';

export const FIRST_EXPIRY = '2040-01-01T00:00:00.000Z';
const PERIOD_MS = 720 * 3_600_000;

export interface Customer {
  readonly username: string;
  readonly note: string;
  readonly expires_at: string;
  readonly fixed_ip: string | null;
  readonly reseller_name: string | null;
}

export const plainCustomer = (username: string): Customer => ({
  username,
  note: '',
  expires_at: FIRST_EXPIRY,
  fixed_ip: null,
  reseller_name: null,
});

/** The customers as one server has acknowledged them, by their first name. */
export type Book = Map<string, Customer>;

interface Money {
  /** The reseller, or the customer's first name. */
  readonly party: string;
  readonly amount: number;
  /** How often it must exist. 0: no answer came, so it may exist once. */
  count: number;
}

interface Invoice extends Money {
  status: 'open' | 'paid';
  /** The number that each server has given to it, by the server's name. */
  readonly numbers: Map<string, string>;
}

export interface Login {
  readonly password: string;
  /** Earlier passwords, and those of a namesake. */
  readonly refused: readonly string[];
}

export interface Account extends Login {
  readonly factor?: { readonly app: AuthenticatorApp; readonly usedCode: string; readonly unusedCodes: string[] };
}

export interface Ledger {
  book: Book;
  /** By amount. */
  readonly payments: Map<number, Money>;
  /** By the customer's first name and the amount. */
  readonly invoices: Map<string, Invoice>;
  /** What the routers have reported, by the customer's first name. */
  readonly downloads: Map<string, number>;
  /** For RADIUS, by the customer's first name. */
  readonly logins: Map<string, Login>;
  /** The staff and the resellers who sign in to the panel, by name. */
  readonly accounts: Map<string, Account>;
}

/** The admin's choices, by field. `row`: between two whole versions, of which one may be a deletion. */
type Choices = Record<string, ConflictChoice>;

/** A decision that a repair must ask for, and the admin's answer. With neither choices nor values, the admin only agrees. */
export interface Question {
  readonly table: 'subscribers' | 'users';
  /** Each name that the row has had. */
  readonly names: readonly string[];
  readonly choices: Choices;
  /** What replaces the values that main has given to somebody else. */
  readonly instead?: Partial<Customer>;
}

const FIELDS = ['username', 'note', 'expires_at'] as const;

/** Returns the customers after a repair, and the questions that it must ask about them. */
export function mergeBooks(
  { base, old, main }: Record<'base' | 'old' | 'main', Book>,
  choose: (offered: ConflictChoice[]) => ConflictChoice,
): { book: Book; questions: Question[] } {
  const book: Book = new Map();
  const questions: Question[] = [];
  for (const person of new Set([...old.keys(), ...main.keys()])) {
    const versions = [base.get(person), old.get(person), main.get(person)] as const;
    const choices: Choices = {};
    const merged = mergeCustomer(...versions, (field, offered) => (choices[field] = choose(offered)));
    if (merged !== undefined) book.set(person, merged);
    const isDeleted = base.has(person) && !old.has(person) && main.has(person);
    if (isDeleted || Object.keys(choices).length > 0)
      questions.push({ table: 'subscribers', names: versions.flatMap((each) => each?.username ?? []), choices });
  }
  for (const [person, customer] of [...book].filter(([each]) => !base.has(each) && old.has(each))) {
    const others = [...book.values()].filter((each) => each !== customer);
    const isTaken = (field: keyof Customer): boolean =>
      customer[field] !== null && others.some((each) => each[field] === customer[field]);
    const instead = {
      ...(isTaken('username') ? { username: `${customer.username}-2` } : {}),
      ...(isTaken('fixed_ip') ? { fixed_ip: null } : {}),
    };
    if (Object.keys(instead).length === 0) continue;
    book.set(person, { ...customer, ...instead });
    questions.push({ table: 'subscribers', names: [customer.username], choices: {}, instead });
  }
  return { book, questions };
}

function mergeCustomer(
  base: Customer | undefined,
  old: Customer | undefined,
  main: Customer | undefined,
  ask: (field: string, offered: ConflictChoice[]) => ConflictChoice,
): Customer | undefined {
  if (old === base) return main;
  if (main === base) return old;
  if (old === undefined || main === undefined) return ask('row', ['old', 'main']) === 'old' ? old : main;
  const merged = { ...main };
  const expiries = [Date.parse(old.expires_at), Date.parse(main.expires_at)];
  const fewerRenewals = (Math.min(...expiries) - Date.parse(base?.expires_at ?? '')) / PERIOD_MS;
  const forExpiry: ConflictChoice[] = fewerRenewals > 1 ? ['renew_all'] : ['renew', 'old', 'main'];
  for (const field of FIELDS.filter((each) => old[each] !== base?.[each])) {
    const choice =
      main[field] === base?.[field] ? 'old' : ask(field, field === 'expires_at' ? forExpiry : ['old', 'main']);
    if (choice === 'old') merged[field] = old[field];
    // Each renewal of both sides was paid.
    if (choice === 'renew' || choice === 'renew_all')
      merged[field] = new Date(Math.max(...expiries) + fewerRenewals * PERIOD_MS).toISOString();
  }
  return merged;
}
