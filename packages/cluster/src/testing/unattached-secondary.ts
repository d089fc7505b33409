/** A secondary that is about to compare its history with main's. */
import type { Promotion } from '@proxpanel/contracts/cluster/role-change';
import { createClusterMemory, type ClusterContext } from '../loops/cluster-context.ts';
import type { Membership } from '../ports/node-file.ts';
import { attachToMain } from '../replication/attach-to-main.ts';
import { membershipOf, peerOf, recordingLog, temporaryNodeFile } from './node-file.ts';
import { testClock, testRandom } from './test-clock.ts';

export const newPromotion: Promotion = {
  promotion_id: '00000000-0000-4000-8000-000000000003',
  term: 3,
  timeline: 4,
  fork_lsn: '0/3000000',
  node_id: 1,
  at: '2026-01-01T00:00:00.000Z',
};

interface Given {
  readonly rows?: object;
  readonly peers?: object;
  readonly membership?: Partial<Membership>;
  /** The timeline of the newest WAL on this server. Main is on timeline 4. */
  readonly timeline?: number;
}

/** What main has said of itself. It lacks `newPromotion`. */
export const mainsList = { nodeId: 1, term: 3, promotions: [], timeline: 4, forks: [] };

const noRows = { listPromotions: () => Promise.resolve([]) };

/**
 * Creates server 2, which does not follow server 1 yet. Server 1 is main of term 3, and has said that it was never promoted.
 */
export async function aSecondary({ rows = noRows, peers = {}, membership = {}, timeline = 4 }: Given) {
  const temporary = await temporaryNodeFile(
    membershipOf({
      node_id: 2,
      main_node_id: 1,
      term: 3,
      peers: [peerOf(1), peerOf(2)],
      ...membership,
    }),
  );
  const memory = createClusterMemory();
  memory.mainsPromotions = { ...mainsList, askedMs: 9_000 };
  const view = { state: 'recovery', timeline: 4 };
  const clock = { seconds: 10 };
  const calls: string[] = [];
  const context = {
    log: recordingLog(),
    clock: testClock({ nowMs: () => clock.seconds * 1_000, bootSeconds: () => clock.seconds, bootId: () => 'boot' }),
    random: testRandom,
    memory,
    nodeFile: temporary.file,
    database: { view: () => view, look: () => Promise.resolve(view) },
    replication: {
      clearStandbySource: () => Promise.resolve(),
      setStandbySource: () => Promise.resolve(void calls.push('follow')),
      positions: () => Promise.resolve({ receiver: null, slots: [] }),
      receivedHistory: () => {
        calls.push('history');
        return Promise.resolve({ timeline, forks: [{ timeline: timeline - 1, left_at_lsn: '0/2000000' }] });
      },
      endOfWal: () => {
        // The replay takes some time.
        clock.seconds += 1;
        calls.push('end');
        return Promise.resolve(0x300_0100n);
      },
    },
    redis: {},
    rows,
    peers,
  } as unknown as ClusterContext;
  return {
    context,
    calls,
    clock,
    follow: () => attachToMain(context, AbortSignal.timeout(10_000)),
    membership: () => temporary.file.get().membership,
    [Symbol.asyncDispose]: () => temporary[Symbol.asyncDispose](),
  };
}
