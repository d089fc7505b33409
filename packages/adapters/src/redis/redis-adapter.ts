/**
 * Implements RedisPort with the local Redis (docs/architecture.md#what-lives-where, docs/joining.md#join,
 * docs/safety.md#redis, docs/safety.md#access).
 */
import { createHash } from 'node:crypto';
import type { Membership } from '@proxpanel/cluster/ports/node-file';
import type { RedisPort, RedisView } from '@proxpanel/cluster/ports/ports';
import type { RedisTunnel } from '@proxpanel/cluster/ports/shared/panel-tls';
import { Fault } from '@proxpanel/contracts/fault';
import { say, type Phrase, type Sentence } from '@proxpanel/contracts/messages/say';
import { createDataset, type DatasetParts } from './dataset.ts';
import { createWay, followByWay } from './replica-transport.ts';
import { stopFollowing } from './follow-source.ts';
import { createMetricHistory } from './metric-history.ts';
import { listensBeyondLoopback, openToReplicas } from './network-access.ts';
import { connectToRedis } from './redis-connection.ts';
import { downView, readInfo, viewOf, type RedisInfo } from './redis-info.ts';
import { ensureUsers, type ReplicationUsers } from './replication-user.ts';
import pLimit from 'p-limit';

export interface RedisAdapterParts extends DatasetParts {
  readonly url: string;
  readonly tunnel: RedisTunnel;
}

/**
 * Creates the adapter at once, even if Redis cannot be reached. `close` ends the connection.
 *
 * A restart of Redis removes the replicas' users. On main, `look` creates them again from node.json. But the replicas may
 * copy only after `look` has seen that main's data is there.
 *
 * Changes run one after another, because each change relies on the state that it has checked.
 */
export function createRedisAdapter(parts: RedisAdapterParts): RedisPort & { close(): void } {
  const { nodeFile, log } = parts;
  const connection = connectToRedis(parts.url, log);
  const dataset = createDataset(connection, parts);
  const history = createMetricHistory(connection, log);
  const inTurn = pLimit(1);
  const way = createWay(parts.tunnel);
  let view: RedisView = { ...downView(say('Redis was not looked at yet.')), isUnasked: true };

  /** Creates the replicas' users. They may copy only when there is no alert about the data. Returns the alert, or null. */
  async function assertReplicas(info: RedisInfo, users: ReplicationUsers): Promise<Sentence | null> {
    const alert = await dataset.checkOnMain(info);
    await ensureUsers(connection, users, alert === null);
    return alert;
  }

  async function lookOnce(): Promise<RedisView> {
    try {
      const info = way.named(await readInfo(connection));
      const { membership } = nodeFile.get();
      let alert: Phrase | null = null;
      if (info.source !== null) {
        await dataset.learnOnReplica(info);
        // No server copies from a replica. So remove the users that this server created while it was main. Their servers may
        // have left the cluster.
        await ensureUsers(connection, {}, false);
      } else if (membership?.is_active && membership.main_node_id === membership.node_id) {
        alert = await assertReplicas(info, usersOf(membership)).catch(asAlert);
      }
      view = viewOf(info, alert);
    } catch (error) {
      if (!(error instanceof Fault)) throw error;
      view = { ...downView(error.message), ...(connection.isRunning() && { isRunning: true }) };
    }
    return view;
  }

  return {
    view: () => view,
    look: () => inTurn(lookOnce),
    ensureReplicationUsers: () =>
      inTurn(async () => {
        const { membership } = nodeFile.get();
        const info = await readInfo(connection);
        // If Redis follows another one, do nothing now. `look` creates the users when Redis no longer follows.
        if (membership === null || info.source !== null) return;
        const alert = await assertReplicas(info, usersOf(membership));
        if (alert !== null) throw lostData(alert);
      }),
    follow: (source) =>
      inTurn(async () => {
        await followByWay({ connection, dataset, log }, way, source);
        await lookOnce();
      }),
    stopFollowing: () =>
      inTurn(async () => {
        await stopFollowing({ connection, log });
        parts.tunnel.close();
        await lookOnce();
      }),
    listensBeyondLoopback: () => listensBeyondLoopback(connection),
    openToReplicas: () => inTurn(() => openToReplicas(connection, log)),
    pushMetric: (nodeId, point) => history.push(nodeId, point, view.state === 'main'),
    readMetrics: (nodeId) => history.read(nodeId),
    close: () => {
      connection.close();
    },
  };
}

const lostData = (alert: Sentence): Fault =>
  new Fault('BLOCKED', alert.sentence, { reasons: [{ code: 'redis_data_lost', ...alert }] });

/** Returns the replicas' users. In an older version, all members shared one login, and node.json has only that one. */
function usersOf({ redis_users: users, redis_replication: shared }: Membership): ReplicationUsers {
  return users ?? { [shared.user]: createHash('sha256').update(shared.password).digest('hex') };
}

/**
 * Turns a refusal into an alert. Redis runs, but no other server can follow it. For example, Redis may be too old for users,
 * or there is no disk space for node.json.
 */
function asAlert(error: unknown): string {
  if (error instanceof Fault && error.code !== 'REDIS_DOWN') return error.message;
  throw error;
}
