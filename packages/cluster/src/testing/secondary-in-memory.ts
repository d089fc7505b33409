/** A secondary whose outside world is in memory. Its clock goes on while a call is under way. */
import { usualCommands } from '@proxpanel/contracts/messages/host-commands';
import type { HeartbeatReply, PeerStatusReply } from '@proxpanel/contracts/cluster/peer';
import { defaultClusterSettings } from '@proxpanel/contracts/cluster/settings';
import { membershipOf, peerOf, recordingLog, temporaryNodeFile } from './node-file.ts';
import type { ArbiterView, EndRecord } from '../ports/arbiter-ports.ts';
import { createClusterMemory, type ClusterContext } from '../loops/cluster-context.ts';
import type { Membership } from '../ports/node-file.ts';
import type { DatabaseView } from '../ports/ports.ts';
import type { WalPositions, WalReceiver } from '../ports/postgres-ports.ts';
import { testClock, testRandom } from './test-clock.ts';

const AT = '2026-01-01T00:00:00.000Z';

/** The status of node 1: main of term 1 on timeline 1, at LSN 0/3000000. */
export const statusOfMain = {
  server_id: 'a3f0c1de-0000-4000-8000-000000000001',
  node_id: 1,
  role: 'main',
  effective_role: 'main',
  term: 1,
  version: '1.0.0',
  main_node_id: 1,
  database_state: 'writable',
  gate_open: true,
  write_lsn: '0/3000000',
  write_lsn_age_ms: 0,
  end_after_restart: null,
  receive_lsn: null,
  replay_lsn: null,
  promotions: [],
  promotions_whole: true,
  timeline: 1,
  forks: [],
  receiver_streaming: false,
  hold: null,
  last_failover: null,
  standing: 'following',
  parity: null,
  at: AT,
} as const satisfies PeerStatusReply;

const heartbeatReply = {
  term: 1,
  main_node_id: 1,
  is_active: true,
  write_lsn: '0/3000000',
  write_lsn_age_ms: 0,
  end_after_restart: null,
  timeline: 1,
  database_state: 'writable',
  at: AT,
  settings: defaultClusterSettings,
  peers: null,
  peers_tag: 'same',
  clone: null,
  hold: null,
  last_failover: null,
  journal_taken: [],
  rotation: null,
} as const satisfies HeartbeatReply;

const positions: WalPositions = {
  inRecovery: true,
  currentLsn: null,
  receiveLsn: 0x3000000n,
  replayLsn: 0x3000000n,
  replay: { state: 'runs', lowerSettings: [] },
  senders: [],
  receiver: null,
  slots: [],
  clones: [],
  atMs: 0,
  askedMs: 0,
  walSegmentBytes: 16 * 1024 * 1024,
  slotLimitBytes: null,
};

const receiver: WalReceiver = {
  status: 'streaming',
  latestEndLsn: 0x3000000n,
  lastMessageAgeMs: 0,
  senderHost: '127.0.0.1',
  senderPort: 5432,
  timeline: 1,
  timeoutMs: 10_000,
};

/** Returns a view of the arbiter in which main holds the lease. `end` is what main wrote with its last renewal. */
export function arbiterWith(end: Partial<EndRecord>, changes: Partial<ArbiterView> = {}): ArbiterView {
  return {
    arbiterId: 'first',
    revision: 100,
    main: { nodeId: 1, term: 1, ttlMs: 10_000, grantedTtlMs: 10_000, leaseId: '7' },
    term: 1,
    memberNodeIds: [1, 2],
    durability: { record: null, modRevision: 0 },
    end: {
      nodeId: 1,
      timeline: 1,
      lsn: 0x3000000n,
      lsnAgeMs: 0,
      databaseState: 'writable',
      renewal: 1,
      acknowledged: [],
      ...end,
    },
    ...changes,
  };
}

/** Creates the world around the server. `takesMs` is the duration of each call to it. */
function createOutside(listeners: ReadonlySet<(view: DatabaseView, before: DatabaseView) => void>) {
  const outside = {
    bootId: 'this-boot',
    bootMs: 100_000,
    wallMs: Date.parse(AT),
    takesMs: 0,
    status: statusOfMain as PeerStatusReply,
    heartbeat: heartbeatReply as HeartbeatReply,
    positions,
    /** Null: the cluster has no arbiter. */
    arbiter: null as ArbiterView | null,
    database: { state: 'recovery', timeline: 1 } as DatabaseView,
    seeDatabase(state: DatabaseView['state']): void {
      const before = outside.database;
      outside.database = { ...before, state };
      for (const listener of listeners) listener(outside.database, before);
    },
  };
  return outside;
}

function clockOf(outside: ReturnType<typeof createOutside>) {
  return testClock({
    nowMs: () => outside.wallMs,
    bootSeconds: () => outside.bootMs / 1_000,
    bootId: () => outside.bootId,
  });
}

/** Creates node 2, a secondary of node 1. */
export async function aSecondaryInMemory(changes: Partial<Membership> = {}) {
  const peers = [peerOf(1), peerOf(2)];
  const temporary = await temporaryNodeFile(membershipOf({ node_id: 2, peers, ...changes }));
  const listeners = new Set<(view: DatabaseView, before: DatabaseView) => void>();
  const outside = createOutside(listeners);
  const pass = (ms: number): void => {
    outside.bootMs += ms;
    outside.wallMs += ms;
  };
  const context = {
    log: recordingLog(),
    clock: clockOf(outside),
    random: testRandom,
    ending: new AbortController().signal,
    memory: createClusterMemory(),
    nodeFile: temporary.file,
    arbiter: {
      get configured() {
        return outside.arbiter !== null;
      },
      read: () => {
        pass(outside.takesMs);
        return Promise.resolve(outside.arbiter);
      },
    },
    own: {
      version: '1.0.0',
      commands: usualCommands,
      initialSettings: defaultClusterSettings,
      installation: { installed_by: 'hand', postgres_control: null, postgres_port: 5432 },
      walTimeoutMs: 10_000,
      databaseName: 'proxpanel',
      leaseTtlMs: 10_000,
      address: '127.0.0.1',
      apiUrl: 'http://127.0.0.1',
    },
    database: {
      view: () => outside.database,
      onChange: (listener: (view: DatabaseView, before: DatabaseView) => void) => {
        listeners.add(listener);
        return () => listeners.delete(listener);
      },
    },
    // The tests that use this server do not test these parts.
    lock: { running: () => null },
    roles: { view: () => ({ gateShutBy: null }) },
    postgresControl: { kind: null },
    peers: {
      call: (name: string) => {
        pass(outside.takesMs);
        return Promise.resolve({ body: name === 'heartbeat' ? outside.heartbeat : outside.status, roundTripMs: 0 });
      },
    },
    replication: {
      positions: () => {
        const askedMs = outside.bootMs;
        pass(outside.takesMs);
        return Promise.resolve({ ...outside.positions, askedMs, atMs: outside.wallMs });
      },
    },
  } as unknown as ClusterContext;
  return {
    context,
    outside,
    pass,
    receives: (change: Partial<WalReceiver> = {}) => {
      outside.positions = { ...positions, receiver: { ...receiver, ...change } };
    },
    reopenFile: () => temporary.reopen(),
    [Symbol.asyncDispose]: temporary[Symbol.asyncDispose],
  };
}
