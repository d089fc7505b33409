/** For tests of what the page shows: a server whose memory says that its cluster is well. Each test changes what it is about. */
import { defaultClusterSettings } from '@proxpanel/contracts/cluster/settings';
import { usualCommands } from '@proxpanel/contracts/messages/host-commands';
import type { PeerStatusReply } from '@proxpanel/contracts/cluster/peer';
import { emptyMemory } from '@proxpanel/failover/decision/observation';
import type { Membership } from '../ports/node-file.ts';
import type { WalPositions, WalSender } from '../ports/postgres-ports.ts';
import { type ClusterContext, createClusterMemory } from '../loops/cluster-context.ts';
import { contactWith } from '../state/peer-contact.ts';
import { rowOfPeer } from '../status/status-nodes.ts';
import { membershipOf, peerOf } from './node-file.ts';
import { testClock, testRandom } from './test-clock.ts';

export const NOW_MS = Date.parse('2026-11-28T01:12:00Z');
export const BOOT_MS = 10_000_000;

/** Says nothing against itself, whoever asks. */
export const WELL = { automatic: [], hand_over: [], planned: [] };

export interface SeenCluster {
  readonly context: ClusterContext;
  readonly membership: Membership;
  /** Moves both clocks. */
  pass(ms: number): void;
}

export function senderOfNode(nodeId: number, changes: Partial<WalSender> = {}): WalSender {
  const reached = { sentLsn: 1_000n, flushLsn: 1_000n, replayLsn: 1_000n };
  const name = `node_${String(nodeId)}`;
  return { applicationName: name, clientAddress: null, state: 'streaming', ...reached, replyAgeMs: 0, ...changes };
}

export function mainsPositions(changes: Partial<WalPositions> = {}): WalPositions {
  return {
    inRecovery: false,
    currentLsn: 1_000n,
    receiveLsn: null,
    replayLsn: null,
    replay: null,
    receiver: null,
    senders: [senderOfNode(2)],
    slots: [{ name: 'replica_2', active: true, restartLsn: 1_000n }],
    clones: [],
    atMs: NOW_MS,
    askedMs: BOOT_MS,
    walSegmentBytes: 16_777_216,
    slotLimitBytes: null,
    ...changes,
  };
}

/** Main, node 1, and one secondary for each of `replies`, which is what that one last said of itself. */
export function seenByMain(
  replies: readonly Partial<PeerStatusReply>[] = [{}],
  changes: Partial<Membership> = {},
): SeenCluster {
  const others = replies.map((_reply, index) => peerOf(index + 2));
  const membership = membershipOf({ node_id: 1, peers: [peerOf(1), ...others], ...changes });
  const memory = createClusterMemory();
  replies.forEach((reply, index) => {
    const said = {
      standing: 'following',
      receiver_streaming: true,
      version: '1.0.0',
      blocks: WELL,
      parity: null,
      ...reply,
    };
    const probe = { lastGoodAtMs: NOW_MS, lastFailedAtMs: null, lastFailure: null };
    memory.probes.set(index + 2, { ...probe, reply: said as PeerStatusReply });
    contactWith({ memory }, index + 2).heardMs = BOOT_MS;
  });
  const senders = replies.map((_reply, index) => senderOfNode(index + 2));
  Object.assign(memory, {
    positions: mainsPositions({ senders }),
    nodeRows: others.map((peer) => ({ ...rowOfPeer(peer), last_heartbeat_at: new Date(NOW_MS).toISOString() })),
    lsnHistory: [{ lsn: 1_000n, atMs: BOOT_MS - 100_000 }],
    synchronous: { nodeIds: [], caughtUpNodeIds: [], waitingBackends: 0, currentLsn: 1_000n },
    decision: { actions: [], rules: [39], blockers: [], countdownMs: null, deadlineMs: null, sentence: 'Main.' },
    decisionMemory: emptyMemory,
  });
  let passedMs = 0;
  const clock = testClock({
    nowMs: () => NOW_MS + passedMs,
    bootSeconds: () => (BOOT_MS + passedMs) / 1_000,
    bootId: () => 'this-boot',
  });
  let file = { membership, ended_membership: null, join_script: null, address: null };
  const context = {
    clock,
    memory,
    random: testRandom,
    arbiter: { configured: false },
    panelTls: { whyInClear: () => null },
    lock: { running: () => null },
    own: {
      version: '1.0.0',
      commands: usualCommands,
      initialSettings: defaultClusterSettings,
      walTimeoutMs: 5_000,
      leaseTtlMs: 10_000,
      startedMs: 0,
      arbiterHosts: [],
      arbiterGap: null,
    },
    nodeFile: {
      get: () => file,
      update: (change: (before: typeof file) => typeof file) => Promise.resolve(void (file = change(file))),
    },
    database: { view: () => ({ state: 'writable', sentence: 'PostgreSQL takes writes.' }) },
    redis: { view: () => ({ state: 'main', alert: null }) },
    roles: { view: () => ({ writesAllowed: true }) },
  } as unknown as ClusterContext;
  return { context, membership, pass: (ms) => void (passedMs += ms) };
}
