/**
 * Revokes sessions when their users sign out. This server then refuses them at once, because of a list in memory.
 * PostgreSQL, Redis and a file of this server also keep each revocation, until the session would have ended anyway. So a
 * revoked session does not become valid again after a restart, after the loss of Redis's data, or after a failover
 * (docs/panel.md#sessions).
 *
 * Only main writes to PostgreSQL and Redis. A secondary keeps its revocations in its file, and sends them to main. Main's
 * reply alone is not enough, because main may be lost before it has replicated them. So the secondary sends them again and
 * again, until it finds them in its own copy of main's database. If a server's database was replaced by a copy of main's, it
 * gets its missing revocations back in the same way. A server that returns also fetches main's list from main's panel
 * (docs/safety.md#returning-servers).
 */
import { REVOCATIONS_PER_CALL, REVOCATIONS_PER_PAGE, type Revocation } from '@proxpanel/contracts/accounts/sessions';
import pTimeout from 'p-timeout';
import type { Logger } from 'pino';
import { Fault } from '@proxpanel/contracts/fault';
import type { RevocationList } from '../sessions/revocation-list.ts';
import type { SessionUser } from '../sessions/session.ts';
import type { RevocationFile, RevocationStore, RevokedSession } from '../ports.ts';
import { LONGEST_REVOCATION_MS } from '../revocation-ids.ts';
import { withTimeLimit } from '../time-limit.ts';
import { createAttempts, type Attempt, type WithFailure } from './attempts.ts';
import { createFileSaver } from './file-saver.ts';

export interface Revocations extends WithFailure {
  /**
   * Refuses the session from now on. Also resolves if the revocation cannot be stored anywhere now. `synchronize` tries this
   * again later.
   */
  revoke(session: Pick<SessionUser, 'jti' | 'sessionEndsAtMs'>): Promise<void>;
  /**
   * Uses up something that is valid only once, such as a code of an app. Returns false if it was used before, on any server.
   * It is stored like a revoked session. Main decides, so that two servers cannot both accept it. If main does not answer, this server
   * goes by what it knows, because an admin must be able to sign in while main is lost.
   *
   * @param id a UUID that is calculated from the thing.
   */
  spend(id: string, endsAtMs: number): Promise<boolean>;
  /** Only on main: its part of a secondary's `spend`. */
  spendForMember(code: RevokedSession): Promise<boolean>;
  /** Returns true if `spend` has used this up. Knows other servers' uses about a second later. */
  isSpent(id: string): boolean;
  /**
   * Only on main: stores the revocations of a secondary. Resolves when they are in the database. Faults: READ_ONLY,
   * DATABASE_DOWN.
   */
  take(revoked: readonly RevokedSession[]): Promise<void>;
  /** Refuses what main has revoked from now on. `synchronize` writes it to this server's file. */
  learnFromMain(revoked: readonly RevokedSession[]): void;
  /** Returns the revocations whose ids follow `after`, at most REVOCATIONS_PER_PAGE. Works without the databases too. */
  readPage(after: string | null): Promise<Page>;
  /** The part of `synchronize` for which a person may wait: reads both databases, and on main fills Redis. Never rejects. */
  refresh(): Promise<void>;
  /**
   * Reads the revocations of other servers. Stores missing revocations in the databases, or sends them to main. Called
   * every few seconds. Returns the number of revoked sessions.
   */
  synchronize(canAskDatabase: boolean): Promise<number>;
}

interface Page {
  readonly revoked: readonly RevokedSession[];
  /** `after` for the next page. null: there is none. */
  readonly next: string | null;
}

export interface RevocationDeps {
  readonly list: RevocationList;
  readonly database: RevocationStore;
  readonly cache: RevocationStore;
  readonly file: RevocationFile;
  /**
   * Returns true when this server may write to PostgreSQL and Redis. A fenced main may not: it must stay read-only, and the
   * other servers no longer copy its writes.
   */
  readonly mayStore: () => boolean;
  /**
   * Sends revocations to main, at most REVOCATIONS_PER_CALL. Does nothing when no other server is main. Rejects with the
   * fault from main, or with the fault of the connection.
   */
  readonly tellMain: (revoked: readonly RevokedSession[]) => Promise<void>;
  /** Returns false if main knows this as used, and true when no other server is main. Rejects like `tellMain`, within 2 s. */
  readonly spendOnMain: (code: RevokedSession) => Promise<boolean>;
  readonly nowMs: () => number;
  readonly log: Pick<Logger, 'warn' | 'info'>;
}

/** The longest time that a person has to wait for PostgreSQL here. */
const STORE_LIMIT_MS = 2_000;
/** People wait only 3 s on the server that asks for the list. If a database hangs, the list in memory must still reach it. */
const PAGE_REFRESH_LIMIT_MS = 500;

/** Returns the form in which members send a revocation to each other. */
export function toWire({ jti, endsAtMs }: RevokedSession): Revocation {
  return { jti, expires_at: new Date(endsAtMs).toISOString() };
}

export function fromWire({ jti, expires_at: end }: Revocation): RevokedSession {
  return { jti, endsAtMs: Date.parse(end) };
}

export function createRevocations(deps: RevocationDeps): Revocations {
  const { list, database, cache, mayStore } = deps;
  const attempt = createAttempts(deps.log, {
    fails: 'synchronizing revoked sessions failed; this server still refuses them',
    works: 'synchronizing revoked sessions works again',
  });
  const own = createOwnCopy(deps, attempt);

  async function storeInDatabase(revoked: readonly RevokedSession[]): Promise<void> {
    await withTimeLimit(STORE_LIMIT_MS, database.add(revoked));
    for (const { jti } of revoked) own.inDatabase.add(jti);
  }

  async function sendToMain(revoked: readonly RevokedSession[]): Promise<void> {
    for (const batch of batchesOf(revoked)) await deps.tellMain(batch);
  }

  async function revoke({ jti, sessionEndsAtMs }: Pick<SessionUser, 'jti' | 'sessionEndsAtMs'>): Promise<void> {
    const revoked = [{ jti, endsAtMs: sessionEndsAtMs }];
    list.add(jti, sessionEndsAtMs);
    if (!mayStore()) {
      await Promise.all([own.save(), attempt('main', () => sendToMain(revoked))]);
      return;
    }
    await Promise.all([
      attempt('PostgreSQL', () => storeInDatabase(revoked)),
      attempt('Redis', () => cache.add(revoked)),
    ]);
    if (!own.inDatabase.has(jti)) await own.save();
  }

  const readDatabase = () => attempt('PostgreSQL', () => withTimeLimit(STORE_LIMIT_MS, database.list()));

  /** Reads Redis while `reading` reads the database. On main, gives Redis what it lacks. Returns the database's ids. */
  async function exchange(reading: Promise<RevokedSession[] | null> | null): Promise<Set<string> | null> {
    // Each answer counts at once, because the other store may hang.
    const learnFrom = async (asked: typeof reading) => learn(list, await asked);
    const [held, cached] = await Promise.all([learnFrom(reading), learnFrom(attempt('Redis', () => cache.list()))]);
    if (mayStore())
      for (const batch of batchesOf(lacking(list, cached))) await attempt('Redis', () => cache.add(batch));
    return held;
  }

  return {
    revoke,
    failure: attempt.failure,
    refresh: async () => void (await exchange(readDatabase())),
    ...createSpending(deps, { attempt, revoke, own, readDatabase }),
    isSpent: (id) => list.has(id),
    learnFromMain: (sent) => void learnFromMember(deps, sent),
    async readPage(after) {
      // The list in memory may lack a change that the command line has just made, or one from before this panel's start.
      if (after === null)
        await pTimeout(exchange(readDatabase()), { milliseconds: PAGE_REFRESH_LIMIT_MS, message: false });
      return pageOf(list, after);
    },
    async take(sent) {
      const revoked = learnFromMember(deps, sent);
      if (!mayStore()) throw new Fault('READ_ONLY', 'This server is not main, or takes no writes now.');
      await Promise.all([storeInDatabase(revoked), attempt('Redis', () => cache.add(revoked))]);
    },
    async synchronize(canAskDatabase) {
      const held = await exchange(canAskDatabase ? attempt('PostgreSQL', () => database.list()) : null);
      if (held !== null) own.inDatabase = held;
      if (mayStore()) {
        for (const batch of batchesOf(lacking(list, held))) await attempt('PostgreSQL', () => storeInDatabase(batch));
      } else {
        await attempt('main', () => sendToMain(lacking(list, own.inDatabase)));
      }
      await own.save();
      return list.living().length;
    },
  };
}

interface SpendingParts extends Pick<Revocations, 'revoke'> {
  readonly attempt: Attempt;
  readonly own: OwnCopy;
  readonly readDatabase: () => Promise<RevokedSession[] | null>;
}

function createSpending(
  deps: RevocationDeps,
  { attempt, revoke, own, readDatabase }: SpendingParts,
): Pick<Revocations, 'spend' | 'spendForMember'> {
  const { list } = deps;
  /** These are not in the list yet, because `synchronize` could send them to main before the question arrives. */
  const askingMain = new Set<string>();

  async function spendHere({ jti, endsAtMs }: RevokedSession): Promise<boolean> {
    if (list.has(jti)) return false;
    await revoke({ jti, sessionEndsAtMs: endsAtMs });
    return true;
  }

  async function askMain(code: RevokedSession): Promise<boolean> {
    try {
      return await deps.spendOnMain(code);
    } catch (error) {
      // A main with 2.2.0 lacks that route, but must learn of the code at once.
      if (!(error instanceof Fault && ['NOT_FOUND', 'BAD_REPLY'].includes(error.code))) throw error;
      await deps.tellMain([code]);
      return true;
    }
  }

  return {
    async spend(jti, endsAtMs) {
      // Another server may have used it a moment ago. Replication brings this sooner than the next synchronization.
      learn(list, await readDatabase());
      if (list.has(jti) || askingMain.has(jti)) return false;
      if (deps.mayStore()) return spendHere({ jti, endsAtMs });
      askingMain.add(jti);
      const isFirst = await attempt('main', () => askMain({ jti, endsAtMs }));
      list.add(jti, endsAtMs);
      askingMain.delete(jti);
      // If main has not answered, `synchronize` sends it later.
      await own.save();
      return isFirst ?? true;
    },
    spendForMember: ({ jti, endsAtMs }) =>
      spendHere({ jti, endsAtMs: Math.min(endsAtMs, deps.nowMs() + LONGEST_REVOCATION_MS) }),
  };
}

/** Adds what a store has to the list in memory. Returns the ids. null: the store did not answer. */
function learn(list: RevocationList, found: readonly RevokedSession[] | null): Set<string> | null {
  for (const { jti, endsAtMs } of found ?? []) list.add(jti, endsAtMs);
  return found === null ? null : new Set(found.map(({ jti }) => jti));
}

/** Adds what another server has sent to the list in memory, and returns it. That server's clock may be wrong. */
function learnFromMember({ list, nowMs }: RevocationDeps, sent: readonly RevokedSession[]): RevokedSession[] {
  const latestEnd = nowMs() + LONGEST_REVOCATION_MS;
  const revoked = sent.map(({ jti, endsAtMs }) => ({ jti, endsAtMs: Math.min(endsAtMs, latestEnd) }));
  learn(list, revoked);
  return revoked;
}

/** Pages go by id and not by position, so that an entry which expires between two pages hides no other. */
function pageOf(list: RevocationList, after: string | null): Page {
  const rest = list.living().filter(([jti]) => after === null || jti > after);
  rest.sort(([one], [other]) => (one < other ? -1 : 1));
  const revoked = rest.slice(0, REVOCATIONS_PER_PAGE).map(([jti, endsAtMs]) => ({ jti, endsAtMs }));
  return { revoked, next: rest.length > revoked.length ? (revoked.at(-1)?.jti ?? null) : null };
}

/**
 * Returns the revoked sessions that are missing in `held`. If `held` is null, the store has not told what it holds, and the
 * result is empty.
 */
function lacking(list: RevocationList, held: ReadonlySet<string> | null): RevokedSession[] {
  if (held === null) return [];
  return list.living().flatMap(([jti, endsAtMs]) => (held.has(jti) ? [] : [{ jti, endsAtMs }]));
}

interface OwnCopy {
  /** Ids of the revoked sessions that are certainly in the local database. */
  inDatabase: Set<string>;
  /** Writes the file if its content has changed. */
  save(): Promise<void>;
}

/** Copies the revocations from the file into the list in memory. Returns functions that keep the file up to date. */
function createOwnCopy({ list, file }: RevocationDeps, attempt: Attempt): OwnCopy {
  for (const { jti, endsAtMs } of file.found) list.add(jti, endsAtMs);
  const save = createFileSaver(file, attempt);
  const own: OwnCopy = {
    inDatabase: new Set(file.found.filter(({ stored }) => stored).map(({ jti }) => jti)),
    save: () => save(list.living().map(([jti, endsAtMs]) => ({ jti, endsAtMs, stored: own.inDatabase.has(jti) }))),
  };
  return own;
}

function batchesOf(revoked: readonly RevokedSession[]): RevokedSession[][] {
  const batches: RevokedSession[][] = [];
  for (let start = 0; start < revoked.length; start += REVOCATIONS_PER_CALL)
    batches.push(revoked.slice(start, start + REVOCATIONS_PER_CALL));
  return batches;
}
