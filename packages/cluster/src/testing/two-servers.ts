/**
 * Main (node 1) and its secondary (node 2), both in memory. Each answers the other as a real panel does, and time goes on for both
 * together. Tests of whole role changes use them.
 */
import type { Promotion } from '@proxpanel/contracts/cluster/role-change';
import type { ClusterEvent } from '@proxpanel/contracts/cluster/events';
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import { memberAnswers } from '../member-api/answer-member.ts';
import { attachToMain } from '../replication/attach-to-main.ts';
import { observeReplication } from '../observing/observe-replication.ts';
import { probePeers } from '../peers/probe-peers.ts';
import type { Membership } from '../ports/node-file.ts';
import type { ClusterConfigRow } from '../ports/ports.ts';
import { listInterruptedOperations, resumeOperations } from '../tick/resume-operations.ts';
import { peerOf } from './node-file.ts';
import { mainsPositions, senderOfNode } from './seen-cluster.ts';
import { aServerInMemory, type Member, type OtherAnswers } from './server-in-memory.ts';

export type Server = Awaited<ReturnType<typeof aServerInMemory>>;
type Answers = NonNullable<OtherAnswers['replication']>;

/** Main's last checkpoint begins here. */
export const LAST_LSN = 0x3000000n;
/** Main's WAL ends here. */
const END_LSN = LAST_LSN + 0x28n;
const LIMITS = { max_connections: 100, max_worker_processes: 8, max_wal_senders: 10 };
const ROUTES = ['prepare', 'grant', 'discard', 'peerStatus', 'announce'] as const;

interface Message {
  readonly name: string;
  readonly body: Readonly<Record<string, unknown>>;
}

interface Choices {
  /** Other answers of each server's PostgreSQL. */
  readonly main?: Answers;
  readonly second?: Answers;
  /** How main stops and starts its PostgreSQL. Null: it cannot. */
  readonly control?: 'pg_ctl' | null;
  readonly membership?: Partial<Membership>;
}

/** What PostgreSQL copies from one server to the other. */
interface CopiedRows {
  config: Partial<ClusterConfigRow>;
  readonly promotions: Map<string, Promotion>;
  readonly events: ClusterEvent[];
}

export async function twoServersInMemory({ control = 'pg_ctl', membership, ...postgres }: Choices = {}) {
  const copied: CopiedRows = { config: { node_id: 1 }, promotions: new Map(), events: [] };
  const shared = { cluster_id: 'a3f0c1de-0000-4000-8000-0000000000c1', peers: [peerOf(1), peerOf(2)], ...membership };
  const main = await aServerInMemory(
    { ...shared, display_name: 'Node 1' },
    portsOf(copied, () => main, postgres.main),
  );
  const own = { node_id: 2, display_name: 'Node 2', slot_name: 'replica_2', attached: { main_node_id: 1, term: 1 } };
  const second = await aServerInMemory(
    { ...shared, ...own },
    portsOf(copied, () => second, postgres.second),
  );
  Object.assign(second.clock, main.clock);
  for (const name of ['bootMs', 'wallMs', 'arbiter'] as const) {
    Object.defineProperty(second.outside, name, {
      get: () => main.outside[name],
      set: (value: never) => {
        main.outside[name] = value;
      },
    });
  }
  const facts = { systemIdentifier: 'one', versionNum: 170_000, sentence: 'It answers.' };
  for (const { outside } of [main, second]) Object.assign(outside.database, facts);
  takeWrites(main, 1);
  follow(second);
  const pair = { main, second, copied, said: [] as Message[], everBothWrote: false };
  const lookForTwo = (): void => {
    pair.everBothWrote ||= [main, second].every(({ outside }) => outside.database.state === 'writable');
  };
  for (const { context } of [main, second]) context.database.onChange(lookForTwo);
  connect(main, second, pair.said);
  connect(second, main, pair.said);
  equip(main, control);
  equip(second, null);
  for (const { context } of [main, second]) await observeReplication(context);
  await probePeers(second.context, second.context.ending);
  // The panel's loop compares a secondary with main as soon as it can.
  await attachToMain(second.context, second.context.ending);
  for (const { calls } of [main, second]) calls.length = 0;
  return Object.assign(pair, {
    /** Kills one panel and starts it again. The new panel goes on with what the old one had begun. */
    async restart(server: Server): Promise<void> {
      await server.restart('panel');
      equip(server, server === main ? control : null);
      await resumeOperations(server.context, await listInterruptedOperations(server.context));
    },
    async [Symbol.asyncDispose]() {
      await main[Symbol.asyncDispose]();
      await second[Symbol.asyncDispose]();
    },
  });
}

/** Returns the newest operation of this server. */
export function lastOperation({ operations }: Server): Operation | undefined {
  return [...operations.values()].at(-1);
}

/** Lets `from` ask `to`. Adds the messages of the role change to `said`. */
function connect(from: Server, to: Server, said: Message[]): void {
  const [nodeId, otherId] = from.context.nodeFile.get().membership?.node_id === 1 ? [1, 2] : [2, 1];
  const answer = (name: (typeof ROUTES)[number]) => (body: never) => {
    if (name !== 'peerStatus') said.push({ name, body });
    return memberAnswers[name](to.context, { body, peer: { nodeId } } as never);
  };
  const answers = {
    ...Object.fromEntries(ROUTES.map((name) => [name, answer(name)])),
    preflight: () => ({ version: to.context.own.version, limits: LIMITS }),
    uploadManifest: () => ({ uploads: null }),
  };
  const other: Member = { askMs: 10, answerMs: 10, times: 1, answers };
  from.members.set(otherId, other);
  // The call "preflight" names no node.
  from.members.set(0, other);
}

function takeWrites({ outside }: Server, timeline: number): void {
  const reached = { sentLsn: END_LSN, flushLsn: END_LSN, replayLsn: END_LSN };
  outside.positions = mainsPositions({ currentLsn: END_LSN, senders: [senderOfNode(2, reached)] });
  outside.database = { ...outside.database, timeline };
  outside.seeDatabase('writable');
}

function enterRecovery({ outside }: Server): void {
  const reached = { receiveLsn: END_LSN, replayLsn: END_LSN, currentLsn: null };
  const replay = { state: 'runs', lowerSettings: [] } as const;
  outside.positions = { ...outside.positions, ...reached, inRecovery: true, replay, receiver: null, senders: [] };
  outside.seeDatabase('recovery');
}

function follow({ outside }: Server): void {
  const receiver = {
    status: 'streaming',
    latestEndLsn: END_LSN,
    lastMessageAgeMs: 0,
    senderHost: '127.0.0.1',
    senderPort: 5432,
    timeline: 1,
    timeoutMs: 10_000,
  };
  const reached = { inRecovery: true, currentLsn: null, receiveLsn: END_LSN, replayLsn: END_LSN };
  const replay = { state: 'runs', lowerSettings: [] } as const;
  outside.positions = { ...outside.positions, ...reached, replay, receiver };
}

function portsOf(copied: CopiedRows, self: () => Server, other: Answers = {}): OtherAnswers {
  const { promotions, events } = copied;
  const rows = {
    listPromotions: async () => [...promotions.values()],
    readConfig: async () => copied.config,
    listNodes: async () => [],
    insertPromotion: async (promotion: Promotion) => void promotions.set(promotion.promotion_id, promotion),
    appendEvents: async (added: ClusterEvent[]) => void events.push(...added),
    patchConfig: async (patch: CopiedRows['config']) => void Object.assign(copied.config, patch),
  };
  const nothing = () => undefined;
  const replication = {
    checkpoint: nothing,
    probeCommitWait: () => false,
    synchronousState: () => ({ names: '', nodeIds: [] }),
    createSlot: nothing,
    writeHbaBlock: nothing,
    prepareCandidate: nothing,
    restoreDelays: nothing,
    restoreAfterPromotion: nothing,
    clearStandbySource: nothing,
    checkForShutdown: () => ({
      refusals: [],
      warnings: [],
      hindrances: { archiver: null, senders: [] },
    }),
    limits: () => LIMITS,
    unknownTimeZone: () => null,
    textOrder: () => ({ installed: {}, used: {}, foreign: [] }),
    endOfWal: () => END_LSN,
    // The other PostgreSQL does not answer.
    upstreamInRecovery: () => null,
    timelineHistory: () => ({ timeline: 2, forks: [{ timeline: 1, left_at_lsn: '0/3000028' }] }),
    receivedHistory: () => ({ timeline: 1, forks: [] }),
    setStandbySource: () => follow(self()),
    demote: () => enterRecovery(self()),
    promote: () => {
      takeWrites(self(), 2);
      return { timeline: 2, forkLsn: '0/3000028' };
    },
    ...other,
  };
  return { rows: { ...rows, transaction: (work: (given: typeof rows) => unknown) => work(rows) }, replication };
}

/** Adds the parts that `aServerInMemory` lacks. A restart removes them. */
function equip(server: Server, kind: 'pg_ctl' | null): void {
  const { context, outside, calls } = server;
  const call =
    <Answer>(name: string, answer: () => Answer) =>
    async (): Promise<Answer> => {
      calls.push(name);
      // A panel that is killed does not stop what its host has begun.
      await context.clock.sleep(10, new AbortController().signal);
      return answer();
    };
  const own = { stopLimitMs: 20_000, certificatePath: null, postgresPort: 5432, redisPort: 6379 };
  Object.assign(context.own, { ...own, environmentProofs: () => ({}) });
  Object.assign(context.database, { suspendConnections: async () => () => undefined });
  Object.assign(context, {
    portProbes: { postgresHandshake: () => Promise.resolve() },
    postgresControl: {
      kind,
      stop: call('stop', () => outside.seeDatabase('down')),
      start: call('start', () => enterRecovery(server)),
      endStop: call('endStop', () => undefined),
      latestCheckpoint: call('latestCheckpoint', () => LAST_LSN),
      endOrphans: async () => undefined,
      livingProcesses: async () => 0,
    },
    redis: {
      view: () => ({ state: 'main', linkUp: true, alert: null }),
      follow: async () => undefined,
      stopFollowing: async () => undefined,
      ensureReplicationUsers: async () => undefined,
    },
    host: { backupSchedule: async () => 'none' as const },
    uploads: { listWhole: async () => [] },
  });
}
