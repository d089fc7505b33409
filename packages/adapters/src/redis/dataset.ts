/**
 * Protects the replicas' data when main's Redis has restarted without its data (docs/safety.md#redis). Redis itself does not
 * prevent the loss: a replica reconnects within a second and copies the empty Redis.
 *
 * So main's data has a name: a random id under one key. Every member also keeps this name in node.json. Replicas may copy
 * only while main's Redis contains this name. A replica also checks the name before it begins to follow.
 */
import { uuidSchema } from '@proxpanel/contracts/primitives';
import { withRedisDataset } from '@proxpanel/cluster/ports/shared-node-file';
import type { LogPort, NodeFilePort, RandomPort } from '@proxpanel/cluster/ports/ports';
import { panelCommand, type HostCommands } from '@proxpanel/contracts/messages/host-commands';
import { inTurn, say, type Sentence } from '@proxpanel/contracts/messages/say';
import type { RedisConnection } from './redis-connection.ts';
import type { RedisInfo } from './redis-info.ts';
import { startSnapshot } from './start-snapshot.ts';

/**
 * The key with the name of the data in a cluster's Redis. It is replicated with the data, and it is gone when they are lost.
 */
export const DATASET_KEY = 'cluster:dataset';

export interface Dataset {
  /**
   * Returns the name of the cluster's data from node.json. null if there is no name yet, or if this server is in no cluster.
   */
  remembered(): string | null;
  /**
   * Call this for a Redis that follows no other Redis. Returns null when its data is there. Otherwise returns an alert,
   * which also says what an admin can do.
   */
  checkOnMain(info: RedisInfo): Promise<Sentence | null>;
  /** Call this for a replica. If the replica is connected to main, reads the name from the copied data and saves it. */
  learnOnReplica(info: RedisInfo): Promise<void>;
}

export interface DatasetParts {
  readonly nodeFile: NodeFilePort;
  readonly random: RandomPort;
  readonly log: LogPort;
  readonly commands: Pick<HostCommands, 'in_panel'>;
}

export function createDataset(connection: RedisConnection, { nodeFile, random, log, commands }: DatasetParts): Dataset {
  const membershipNow = () => {
    const { membership } = nodeFile.get();
    return membership?.is_active ? membership : null;
  };
  const remembered = () => membershipNow()?.redis_dataset_id ?? null;
  const read = async () => parseDatasetId(await connection.send('GET', DATASET_KEY));
  let needsSnapshot = false;

  /**
   * Saves the name in node.json. Does nothing if this server is in no cluster. After a join, a later check saves the name.
   */
  async function remember(id: string, seenInRun: string | undefined): Promise<void> {
    const before = membershipNow();
    if (before === null || (before.redis_dataset_id === id && before.redis_seen_run_id === seenInRun)) return;
    await nodeFile.update((file) => withRedisDataset(file, id, seenInRun));
  }

  return {
    remembered,
    checkOnMain: async (info) => {
      const known = remembered();
      const found = await read();
      const id = known ?? found ?? random.uuid();
      if (known === null) {
        if (found === null) await connection.send('SET', DATASET_KEY, id);
      } else if (found === null && membershipNow()?.redis_seen_run_id === info.runId) {
        // Redis has not restarted since the last check. So somebody, or Redis itself, has deleted the key, and the replicas
        // have lost it too.
        log.info({}, 'the dataset ID key was deleted from Redis; restoring it');
        await connection.send('SET', DATASET_KEY, known);
      } else if (found !== known) {
        return alertOf(commands, known, found);
      }
      // Without a snapshot that has the key, a crash would look like lost data. An admin or a former main may have written it.
      needsSnapshot ||=
        found === null || (membershipNow() !== null && membershipNow()?.redis_seen_run_id !== info.runId);
      if (needsSnapshot) needsSnapshot = !(await startSnapshot(connection));
      // Save this on the disk. This process may restart after Redis was emptied and before the next check.
      await remember(id, info.runId);
      return null;
    },
    learnOnReplica: async (info) => {
      const found = info.linkUp ? await read() : null;
      const id = found ?? remembered();
      // Forget the run id that this server saved while it was main. It says nothing about the data that Redis copies now.
      if (id !== null) await remember(id, undefined);
    },
  };
}

/** Returns null if the value is not a name of this form (a UUID). */
export function parseDatasetId(value: unknown): string | null {
  const parsed = uuidSchema.safeParse(value);
  return parsed.success ? parsed.data : null;
}

function alertOf(commands: DatasetParts['commands'], known: string, found: string | null): Sentence {
  return inTurn(
    say(
      found === null
        ? 'Redis on this server has lost its data (a restart without saving?).'
        : 'Redis on this server holds the data of another cluster.',
    ),
    // The verdict shows the command without its text. So this text says what the command does.
    say('The other servers keep theirs. A command lets them copy this one instead, and then theirs is gone.'),
    // Not `redis-cli`, which would need the password.
    say('Run: {command}', { command: panelCommand(commands, `accept-redis ${known}`) }),
  );
}
