/**
 * Records each session when it begins, so that people can list and end their sessions (docs/panel.md#sessions). Sessions are
 * signed tokens, and are valid without this record.
 *
 * Only main writes to PostgreSQL. A secondary keeps its new sessions in a file, and sends them to main until they are in its
 * own copy of main's database. So the list is complete after a failover, too.
 */
import { SESSION_LIFETIME_MS } from '@proxpanel/contracts/accounts/session-lifetimes';
import { SIGN_INS_PER_CALL, type OpenSession, type SignIn } from '@proxpanel/contracts/accounts/sessions';
import type { ReplyOf } from '@proxpanel/contracts/api/endpoints';
import { Fault } from '@proxpanel/contracts/fault';
import type { Logger } from 'pino';
import type { SessionUser } from '../sessions/session.ts';
import type { SignInFile, SignInStore } from '../ports.ts';
import { withTimeLimit } from '../time-limit.ts';
import { createAttempts, type Attempt, type WithFailure } from './attempts.ts';
import { createFileSaver } from './file-saver.ts';

/** A list has at most this many sessions. A program may sign in for each of its calls. */
const LISTED = 100;
/** The longest time that a person has to wait for the record when signing in. */
const STORE_LIMIT_MS = 1_000;

type SessionList = ReplyOf<'listSessions'>;

export interface SignIns extends WithFailure {
  /** Records a new session. Also resolves if it cannot be stored anywhere now. `synchronize` tries this again. */
  note(signIn: SignIn): Promise<void>;
  /** Only on main: stores the new sessions of a secondary. Faults: READ_ONLY, DATABASE_DOWN. */
  take(signIns: readonly SignIn[]): Promise<void>;
  /** Stores new sessions that could not be stored before, or sends them to main. Called every second. */
  synchronize(canAskDatabase: boolean): Promise<void>;
  /** Returns the open sessions of a person. `current`: the session of the person who asks. Faults: DATABASE_DOWN. */
  list(username: string, current: Pick<SessionUser, 'username' | 'jti' | 'sessionEndsAtMs'>): Promise<SessionList>;
  /** Finds an open session of this person. Faults: NOT_FOUND, DATABASE_DOWN. */
  find(username: string, id: string): Promise<{ jti: string; sessionEndsAtMs: number }>;
}

export interface SignInsDeps {
  readonly store: SignInStore;
  readonly file: SignInFile;
  /** Returns true when this server may write to PostgreSQL. */
  readonly mayStore: () => boolean;
  /** Sends new sessions to main, at most SIGN_INS_PER_CALL. Rejects with the fault of the call. */
  readonly tellMain: (signIns: readonly SignIn[]) => Promise<void>;
  /** Returns false if the session has ended, for example because its person was switched off. */
  readonly isOpen: (signIn: SignIn) => boolean;
  readonly nowMs: () => number;
  readonly log: Pick<Logger, 'warn' | 'info'>;
}

export function createSignIns(deps: SignInsDeps): SignIns {
  const { store, mayStore, isOpen } = deps;
  const attempt = createAttempts(deps.log, {
    fails: 'storing new sessions failed; they are valid, but other servers do not list them',
    works: 'storing new sessions works again',
  });
  const waiting = createWaiting(deps, attempt);

  async function storeWaiting(): Promise<void> {
    const signIns = waiting.all();
    const isStored = await attempt('PostgreSQL', async () => {
      await withTimeLimit(STORE_LIMIT_MS, store.add(signIns));
      return true;
    });
    if (isStored === true) waiting.remove(signIns);
  }
  const sendWaiting = () =>
    attempt('main', async () => {
      const signIns = waiting.all();
      for (let start = 0; start < signIns.length; start += SIGN_INS_PER_CALL)
        await deps.tellMain(signIns.slice(start, start + SIGN_INS_PER_CALL));
    });

  async function openSessions(username: string): Promise<{ found: SignIn[]; hasMore: boolean }> {
    const stored = await store.newestOf(username, LISTED);
    const ids = new Set(stored.map(({ jti }) => jti));
    const others = waiting.all().filter((each) => each.username === username && !ids.has(each.jti));
    return { found: [...others, ...stored].filter(isOpen), hasMore: stored.length === LISTED };
  }

  return {
    failure: () => (waiting.all().length > 0 ? attempt.failure() : undefined),
    async note(signIn) {
      waiting.add(signIn);
      // The person does not wait for main, which may be lost. The file has the session, and `synchronize` sends it again.
      if (mayStore()) await storeWaiting();
      else void sendWaiting();
      await waiting.save();
    },
    async take(signIns) {
      if (!mayStore()) throw new Fault('READ_ONLY', 'This server is not main, or takes no writes now.');
      await store.add(signIns);
    },
    async synchronize(canAskDatabase) {
      waiting.removeEnded();
      if (waiting.all().length > 0 && mayStore()) await storeWaiting();
      else if (waiting.all().length > 0) {
        await sendWaiting();
        if (canAskDatabase) {
          const known = await attempt('PostgreSQL', () => store.known(waiting.all().map(({ jti }) => jti)));
          waiting.remove(waiting.all().filter(({ jti }) => known?.has(jti) === true));
        }
      }
      await waiting.save();
    },
    async list(username, { username: caller, jti, sessionEndsAtMs }) {
      const { found, hasMore } = await openSessions(username);
      const sessions = found.map((signIn) => openSessionOf(signIn, signIn.jti === jti));
      const isComplete = username !== caller || sessions.some((session) => session.is_current);
      // An older version may have begun this session, and recorded nothing.
      const own = { id: jti, began_at: beginOf(sessionEndsAtMs), address: null, browser: null, system: null };
      return { sessions: isComplete ? sessions : [{ ...own, is_current: true }, ...sessions], has_more: hasMore };
    },
    async find(username, id) {
      const signIn = (await openSessions(username)).found.find(({ jti }) => jti === id);
      if (signIn === undefined) throw new Fault('NOT_FOUND', 'There is no such session, or it has ended.');
      return { jti: signIn.jti, sessionEndsAtMs: Date.parse(signIn.expires_at) };
    },
  };
}

function openSessionOf({ jti, expires_at: end, address, browser, system }: SignIn, isCurrent: boolean): OpenSession {
  return { id: jti, began_at: beginOf(Date.parse(end)), address, browser, system, is_current: isCurrent };
}

function beginOf(sessionEndsAtMs: number): string {
  return new Date(sessionEndsAtMs - SESSION_LIFETIME_MS).toISOString();
}

/** The new sessions that are not yet certainly in the local database. A file has them, too. */
function createWaiting({ file, nowMs }: SignInsDeps, attempt: Attempt) {
  const byId = new Map(file.found.map((signIn) => [signIn.jti, signIn]));
  const save = createFileSaver(file, attempt);
  return {
    all: () => [...byId.values()],
    add: (signIn: SignIn) => void byId.set(signIn.jti, signIn),
    remove(signIns: readonly SignIn[]) {
      for (const { jti } of signIns) byId.delete(jti);
    },
    removeEnded() {
      for (const { jti, expires_at: end } of byId.values()) if (Date.parse(end) <= nowMs()) byId.delete(jti);
    },
    save: () => save([...byId.values()]),
  };
}
