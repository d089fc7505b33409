/**
 * A server in memory that is to follow node 1, which was promoted at 0/3000000 in term 2. The test says which promotions the two
 * know, and where this server's WAL ends.
 */
import type { Promotion } from '@proxpanel/contracts/cluster/role-change';
import { Fault } from '@proxpanel/contracts/fault';
import { rememberMainsPromotions } from '../observing/promotions.ts';
import type { Membership } from '../ports/node-file.ts';
import type { StandbySource, TimelineHistory, WalReceiver } from '../ports/postgres-ports.ts';
import { attachToMain } from '../replication/attach-to-main.ts';
import { AT, supersededFence } from './old-main-in-memory.ts';
import { aServerInMemory } from './server-in-memory.ts';

export const promotionOf = (term: number, fork_lsn: string, changes: Partial<Promotion> = {}): Promotion => ({
  promotion_id: `a3f0c1de-0000-4000-8000-00000000000${String(term)}`,
  term,
  timeline: term,
  fork_lsn,
  node_id: 1,
  at: AT,
  ...changes,
});
export const second = promotionOf(2, '0/3000000');
export const third = promotionOf(3, '0/4000000');

export interface Given {
  readonly membership?: Partial<Membership>;
  /** The promotions in this server's database. */
  readonly rows?: readonly Promotion[];
  /** What main says of its promotions and of its earlier timelines. */
  readonly mains?: readonly Promotion[];
  readonly forks?: TimelineHistory['forks'] & object;
  readonly end?: bigint;
  readonly timeline?: number;
}

/** Creates node 2. Without other facts, it was main until node 1 was promoted, and wrote nothing after that. */
export async function aFollower(given: Given) {
  const {
    membership = { fence: supersededFence },
    rows = [],
    mains = [second],
    forks = [],
    end = 0x300_0000n,
    timeline = 1,
  } = given;
  const world = { sources: [] as StandbySource[], receivers: [] as (Partial<WalReceiver> | null)[], redis: '' };
  const server = await aServerInMemory(
    { node_id: 2, term: 2, ...membership },
    {
      rows: { listPromotions: () => rows },
      replication: {
        positions: () => {
          const receiver = world.receivers.length > 1 ? world.receivers.shift() : world.receivers[0];
          const slots = ['replica_1', 'backup'].map((name) => ({ name, active: false, restartLsn: null }));
          return { ...server.outside.positions, receiveLsn: end, receiver: receiver ?? null, slots };
        },
        receivedHistory: () => ({
          timeline,
          forks: timeline > 1 ? [{ timeline: timeline - 1, left_at_lsn: second.fork_lsn }] : null,
        }),
        clearStandbySource: () => true,
        endOfWal: () => end,
        countRowsSince: (since: Date) => [
          { table: since.toISOString(), rows: 3 },
          { table: 'nas', rows: 0 },
        ],
        setStandbySource: (source: StandbySource) => void world.sources.push(source),
      },
    },
  );
  const { context, outside, members, calls } = server;
  const follow = async () => {
    if (world.redis !== '') throw new Fault('REDIS_DOWN', world.redis);
  };
  Object.assign(context, { redis: { follow } });
  outside.database = { ...outside.database, timeline };
  const said = {
    node_id: 1,
    term: 2,
    promotions: [...mains],
    timeline: mains.at(-1)?.timeline ?? 1,
    forks: [...forks],
  };
  rememberMainsPromotions(context, { ...said, nodeId: 1, askedMs: 0 });
  return {
    server,
    context,
    world,
    calls,
    follow: (signal = context.ending) => attachToMain(context, signal),
    membership: () => context.nodeFile.get().membership,
    events: () => context.nodeFile.get().journal,
    mainAnswers: (changes: object = {}) => {
      const answer = () => ({ ...outside.status, ...said, ...changes });
      Object.assign(members.get(1) ?? {}, { answers: { peerStatus: answer } });
    },
    [Symbol.asyncDispose]: () => server[Symbol.asyncDispose](),
  };
}
