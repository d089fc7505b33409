/** Connects what decides who may use the panel: accounts, sessions, revocations and API tokens. */
import type { Logger } from 'pino';
import type { Environment } from '@proxpanel/adapters/environment/environment';
import { openAccountFile } from '@proxpanel/adapters/host/state/account-file';
import { openListFile } from '@proxpanel/adapters/host/state/list-file';
import { openRevocationFile } from '@proxpanel/adapters/host/state/revocation-file';
import type { Connections } from '@proxpanel/adapters/postgres/connections/connection';
import { createTokenStore } from '@proxpanel/adapters/postgres/panel-store/api-tokens';
import { createRevocationStore } from '@proxpanel/adapters/postgres/panel-store/revocations';
import { createSignInStore } from '@proxpanel/adapters/postgres/panel-store/sign-ins';
import { membersWithoutStaff } from '@proxpanel/adapters/postgres/panel-store/staff-offer';
import { createResellerStore, createUserStore } from '@proxpanel/adapters/postgres/panel-store/users';
import { createRevocationCache } from '@proxpanel/adapters/redis/panel-revocations';
import type { RedisConnection } from '@proxpanel/adapters/redis/redis-connection';
import type { LearnRevocations, MainsRevocations } from '@proxpanel/cluster/peers/fetch-revocations';
import type { ClockPort, NodeFilePort, RandomPort } from '@proxpanel/cluster/ports/ports';
import { storedTokenSchema } from '@proxpanel/contracts/accounts/api-tokens';
import { signInSchema, type Revocation, type SignIn } from '@proxpanel/contracts/accounts/sessions';
import type { HostCommands } from '@proxpanel/contracts/messages/host-commands';
import { createAccountList, refreshingAfterChanges } from '@proxpanel/panel/accounts/account-list';
import { createCredentialRules } from '@proxpanel/panel/sessions/credentials';
import { createAccountLimits } from '@proxpanel/panel/accounts/account-limits';
import { createRevocations, fromWire, toWire } from '@proxpanel/panel/accounts/revocations';
import { createSecondFactors } from '@proxpanel/panel/accounts/second-factor';
import { createSignInQueue } from '@proxpanel/panel/accounts/sign-in-queue';
import { createSignIns } from '@proxpanel/panel/accounts/sign-ins';
import type { ColumnSeal } from '@proxpanel/panel/seal-column';
import { createRevocationList } from '@proxpanel/panel/sessions/revocation-list';
import { createSessions } from '@proxpanel/panel/sessions/session';
import { createApiTokens } from '@proxpanel/panel/tokens/api-tokens';
import { createDevices } from '../http/sessions/device-cookie.ts';

export interface AccessSurroundings {
  readonly environment: Environment;
  readonly log: Logger;
  readonly clock: ClockPort;
  readonly random: RandomPort;
  readonly nodeFile: NodeFilePort;
  readonly connections: Connections;
  readonly commands: Pick<HostCommands, 'in_panel'>;
  /** Returns true when this server may take writes now. */
  readonly takesWrites: () => boolean;
  /** Tells main which sessions were signed out on this server. Does nothing when no other server is main. */
  readonly tellMain: (revocations: readonly Revocation[]) => Promise<void>;
  /** Returns false if main knows the code as used, and true when no other server is main. */
  readonly spendOnMain: (code: Revocation) => Promise<boolean>;
  /** Tells main which sessions have begun on this server. Does nothing when no other server is main. */
  readonly tellMainOfSignIns: (signIns: readonly SignIn[]) => Promise<void>;
  readonly untilMembersAreKnown: () => Promise<void>;
  readonly followMainsRevocations: (learn: LearnRevocations) => MainsRevocations;
}

/** @throws Fault HOST_FAULT if STATE_DIR cannot be used. */
export async function openAccess(surroundings: AccessSurroundings, redis: RedisConnection, seal: ColumnSeal) {
  const { environment, log, clock, random, nodeFile, takesWrites, untilMembersAreKnown } = surroundings;
  const { nowMs, startTimer } = clock;
  const { panel, cluster } = surroundings.connections;
  const inStateDir = { stateDir: environment.stateDir, log };
  const common = { mayStore: takesWrites, nowMs, startTimer, log };
  const list = createRevocationList(nowMs);
  const revocations = createRevocations({
    ...common,
    list,
    database: createRevocationStore(panel),
    cache: createRevocationCache(redis, nowMs),
    file: await openRevocationFile(inStateDir),
    tellMain: (revoked) => surroundings.tellMain(revoked.map(toWire)),
    spendOnMain: (code) => surroundings.spendOnMain(toWire(code)),
  });
  const mainsRevocations = surroundings.followMainsRevocations((sent) => revocations.learnFromMain(sent.map(fromWire)));
  const users = createUserStore(panel);
  const accounts = createAccountList({
    ...common,
    users,
    revocations,
    untilMainIsAsked: mainsRevocations.untilFetched,
    file: await openAccountFile(inStateDir),
  });
  const credentials = createCredentialRules({ isRevoked: list.has, takesWrites });
  const sessions = createSessions({
    nodeFile,
    clock,
    random,
    revocations: list,
    accounts,
    credentials,
    untilMembersAreKnown,
  });
  return {
    ...refreshingAfterChanges({ users, resellers: createResellerStore(panel) }, accounts, revocations),
    accounts,
    credentials,
    commands: surroundings.commands,
    membersWithoutStaff: () => membersWithoutStaff(cluster, nodeFile),
    sessions,
    revocations,
    mainsRevocations,
    signIns: createSignIns({
      ...common,
      store: createSignInStore(panel),
      file: await openListFile({ ...inStateDir, name: 'sign-ins', entry: signInSchema }),
      tellMain: surroundings.tellMainOfSignIns,
      isOpen: sessions.isOpen,
    }),
    apiTokens: createApiTokens({
      ...common,
      store: createTokenStore(panel),
      file: await openListFile({ ...inStateDir, name: 'api-tokens', entry: storedTokenSchema }),
      accounts,
      credentials,
      revocations,
      random,
    }),
    secondFactors: createSecondFactors({ seal, revocations, nowMs }),
    signInQueue: createSignInQueue(),
    accountLimits: createAccountLimits(nowMs),
    browsers: createDevices(nodeFile, clock, random),
  };
}
