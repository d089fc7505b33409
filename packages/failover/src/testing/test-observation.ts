/** Observations for the tests. They describe a healthy server, and each test changes only the facts that it is about. */
import type { CandidateView } from '../blockers/rule.ts';
import { decide } from '../decision/decide.ts';
import type { ActionKind, Decision } from '../decision/decision.ts';
import { notePosition, unknownEnd } from '../replication/end-of-wal.ts';
import {
  emptyMemory,
  type ArbiterFacts,
  type DatabaseFacts,
  type Memory,
  type Observation,
  type PeerFacts,
  type Policy,
  type SelfFacts,
} from '../decision/observation.ts';

export const NOW_MS = 1_000_000;
export const WALL_MS = 1_700_000_000_000;
/** The last known end of main's WAL. */
export const MAINS_END = 100_000_000n;

export interface Changes {
  readonly self?: Partial<SelfFacts>;
  readonly database?: Partial<DatabaseFacts>;
  readonly peer?: Partial<PeerFacts>;
  /** Adds a third server to the cluster, with these changes. */
  readonly otherPeer?: Partial<PeerFacts>;
  readonly peers?: readonly PeerFacts[];
  readonly arbiter?: Partial<ArbiterFacts> | null;
  readonly isolation?: Observation['isolation'];
  readonly policy?: Partial<Policy>;
  readonly memory?: Partial<Memory>;
}

const policy: Policy = {
  autoFailover: true,
  failoverAfterMs: 120_000,
  dbDownAfterMs: 3_000,
  durability: 'async',
  maxFailoverLagBytes: 64_000_000,
  maxFailoverLagMs: 30_000,
  unheardWritesMs: 35_000,
  maxAbsenceMs: 900_000,
  selfPromoteAfterMs: null,
  leaseTtlMs: 10_000,
  leaseMarginMs: 1_000,
};

const self: SelfFacts = {
  nodeId: 1,
  role: 'main',
  mainNodeId: 1,
  term: 5,
  version: '1.0.0',
  startedMs: NOW_MS - 600_000,
  fenced: false,
  standing: 'attached',
  cloning: false,
  operation: null,
  gateOpen: true,
  promisedUntilMs: null,
  handover: null,
  hold: null,
  lastFailover: null,
  lease: { renewedMs: NOW_MS - 500, ttlMs: 10_000, lost: false },
};

const database: DatabaseFacts = {
  state: 'writable',
  sinceMs: NOW_MS - 500_000,
  refusesConnections: false,
  walFlows: false,
  upstreamInRecovery: null,
  receivedLsn: MAINS_END,
  heldLsn: MAINS_END,
  replayedLsn: MAINS_END,
  mainsEnd: notePosition(unknownEnd('main'), MAINS_END, NOW_MS - 1_000),
  replay: { state: 'runs', lowerSettings: [] },
  standbySignal: true,
  guardAlive: true,
  startTried: false,
  canStart: false,
  synchronous: { nodeIds: [], recordedNodeIds: [], stalledSinceMs: null },
};

export const follower: PeerFacts = {
  nodeId: 2,
  heardMs: NOW_MS - 300,
  apiSilent: false,
  databaseAnsweredMs: null,
  databaseSilent: false,
  version: '1.0.0',
  term: 5,
  hasBeenMain: false,
  promotionIds: [],
  receivedLsn: MAINS_END,
  receivedAskedMs: NOW_MS - 350,
  walFlows: true,
  following: true,
  promiseAskedMs: null,
  promisedForMs: 10_000,
  confirmsMain: null,
  confirmAskedMs: null,
};

/** A lost main, as a secondary sees it. It has been silent for longer than any limit. */
const lostMain: PeerFacts = {
  ...follower,
  nodeId: 1,
  heardMs: NOW_MS - 200_000,
  apiSilent: true,
  databaseAnsweredMs: NOW_MS - 200_000,
  databaseSilent: true,
  hasBeenMain: true,
  walFlows: false,
  following: false,
};

const arbiter: ArbiterFacts = {
  heardMs: NOW_MS - 100,
  silent: false,
  lease: { nodeId: 1, term: 5 },
  term: 5,
  isMember: true,
  memberNodeIds: [1, 2],
  durability: null,
  forgotMs: null,
};

/** Returns the decision of a main that takes writes, with an arbiter and one secondary. */
export function asMain(changes: Changes = {}): Decision {
  const peers = changes.peers ?? [{ ...follower, ...changes.peer }, ...another(changes)];
  return run({ self, database, peers, arbiter }, changes, {});
}

/** Returns the decision of a secondary that has lost main long ago. Nothing speaks against its promotion. */
export function asSecondary(changes: Changes = {}): Decision {
  const { memory, policy: rules, ...observation } = candidateView(changes);
  return decide(observation, memory, rules);
}

/** Returns the observation of the same secondary, for a question to `whatBlocks`. */
export function candidateView(changes: Changes = {}): CandidateView {
  const peers = changes.peers ?? [{ ...lostMain, ...changes.peer }, ...another(changes)];
  const secondary: SelfFacts = { ...self, nodeId: 2, role: 'secondary', gateOpen: false, lease: null };
  const ended: ArbiterFacts = { ...arbiter, lease: null };
  const memory: Partial<Memory> = { leaseSeen: true, leaseAbsentMs: NOW_MS - 1_000 };
  const state: DatabaseFacts = { ...database, state: 'recovery', guardAlive: null };
  return view({ self: secondary, database: state, peers, arbiter: ended }, changes, memory);
}

/** Returns the decision of the same secondary without an arbiter. */
export function asSecondaryAlone(changes: Changes = {}): Decision {
  return asSecondary({ ...changes, arbiter: null });
}

export function kinds({ actions }: Decision): readonly ActionKind[] {
  return actions.map(({ kind }) => kind);
}

export function codes({ blockers }: Decision): readonly string[] {
  return blockers.map(({ code }) => code);
}

function another({ otherPeer }: Changes): readonly PeerFacts[] {
  return otherPeer === undefined ? [] : [{ ...follower, nodeId: 3, ...otherPeer }];
}

function run(base: Omit<Observation, 'nowMs' | 'wallMs'>, changes: Changes, before: Partial<Memory>): Decision {
  const { memory, policy: rules, ...observation } = view(base, changes, before);
  return decide(observation, memory, rules);
}

function view(base: Omit<Observation, 'nowMs' | 'wallMs'>, changes: Changes, memory: Partial<Memory>): CandidateView {
  return {
    nowMs: NOW_MS,
    wallMs: WALL_MS,
    self: { ...base.self, ...changes.self },
    database: { ...base.database, ...changes.database },
    peers: base.peers,
    arbiter: changes.arbiter === null || base.arbiter === null ? null : { ...base.arbiter, ...changes.arbiter },
    isolation: changes.isolation,
    memory: { ...emptyMemory, ...memory, ...changes.memory },
    policy: { ...policy, ...changes.policy },
  };
}
