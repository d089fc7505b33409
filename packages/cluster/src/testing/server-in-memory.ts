/**
 * One server of a cluster, whose whole outside world is in memory: disk, PostgreSQL, guard, arbiter and the other members.
 * Each call takes time, and the clock goes on meanwhile. The panel can be started again at any moment, also in the middle of
 * a call. All tests of what carries a decision out use this server.
 */
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import { Fault } from '@proxpanel/contracts/fault';
import { createClusterMemory, type ClusterContext } from '../loops/cluster-context.ts';
import type { LeaseRequest, LeaseResult } from '../ports/arbiter-ports.ts';
import type { Membership } from '../ports/node-file.ts';
import type { PeerCallOptions, PeerTarget } from '../ports/peer-ports.ts';
import type { NodeFilePort } from '../ports/ports.ts';
import { untilAborted } from '../ports/shared/until-aborted.ts';
import { createOperationLock } from '../state/operation-lock.ts';
import { createRoleState } from '../state/role-state.ts';
import { movingClock, type MovingClock } from './moving-clock.ts';
import { peerOf, recordingLog } from './node-file.ts';
import { aSecondaryInMemory } from './secondary-in-memory.ts';

type Answer = (...given: never[]) => unknown;
type Answers = Readonly<Record<string, Answer>>;

/** Another member, and the network between it and this server. */
export interface Member {
  /** How long a question is under way, and then its answer, ms. Infinity: it never arrives. */
  askMs: number;
  answerMs: number;
  /** How often each question arrives. */
  times: number;
  /** What it answers to each route. */
  readonly answers: Record<string, Answer>;
}

/** Answers of the ports that a test needs in place of the usual ones. */
export interface OtherAnswers {
  readonly arbiter?: Answers;
  readonly rows?: Answers;
  readonly replication?: Answers;
  readonly guard?: Answers;
  readonly operationFiles?: Answers;
}

const CALL_MS = 10;
const never = new Promise<never>(() => undefined);

/** Creates node 1, 2 or 3 of a cluster. Without `changes` it is node 1, which is main. */
export async function aServerInMemory(changes: Partial<Membership> = {}, other: OtherAnswers = {}) {
  const disk = await aSecondaryInMemory({ node_id: 1, peers: [peerOf(1), peerOf(2), peerOf(3)], ...changes });
  const { outside } = disk;
  const world = {
    disk,
    outside,
    other,
    clock: movingClock(outside),
    /** What the panel asked for, in this order. A write of node.json is added when it has ended. */
    calls: [] as string[],
    /** How long a call takes, ms, by its name in `calls`. Infinity: it never ends. */
    takesMs: {} as Record<string, number>,
    members: new Map([1, 2, 3].map((nodeId) => [nodeId, memberOf()])),
    operations: new Map<string, Operation>(),
  };
  let panel = await startPanel(world);
  return {
    ...world,
    get context() {
      return panel.context;
    },
    /** Kills the panel and starts it again. `machine`: the whole machine, so that main comes back read-only. */
    async restart(what: 'panel' | 'machine') {
      panel.end();
      if (what === 'machine') {
        Object.assign(outside, { bootId: `${outside.bootId}, then another`, bootMs: 20_000 });
        outside.seeDatabase('recovery');
      }
      panel = await startPanel(world);
    },
    async [Symbol.asyncDispose]() {
      panel.end();
      await disk[Symbol.asyncDispose]();
    },
  };
}

interface World {
  readonly disk: Awaited<ReturnType<typeof aSecondaryInMemory>>;
  readonly outside: World['disk']['outside'];
  readonly other: OtherAnswers;
  readonly clock: MovingClock;
  readonly calls: string[];
  readonly takesMs: Readonly<Record<string, number>>;
  readonly members: ReadonlyMap<number, Member>;
  readonly operations: Map<string, Operation>;
}

/** Starts the panel. It knows only what is on the disk. */
async function startPanel(world: World) {
  const { disk, outside, clock, calls, members } = world;
  const ending = new AbortController();
  // A panel that has ended gets no answer any more, and changes nothing.
  const ask: Ask = async (name, answer) => {
    if (ending.signal.aborted) return never;
    calls.push(name);
    await clock.sleep(world.takesMs[name] ?? CALL_MS, ending.signal);
    return ending.signal.aborted ? never : answer();
  };
  const nodeFile = writtenInTime(await disk.reopenFile(), clock, ending.signal, () => calls.push('node.json'));
  const database = { ...disk.context.database, look: () => Promise.resolve(outside.database) };
  const call = (name: string, { nodeId }: PeerTarget, body: never, options: PeerCallOptions): Promise<unknown> => {
    if (ending.signal.aborted) return never;
    calls.push(`${name} ${String(nodeId)}`);
    return callMember(clock, members.get(nodeId ?? 0) ?? memberOf(), name, body, options);
  };
  const context = {
    ...disk.context,
    log: recordingLog(),
    clock,
    ending: ending.signal,
    memory: createClusterMemory(),
    nodeFile,
    database,
    lock: createOperationLock(),
    roles: createRoleState(database, nodeFile),
    own: { ...disk.context.own, startedMs: outside.bootMs },
    peers: { call },
    ...portsOf(world, ask),
  } as unknown as ClusterContext;
  return { context, end: () => ending.abort(new Error('The panel ends.')) };
}

type Ask = (name: string, answer: () => unknown) => Promise<unknown>;

function portsOf({ outside, operations, other }: World, ask: Ask) {
  const port = (name: string, answers: Answers) => {
    const inTime = ([key, answer]: [string, Answer]) =>
      [key, (...given: never[]) => ask(`${name}.${key}`, () => answer(...given))] as const;
    return Object.fromEntries(Object.entries(answers).map(inTime));
  };
  const arbiter = port('arbiter', {
    read: () => outside.arbiter,
    takeLease: (request: LeaseRequest) => takeLease(outside, request),
    renewLease: (_clusterId: string, leaseId: string) =>
      outside.arbiter?.main?.leaseId === leaseId
        ? { renewed: true, startedMs: outside.bootMs - CALL_MS, ttlMs: outside.arbiter.main.ttlMs }
        : { renewed: false, sentence: 'It has ended.' },
    releaseLease: (leaseId: string) => {
      const { arbiter: view } = outside;
      if (view?.main?.leaseId === leaseId) outside.arbiter = { ...view, main: null };
    },
    writeMembers: () => true,
    writeEnd: () => true,
    ...other.arbiter,
  });
  return {
    arbiter: Object.defineProperty(arbiter, 'configured', { get: () => outside.arbiter !== null }),
    rows: port('rows', { listPromotions: () => [], listNodes: () => [], ...other.rows }),
    operationFiles: port('operationFiles', {
      save: (operation: Operation) => void operations.set(operation.id, operation),
      read: (id: string) => operations.get(id) ?? null,
      list: () => [...operations.values()].reverse(),
      ...other.operationFiles,
    }),
    guard: port('guard', { keep: () => true, isAlive: () => true, stop: () => undefined, ...other.guard }),
    replication: port('replication', {
      positions: () => ({ ...outside.positions, askedMs: outside.bootMs - CALL_MS, atMs: outside.wallMs }),
      promote: () => {
        outside.seeDatabase('writable');
        return { timeline: 2, forkLsn: '0/3000000' };
      },
      fence: () => outside.seeDatabase('recovery'),
      cancelPromotion: () => outside.seeDatabase('recovery'),
      writeStandbySignal: () => undefined,
      findFullDisk: () => null,
      withoutClients: (work: () => Promise<void>) => work(),
      ...other.replication,
    }),
  };
}

/** Takes the lease if nobody has it, or if exactly the server has it that is to give it away. */
function takeLease(outside: World['outside'], { nodeId, ownTerm, ttlMs, takeOverFrom }: LeaseRequest): LeaseResult {
  const { arbiter } = outside;
  if (arbiter === null) throw new Fault('ARBITER_AWAY', 'There is no arbiter.');
  const { main } = arbiter;
  if (main?.nodeId !== takeOverFrom?.nodeId || main?.term !== takeOverFrom?.term) {
    return { taken: false, sentence: `Server ${String(main?.nodeId)} holds it.` };
  }
  const term = Math.max(arbiter.term ?? 0, ownTerm) + 1;
  const leaseId = `lease of term ${String(term)}`;
  outside.arbiter = { ...arbiter, term, main: { nodeId, term, ttlMs, grantedTtlMs: ttlMs, leaseId } };
  return { taken: true, leaseId, term, startedMs: outside.bootMs - CALL_MS, ttlMs };
}

function memberOf(): Member {
  return { askMs: CALL_MS, answerMs: CALL_MS, times: 1, answers: {} };
}

/** Returns node.json on a disk that needs time. A panel that has ended writes nothing. */
function writtenInTime(
  file: NodeFilePort,
  clock: MovingClock,
  ended: AbortSignal,
  onWritten: () => void,
): NodeFilePort {
  const update: NodeFilePort['update'] = async (change) => {
    await clock.sleep(CALL_MS, ended);
    if (ended.aborted) return never;
    const before = file.get();
    const after = await file.update(change);
    if (after !== before) onWritten();
    return after;
  };
  return { ...file, update, updateOrRemember: update };
}

/** Asks a member. If the caller stops waiting, its question is still under way, and may arrive later. */
async function callMember(
  clock: MovingClock,
  { askMs, answerMs, times, answers }: Member,
  name: string,
  body: never,
  { timeoutMs, signal }: PeerCallOptions,
): Promise<{ body: unknown; roundTripMs: number }> {
  const limit = new AbortController();
  const stopTimer = clock.startTimer(timeoutMs, () => limit.abort(new Fault('MAIN_TIMEOUT', 'It does not answer.')));
  const forEver = new AbortController().signal;
  const askedMs = clock.steadyMs();
  const deliver = async () => {
    await clock.sleep(askMs, forEver);
    const answer = answers[name];
    if (answer === undefined) throw new Fault('MAIN_UNREACHABLE', `Nothing answers to ${name}.`);
    let reply: unknown;
    for (let time = 0; time < times; time += 1) reply = await answer(body);
    await clock.sleep(answerMs, forEver);
    return { body: reply, roundTripMs: clock.steadyMs() - askedMs };
  };
  try {
    return await untilAborted(
      AbortSignal.any(signal === undefined ? [limit.signal] : [limit.signal, signal]),
      deliver(),
    );
  } finally {
    stopTimer();
  }
}
