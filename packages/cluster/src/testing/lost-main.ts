/** Node 2, a secondary that has lost its main, node 1. Node 3 lives. All three had the same data. */
import type { PeerStatusReply } from '@proxpanel/contracts/cluster/peer';
import { Fault } from '@proxpanel/contracts/fault';
import { readArbiter } from '../lease/read-arbiter.ts';
import { observeReplication } from '../observing/observe-replication.ts';
import { probePeers } from '../peers/probe-peers.ts';
import type { Membership } from '../ports/node-file.ts';
import { aServerWithRows } from './rows-in-memory.ts';
import { arbiterWith } from './secondary-in-memory.ts';
import type { OtherAnswers } from './server-in-memory.ts';
import { WELL } from './seen-cluster.ts';

interface LostMain {
  /** False: the cluster has no arbiter. */
  readonly hasArbiter?: boolean;
  readonly changes?: Partial<Membership>;
  readonly replication?: OtherAnswers['replication'];
}

/** Creates node 2, five minutes after the death of main. Its PostgreSQL can be promoted, to timeline 2. */
export async function afterLossOfMain({ hasArbiter = true, changes = {}, replication = {} }: LostMain = {}) {
  const server = await aServerWithRows({ node_id: 2, display_name: 'Tripoli', ...changes }, replication);
  const { outside, clock, members } = server;
  const refused = Object.assign(new Error('connect ECONNREFUSED'), { code: 'ECONNREFUSED' });
  const away = () => Promise.reject(new Fault('MAIN_UNREACHABLE', 'Main cannot be reached.', { cause: refused }));
  const redisCalls: string[] = [];
  const redisCall = (name: string) => async () => void redisCalls.push(name);
  Object.assign(server.context, {
    portProbes: { postgresAnswers: away },
    redis: { stopFollowing: redisCall('follow nobody'), ensureReplicationUsers: redisCall('users') },
  });
  const follower = {
    role: 'secondary',
    effective_role: 'secondary',
    database_state: 'recovery',
    write_lsn: null,
  } as const;
  const received = { receive_lsn: '0/3000000', replay_lsn: '0/3000000', blocks: WELL };
  const third: PeerStatusReply = { ...outside.status, ...follower, ...received, node_id: 3 };
  const told: unknown[] = [];
  Object.assign(members.get(1)?.answers ?? {}, { peerStatus: () => outside.status });
  Object.assign(members.get(3)?.answers ?? {}, {
    peerStatus: () => ({ ...third, at: new Date(outside.wallMs).toISOString() }),
    announce: (body: unknown) => (told.push(body), { writes_shut: true }),
  });
  if (hasArbiter) outside.arbiter = arbiterWith({}, { memberNodeIds: [1, 2, 3] });
  const look = async () => {
    // The panel may have been started again.
    const { context } = server;
    const signal = clock.timeout(4_000);
    await Promise.all([probePeers(context, signal), readArbiter(context, signal)]);
    await observeReplication(context);
  };
  await look();
  Object.assign(members.get(1)?.answers ?? {}, { peerStatus: away, announce: away });
  if (outside.arbiter !== null) outside.arbiter = { ...outside.arbiter, main: null };
  await look();
  clock.pass(300_000);
  await look();
  server.calls.length = 0;
  return Object.assign(server, { told, redisCalls, look });
}
