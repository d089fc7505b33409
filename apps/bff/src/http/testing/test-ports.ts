/** For tests: small fakes of what sessions and the panel need. */
import type { UserRole } from '@proxpanel/contracts/roles';
import type { NodeFile } from '@proxpanel/cluster/ports/node-file';
import type { SignIn } from '@proxpanel/contracts/accounts/sessions';
import { createCredentialRules } from '@proxpanel/panel/sessions/credentials';
import type { Account, RevocationStore, SignInStore } from '@proxpanel/panel/ports';
import { makeServerKeys } from '@proxpanel/cluster/ports/server-keys';
import { random } from '@proxpanel/adapters/host/clock';
import { createRevocationList } from '@proxpanel/panel/sessions/revocation-list';
import { createSessions } from '@proxpanel/panel/sessions/session';

/** Of a server that never was in a cluster, but for what is given. */
export function fakeNodeFile(parts: Partial<NodeFile> = {}) {
  const standalone = { member_keys: makeServerKeys(), former_keys: [], membership: null };
  let file = { ...standalone, ...parts } as NodeFile;
  return {
    get: () => file,
    change(next: Partial<NodeFile>) {
      file = { ...file, ...next };
    },
  };
}

/** Sessions of one server, at a clock that stands, with accounts that a test may change. */
export function sessionsWith(file: Partial<NodeFile> = {}) {
  const clock = { ms: Date.UTC(2026, 10, 1) };
  const nodeFile = fakeNodeFile(file);
  const revocations = createRevocationList(() => clock.ms);
  const account = (username: string, role: UserRole): Account => ({
    username,
    role,
    createdAtMs: 0,
    sessionsFromMs: accounts.sessionsFromMs,
  });
  const accounts = {
    /** undefined: they were never read. */
    roles: { ann: 'reseller', admin: 'admin' } as Readonly<Record<string, UserRole>> | undefined,
    sessionsFromMs: 0,
    all: (): Account[] => Object.entries(accounts.roles ?? {}).map(([username, role]) => account(username, role)),
    get: (username: string) => accounts.all().find((each) => each.username === username),
    areKnown: (): boolean => accounts.roles !== undefined,
    untilCurrent: async () => undefined,
    refreshAfterMiss: async () => undefined,
  };
  const credentials = createCredentialRules({ isRevoked: revocations.has, takesWrites: () => true });
  const members = { untilKnown: () => Promise.resolve() };
  const untilMembersAreKnown = (): Promise<void> => members.untilKnown();
  const parts = { nodeFile, revocations, accounts, credentials, untilMembersAreKnown };
  const sessions = createSessions({ ...parts, clock: { nowMs: () => clock.ms }, random });
  return { clock, nodeFile, revocations, accounts, members, sessions };
}

/** Holds the end of each revoked session in `revoked`. */
export function revocationStore(revoked: Map<string, number>): RevocationStore {
  return {
    add: async (added) => {
      for (const { jti, endsAtMs } of added) revoked.set(jti, endsAtMs);
    },
    list: async () => [...revoked].map(([jti, endsAtMs]) => ({ jti, endsAtMs })),
  };
}

export function signInStore(): SignInStore {
  const stored = new Map<string, SignIn>();
  return {
    add: async (added) => {
      for (const signIn of added) stored.set(signIn.jti, signIn);
    },
    newestOf: async (username, limit) =>
      [...stored.values()]
        .filter((signIn) => signIn.username === username)
        .toReversed()
        .slice(0, limit),
    known: async (ids) => new Set(ids.filter((id) => stored.has(id))),
  };
}

/** A port of which only these methods are there: a test that calls another is told so. */
export function nothing<Port extends object>(methods: Partial<Port> = {}): Port {
  return new Proxy(methods, {
    get(target, name) {
      const method: unknown = Reflect.get(target, name);
      if (method === undefined) throw new Error(`This test's port has no ${String(name)}.`);
      return method;
    },
  }) as Port;
}
