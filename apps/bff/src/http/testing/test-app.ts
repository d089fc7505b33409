/** For tests: the whole app behind a real listening server, with small fakes at the ports alone. */
import { createHash } from 'node:crypto';
import { Writable } from 'node:stream';
import type { LoginReply } from '@proxpanel/contracts/accounts/auth';
import type { UserRole } from '@proxpanel/contracts/roles';
import { endpoints, type EndpointName } from '@proxpanel/contracts/api/endpoints';
import { onTestFinished } from 'vitest';
import { VerificationFault, type PeerAuthPort } from '@proxpanel/cluster/ports/peer-ports';
import { Fault } from '@proxpanel/contracts/fault';
import type { Logger } from 'pino';
import { createClock, random } from '@proxpanel/adapters/host/clock';
import { createLogger } from '@proxpanel/adapters/log';
import { createAccountList, refreshingAfterChanges, type AccountList } from '@proxpanel/panel/accounts/account-list';
import { createCredentialRules } from '@proxpanel/panel/sessions/credentials';
import { createAccountLimits } from '@proxpanel/panel/accounts/account-limits';
import { hashPassword } from '@proxpanel/panel/accounts/password';
import { memorySubscribers } from '@proxpanel/panel/testing/memory-subscribers';
import type {
  AccountStore,
  BusinessCalendar,
  RadiusSettingsStore,
  ResellerStore,
  ServiceStore,
  StoredUser,
  UserStore,
} from '@proxpanel/panel/ports';
import { createRevocations } from '@proxpanel/panel/accounts/revocations';
import { createSecondFactors } from '@proxpanel/panel/accounts/second-factor';
import { createSignIns } from '@proxpanel/panel/accounts/sign-ins';
import { createColumnSeal } from '@proxpanel/panel/seal-column';
import { createSignInQueue } from '@proxpanel/panel/accounts/sign-in-queue';
import { registerAuthRoutes } from '../../routes/auth-routes.ts';
import { registerAboutRoutes } from '../../routes/about-routes.ts';
import { registerSubscriberRoutes } from '../../routes/subscriber-routes.ts';
import type { ReadChallenge } from '../acme-challenges.ts';
import { createApp, type App } from '../app.ts';
import type { ForwardedCall } from '../endpoints/call.ts';
import { createDevices, type Devices } from '../sessions/device-cookie.ts';
import type { RoleView } from '../load-balancer.ts';
import { RawReply } from '../endpoints/raw-reply.ts';
import type { WritesView } from '../read-only-guard.ts';
import { createRevocationList, type RevocationList } from '@proxpanel/panel/sessions/revocation-list';
import { startHttpServer, type HttpServer } from '../connections/server.ts';
import { createSessions, type Sessions } from '@proxpanel/panel/sessions/session';
import { fakeNodeFile, nothing, revocationStore, signInStore } from './test-ports.ts';
import type { ApiTokens } from '@proxpanel/panel/tokens/api-tokens';
import { createRelay, type RelayDeps } from '../forwarding/writes/relay.ts';
import { relayDeps } from './test-relay.ts';
import { memoryTokens } from './test-tokens.ts';

const clock = createClock();

export const PASSWORDS = { admin: 'correct horse battery', reseller: 'resell-them-all' } as const;
const hashes = {
  admin: hashPassword(PASSWORDS.admin),
  reseller: hashPassword(PASSWORDS.reseller),
  viewer: Promise.resolve(''),
  staff: Promise.resolve(''),
};

/** What a test may change while the server runs. */
export interface TestState {
  nowMs: number;
  writes: WritesView;
  role: RoleView;
  isSecondary: boolean;
  databaseFault: Fault | null;
  /** Who is a user, with his role now and whether he may sign in. */
  users: Record<UserRole, (Pick<StoredUser, 'role' | 'isActive'> & Partial<StoredUser>) | null>;
  accountsFromMainSince: string | null;
  forwarded: ForwardedCall[];
}

export interface TestApp {
  readonly url: string;
  readonly state: TestState;
  readonly app: App;
  readonly server: HttpServer;
  readonly sessions: Sessions;
  readonly apiTokens: ApiTokens;
  readonly browsers: Devices;
  readonly nodeFile: ReturnType<typeof fakeNodeFile>;
  /** What the database holds: the end of each revoked session. */
  readonly revoked: Map<string, number>;
  readonly list: RevocationList;
  readonly accounts: AccountList;
  readonly logLines: string[];
  signIn(username: keyof typeof PASSWORDS): Promise<string>;
  /** A JSON request; the reply's body is read as text. */
  ask(method: string, path: string, options?: AskOptions): Promise<Answer>;
}

export interface TestAppOptions {
  readonly webDist?: string;
  readonly readChallenge?: ReadChallenge;
  readonly logLevel?: 'trace';
  readonly trustedProxies?: string[];
  readonly peerAuth?: PeerAuthPort;
  readonly relay?: Partial<RelayDeps>;
  readonly encryptionKey?: string;
}

export interface AskOptions {
  readonly token?: string;
  readonly headers?: Readonly<Record<string, string>>;
  /** A string is sent as it is. */
  readonly body?: unknown;
}

export interface Answer {
  readonly status: number;
  readonly headers: Headers;
  readonly text: string;
  /** The body as JSON. */
  readonly json: any; // eslint-disable-line typescript/no-explicit-any -- a test says what it expects of it
}

/** `good` proves membership, `removed` a former one; a reply's signature says what it was made over. */
export const fakePeerAuth: PeerAuthPort = {
  async verify({ token }) {
    if (token === 'removed') {
      throw new VerificationFault('NODE_REMOVED', 'This server was removed.', { jti: 'j-removed', secret: 's' });
    }
    if (token !== 'good') throw new Fault('SECRET_MISMATCH', 'cluster secret mismatch');
    return { nodeId: 2, serverId: null, jti: 'j-good', secret: 's', usedPreviousSecret: false, startId: null };
  },
  signReply: async (peer, status, body) => signatureOf(peer.jti, status, body),
};

export function signatureOf(jti: string, status: number, body: string): string {
  return `${jti}.${String(status)}.${createHash('sha256').update(body).digest('hex')}`;
}

function startingState(): TestState {
  return {
    nowMs: Date.now(),
    writes: { allowed: true, mainApiUrl: null },
    role: { role: 'standalone', writable: true, streamingSecondary: false, databaseAnswers: true, lagBytes: null },
    isSecondary: false,
    databaseFault: null,
    users: {
      admin: { role: 'admin', isActive: true },
      reseller: { role: 'reseller', isActive: true },
      viewer: { role: 'viewer', isActive: true },
      staff: { role: 'staff', isActive: true },
    },
    accountsFromMainSince: null,
    forwarded: [],
  };
}

/** They are told to nobody and leave no file. */
function memoryRevocations(state: TestState, log: Logger) {
  const list = createRevocationList(() => state.nowMs);
  const revoked = new Map<string, number>();
  const revocations = createRevocations({
    cache: revocationStore(new Map()),
    file: { found: [], save: async () => undefined },
    list,
    database: revocationStore(revoked),
    tellMain: async () => undefined,
    spendOnMain: async () => true,
    mayStore: () => state.writes.allowed,
    nowMs: () => state.nowMs,
    log,
  });
  return { list, revoked, revocations };
}

function memorySignIns(state: TestState, sessions: Sessions, log: Logger) {
  const file = { found: [], save: async () => undefined };
  const deps = { file, tellMain: async () => undefined, isOpen: sessions.isOpen, nowMs: () => state.nowMs, log };
  return createSignIns({ ...deps, store: signInStore(), mayStore: () => state.writes.allowed });
}

/** Starts the app on a free port; stopped when the test ends. */
export async function startTestApp(options: TestAppOptions = {}): Promise<TestApp> {
  const state = startingState();
  const logLines: string[] = [];
  const log = createLogger(options.logLevel ?? 'info', collectInto(logLines));
  const nodeFile = fakeNodeFile();
  const { list, revoked, revocations } = memoryRevocations(state, log);
  const file = { found: [], save: async () => undefined };
  const accounts = createAccountList({
    users: userStore(state),
    revocations,
    untilMainIsAsked: () => Promise.resolve(),
    file,
    startTimer: clock.startTimer,
    log,
  });
  const credentials = createCredentialRules({ isRevoked: list.has, takesWrites: () => state.writes.allowed });
  const parts = { nodeFile, revocations: list, accounts, credentials, untilMembersAreKnown: () => Promise.resolve() };
  const sessions = createSessions({ ...parts, clock: { nowMs: () => state.nowMs }, random });
  const seal = createColumnSeal(options.encryptionKey ?? null);
  const browsers = createDevices(nodeFile, { nowMs: () => state.nowMs }, random);
  const apiTokens = memoryTokens(state, {
    accounts,
    credentials,
    mayStore: () => state.writes.allowed,
    revocations,
    log,
  });
  const app = createApp({
    keyedWrites: async (_request, write) => ({ reply: await write(), isReplay: false }),
    copyWait: { clock, takesWrites: () => state.writes.allowed, awaitCopy: async () => true },
    apiTokens,
    log,
    clock,
    random,
    sessions,
    browsers,
    peerAuth: options.peerAuth ?? fakePeerAuth,
    relay: createRelay(relayDeps(options.relay)),
    isSecondary: () => state.isSecondary,
    forwardToMain: async (call) => {
      state.forwarded.push(call);
      return RawReply.json({ from: 'main' });
    },
    webDist: options.webDist ?? '/nonexistent/web/dist',
    readChallenge: options.readChallenge ?? (() => Promise.resolve(null)),
    trustedProxies: options.trustedProxies ?? [],
    logHasSpace: () => true,
    writes: () => state.writes,
    roleView: () => state.role,
  });
  registerAuthRoutes(app.register, {
    nowMs: Date.now,
    ...refreshingAfterChanges({ users: userStore(state), resellers: nothing<ResellerStore>() }, accounts, revocations),
    accounts,
    credentials,
    commands: { in_panel: '' },
    accountLimits: createAccountLimits(Date.now),
    signInQueue: createSignInQueue(),
    secondFactors: createSecondFactors({ seal, revocations, nowMs: () => state.nowMs }),
    browsers,
    sessions,
    revocations,
    signIns: memorySignIns(state, sessions, log),
    accountsFromMainSince: () => state.accountsFromMainSince,
    writes: () => ({ allowed: state.writes.allowed, sentence: '', main_url: state.writes.mainApiUrl }),
    takesWrites: () => state.writes.allowed,
    termAsMain: () => (state.isSecondary ? null : 1),
    keepsSecrets: false,
    readTimeZone: () => Promise.resolve('UTC'),
  });
  registerSubscriberRoutes(app.register, {
    subscribers: memorySubscribers(() => state.databaseFault),
    services: nothing<ServiceStore>(),
    calendar: nothing<BusinessCalendar>(),
    radiusSettings: nothing<RadiusSettingsStore>(),
    resellers: nothing<ResellerStore>({ idOf: async () => 7 }),
    seal,
    nowMs: () => state.nowMs,
  });
  const { registeredNames } = app;
  registerAboutRoutes(app.register, { roleView: () => state.role, registeredNames, version: '9.9.9' });
  const server = await startHttpServer(app.app, { host: '127.0.0.1', port: 0, tls: null });
  onTestFinished(() => server.stop(1_000));
  const url = `http://127.0.0.1:${String(server.address.port)}`;
  const ask = (method: string, path: string, askOptions: AskOptions = {}) => askAt(url + path, method, askOptions);
  return {
    url,
    state,
    app,
    server,
    apiTokens,
    sessions,
    browsers,
    nodeFile,
    revoked,
    list,
    accounts,
    logLines,
    ask,
    signIn: (name) => signInAt(ask, name),
  };
}

/** Serves every row that has no handler yet with one that says which row it is. */
export function registerRemaining(app: App): void {
  const served = new Set(app.registeredNames());
  for (const name of Object.keys(endpoints) as EndpointName[]) {
    if (served.has(name)) continue;
    const handler = async () => RawReply.json({ served: name });
    app.register(name, handler);
  }
}

async function signInAt(ask: TestApp['ask'], username: keyof typeof PASSWORDS): Promise<string> {
  const answer = await ask('POST', '/api/auth/login', { body: { username, password: PASSWORDS[username] } });
  return (answer.json as LoginReply).token;
}

async function askAt(url: string, method: string, options: AskOptions): Promise<Answer> {
  const { body, token } = options;
  const response = await fetch(url, {
    method,
    redirect: 'manual',
    headers: {
      ...(body === undefined ? {} : { 'content-type': 'application/json' }),
      ...(token === undefined ? {} : { authorization: `Bearer ${token}` }),
      ...options.headers,
    },
    ...(body === undefined ? {} : { body: typeof body === 'string' ? body : JSON.stringify(body) }),
  });
  const text = await response.text();
  const isJson = response.headers.get('content-type')?.startsWith('application/json') === true && text !== '';
  return {
    status: response.status,
    headers: response.headers,
    text,
    json: isJson ? (JSON.parse(text) as unknown) : null,
  };
}

function collectInto(lines: string[]): Writable {
  return new Writable({
    write(chunk: Buffer, _encoding, done) {
      lines.push(chunk.toString());
      done();
    },
  });
}

function userStore(state: TestState): UserStore & AccountStore {
  async function list(): Promise<StoredUser[]> {
    if (state.databaseFault !== null) throw state.databaseFault;
    const filled = (['admin', 'reseller', 'staff', 'viewer'] as const).map(async (username) => {
      const defaults = {
        username,
        createdAtMs: 0,
        sessionsFromMs: 0,
        secondFactor: null,
        passwordHash: await hashes[username],
      };
      const user = state.users[username];
      return user === null ? [] : [{ ...defaults, ...user }];
    });
    return (await Promise.all(filled)).flat();
  }
  const findByName = async (name: string) => (await list()).find(({ username }) => username === name) ?? null;
  return {
    list,
    findByName,
    async change(username, change) {
      const user = await findByName(username);
      if (user === null) throw new Fault('NOT_FOUND', 'There is no such user.');
      const sessionsFromMs = (Math.floor(Math.max(state.nowMs, user.sessionsFromMs) / 1000) + 1) * 1000;
      const changed = { ...user, ...change, role: change.role ?? user.role, sessionsFromMs };
      state.users[username as keyof typeof PASSWORDS] = changed;
      return changed;
    },
    insert: async () => {
      throw new Fault('DUPLICATE', 'There is such a user.');
    },
    count: async () => 2,
    accounts: async () => (await list()).filter(({ isActive }) => isActive),
  };
}
