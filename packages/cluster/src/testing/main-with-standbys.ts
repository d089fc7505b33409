/** A main whose outside world is in memory, for the tests of whom its commits wait for (docs/safety.md#durability). */
import type { PeerStatusReply } from '@proxpanel/contracts/cluster/peer';
import { defaultClusterSettings } from '@proxpanel/contracts/cluster/settings';
import type { DurabilityRecord } from '../ports/arbiter-ports.ts';
import { bootMs, contactWith } from '../state/peer-contact.ts';
import { peerOf } from './node-file.ts';
import { arbiterWith } from './secondary-in-memory.ts';
import { aServerInMemory } from './server-in-memory.ts';

const sender = { clientAddress: null, state: 'streaming', sentLsn: 1n, flushLsn: 1n, replayLsn: 1n, replyAgeMs: 0 };

/**
 * Creates a main with the lease. Its commits wait for the standbys `names`, and the standbys `followers` stream.
 * `steps` has what was changed, in this order.
 */
export async function aMain(
  names: number[],
  followers: number[],
  recorded: DurabilityRecord['state'] = 'async',
  durability: DurabilityRecord['state'] = 'sync',
) {
  const steps: string[] = [];
  const now = { names, slow: [] as number[], isLeaseLost: false, hasReloaded: true, namedInFileBefore: [] as unknown };
  const settings = { ...defaultClusterSettings, durability };
  const main = await aServerInMemory(
    { settings, peers: [peerOf(1), peerOf(3), peerOf(2)] },
    {
      arbiter: {
        writeDurability: (_cluster: never, _lease: never, { state, nodeIds }: DurabilityRecord) => {
          if (now.isLeaseLost) return null;
          steps.push(`record ${state} ${nodeIds.join()}`);
          return 1;
        },
      },
      replication: {
        setSynchronousNodes: (nodeIds: number[]) => {
          steps.push(`names ${nodeIds.join()}`);
          now.namedInFileBefore = namedInFile(main.context);
          now.names = nodeIds;
        },
        probeCommitWait: () => now.hasReloaded && now.names.length > 0,
        synchronousState: () => {
          const caughtUpNodeIds = now.names.filter((nodeId) => !now.slow.includes(nodeId));
          return { nodeIds: now.names, caughtUpNodeIds, waitingBackends: 0, currentLsn: 1n };
        },
      },
    },
  );
  const { context, outside } = main;
  const record = { state: recorded, nodeIds: names, since: '2026-01-01T00:00:00.000Z' };
  outside.arbiter = arbiterWith({}, { durability: { record, modRevision: 1 } });
  context.memory.lease = { leaseId: '7', term: 1, ttlMs: 10_000, renewedMs: bootMs(context), lost: false };
  context.memory.positions = { ...outside.positions, senders: followers.map(senderFor) };
  for (const nodeId of followers) hear(context, outside.status, nodeId);
  return { main, context, now, steps };
}

export const senderFor = (nodeId: number) => ({ ...sender, applicationName: `node_${String(nodeId)}` });

export type Server = Awaited<ReturnType<typeof aServerInMemory>>;

export function hear(context: Server['context'], status: Server['outside']['status'], nodeId: number): void {
  const reply = { ...status, standing: 'following', receiver_streaming: true } as PeerStatusReply;
  context.memory.probes.set(nodeId, { lastGoodAtMs: 0, lastFailedAtMs: null, lastFailure: null, reply });
  contactWith(context, nodeId).heardMs = bootMs(context);
}

export const namedInFile = ({ nodeFile }: Server['context']) => nodeFile.get().membership?.durability?.node_ids;

/** Resolves when somebody begins to wait for the change of the standbys that runs now. */
export function untilAwaited(memory: Pick<Server['context']['memory'], 'durabilityTurn'>): Promise<void> {
  const running = memory.durabilityTurn;
  return new Promise((resolve) => {
    const then = (onEnd: () => void): void => {
      resolve();
      void running?.then(onEnd);
    };
    Object.assign(memory, { durabilityTurn: { then } });
  });
}
