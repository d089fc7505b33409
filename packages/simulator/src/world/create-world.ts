/** Creates a world in which server 1 is main, the others follow it, and nothing is wrong. */
import type { LeaseRequest } from '@proxpanel/cluster/ports/arbiter-ports';
import { newSecrets } from '@proxpanel/cluster/ports/cluster-secrets';
import { fileForm } from '@proxpanel/cluster/ports/file-form';
import type { Membership, NodeFile } from '@proxpanel/cluster/ports/node-file';
import { firstFile } from '@proxpanel/cluster/ports/shared-node-file';
import { initialChangeState, slotNameOf, standbySourceOf } from '@proxpanel/cluster/state/membership';
import type { ClusterNodeRow } from '@proxpanel/contracts/cluster/nodes';
import { leaseMarginMs } from '@proxpanel/failover/decision/lease';
import type { Peer } from '@proxpanel/contracts/cluster/peer';
import { checkFence } from '../check-fence.ts';
import { createRandom } from '../schedule/random.ts';
import type { ClusterTables } from '../postgres/cluster-tables.ts';
import { Postgres } from '../postgres/postgres.ts';
import { startTraffic } from '../postgres/traffic.ts';
import { createFirstRecord, type WalRecord } from '../postgres/wal.ts';
import { checkPromotion } from '../check-promotion.ts';
import { startPanel } from '../panel/start-panel.ts';
import { startClerks } from '../sales/clerks.ts';
import { Etcd } from './etcd.ts';
import { createGuard } from './guard.ts';
import { followLifecycle } from './lifecycle.ts';
import { bootIdOf, createMachine } from './machine.ts';
import { createNetwork } from './network.ts';
import { serverOf, type Server, type Trace, type World, type WorldConfig } from './world.ts';
import { createWorldTime } from './world-time.ts';

const CLUSTER_ID = '10000000-0000-4000-8000-000000000000';
const BEGAN_AT = '2026-01-01T00:00:00.000Z';
const NAMES = ['Beirut', 'Tripoli', 'Saida'];

export function createWorld(seed: number, config: WorldConfig, trace: Trace): World {
  const random = createRandom(seed);
  const time = createWorldTime();
  const ids = Array.from({ length: config.nodes }, (_, index) => index + 1);
  const files = ids.map((id) => firstFile(`20000000-0000-4000-8000-00000000000${String(id)}`));
  const peers = ids.map((id) => peerOf(id, files[id - 1]));
  const first = createFirstRecord(tablesOf(peers, config));
  const etcd = new Etcd(time, CLUSTER_ID);
  const endedClusters = new Set<string>();
  const world: World = {
    config,
    time,
    random,
    trace,
    network: createNetwork(time, random, config.isCalm),
    surroundings: {
      otherPath: createNetwork(time, random, config.isCalm),
      outages: new Map(),
      unreachable: new Map(),
      silences: new Map(),
    },
    etcd,
    arbiter: config.hasArbiter ? etcd : null,
    formerMain: null,
    founder: null,
    servers: ids.map((id): Server => {
      const drift = config.isCalm ? 0 : random.next() * 2 - 1;
      const membership = membershipOf(id, peers, config);
      const file = { ...(files[id - 1] ?? firstFile('')), membership };
      return { ...createServer({ config, time, random, trace }, { id, drift, file, first }), endedClusters };
    }),
    strike: () => undefined,
    onMembership: (server, membership) => followLifecycle(world, server, membership),
    disturbedMs: 0,
    protectedRecord: null,
    sales: [],
    restartWrites: new Set(),
    addedRows: new Set(),
    forgivenRecord: null,
    choices: 0,
    placementRequests: { preferredNodeIds: new Set(), schedules: [], cancelledOn: new Set() },
    promisesEndMs: 0,
    violation: null,
    isLossAllowed: config.settings.durability === 'async' || !config.hasArbiter,
  };
  for (const server of world.servers) {
    server.postgres.onPromotion = (last) => checkPromotion(world, server, last);
    server.postgres.onFence = () => checkFence(world, server);
    startPanel(world, server);
  }
  if (!config.isNew && world.arbiter !== null) {
    const { leaseTtlMs: ttlMs } = config;
    etcd.current.takeLease(firstLease(ids, ttlMs), 'the first lease');
    // A real main starts its guard before it takes a lease.
    const { guard, machine } = serverOf(world, 1);
    guard.beginWith(machine.bootMs() + ttlMs - leaseMarginMs(ttlMs));
  }
  startTraffic(world);
  if (config.sellsEveryMs !== undefined) startClerks(world, config.sellsEveryMs);
  return world;
}

/** Creates a server whose panel does not run yet. */
export function createServer(
  { config, time, random, trace }: Pick<World, 'config' | 'time' | 'random' | 'trace'>,
  made: { id: number; drift: number; file: NodeFile; first: WalRecord },
): Server {
  const { id, drift, file } = made;
  const machine = createMachine(time, { id, drift });
  const name = NAMES[id - 1] ?? '';
  const postgres = new Postgres({ time, machine, random }, made.first, id !== 1);
  const onFence = (): void => trace(time.nowMs, name, 'the guard stops the writes: the deadline has passed');
  postgres.source = file.membership === null ? null : standbySourceOf(file.membership);
  for (let other = 2; id === 1 && other <= config.nodes; other += 1) postgres.slots.add(slotNameOf(other));
  return {
    id,
    name,
    address: addressOf(id),
    machine,
    postgres,
    version: '1.0.0',
    redis: { state: 'up', follows: id === 1 ? null : addressOf(1), hasUsers: id === 1 },
    guard: createGuard(machine, postgres, random, onFence),
    disk: {
      nodeFile: JSON.stringify(fileForm(file)),
      operations: new Map(),
      lostRowLists: [],
      comparedLists: [],
      lostRows: new Map(),
      comparedRows: new Map(),
      script: '',
    },
    isBroken: false,
    panel: null,
    receivesNothing: false,
    trap: null,
    callTrap: null,
    saleTrap: null,
    isDiverged: false,
    disturbedMs: 0,
    gotSecretMs: -Infinity,
    signalRemovedMs: -Infinity,
    sourceSetMs: -Infinity,
    diskHangsUntilMs: 0,
    isDiskFull: false,
    noRoomSinceMs: 0,
    fencedForRoom: null,
    endsClients: null,
    exemptUntilMs: 0,
    isPromotedByHand: false,
    saidToBeOff: null,
    promotedInTerm: null,
    askedToPromote: null,
    isChosen: false,
    isChosenUnchecked: false,
    isChosenBesideArbiter: false,
    hasArbiterUrl: config.hasArbiter,
    isAskedToDisband: false,
    joinsWith: null,
    endedClusters: new Set(),
    mustReleaseSinceMs: 0,
    heldNodeIds: new Set([id]),
    claimedTerms: new Map(),
    loneSale: null,
    grounds: { reign: null, leaseSinceMs: 0, promisesSinceMs: 0 },
  };
}

function firstLease(foundMembers: readonly number[], ttlMs: number): LeaseRequest {
  return { clusterId: CLUSTER_ID, nodeId: 1, ttlMs, ownTerm: 0, decidedOn: null, foundMembers, takeOverFrom: null };
}

function addressOf(id: number): string {
  return `10.0.0.${String(id)}`;
}

function peerOf(id: number, file: NodeFile | undefined): Peer {
  return {
    node_id: id,
    server_id: file?.server_id ?? '',
    display_name: NAMES[id - 1] ?? '',
    role: id === 1 ? 'main' : 'secondary',
    status: 'online',
    address: addressOf(id),
    api_url: `http://${addressOf(id)}`,
    postgres_port: 5432,
    redis_port: 6379,
    seen_address: addressOf(id),
    public_key: file?.member_keys.public_key,
  };
}

function membershipOf(id: number, peers: Peer[], { settings }: WorldConfig): Membership {
  const login = (base: string) => ({ user: `${base}_${String(id)}_a`, password: 'secret' });
  const isMain = id === 1;
  return {
    ...newSecrets('ab'.repeat(32)),
    ...initialChangeState,
    cluster_id: CLUSTER_ID,
    node_id: id,
    display_name: NAMES[id - 1] ?? '',
    is_active: true,
    term: 1,
    main_node_id: 1,
    peers,
    slot_name: isMain ? null : slotNameOf(id),
    settings,
    replication: login('replicator'),
    redis_replication: login('proxpanel_replica'),
    promotions: [],
    attached: isMain ? null : { main_node_id: 1, term: 1 },
    // Main has taken writes since its machine started. Only the panels of this world are new.
    own_end: isMain ? { lsn: '0/0', boot: { boot_id: bootIdOf(1, id), boot_ms: 0 } } : null,
  };
}

function tablesOf(peers: readonly Peer[], { settings }: WorldConfig): ClusterTables {
  const nodes = peers.map(({ node_id: id, seen_address: _seen, public_key: _key, ...peer }): ClusterNodeRow => ({
    ...peer,
    id,
    version: '1.0.0',
    last_heartbeat_at: null,
    cpu_percent: null,
    memory_percent: null,
    disk_percent: null,
    subscriber_count: null,
    replication_lag_seconds: null,
    replication_lag_bytes: null,
    slot_name: id === 1 ? null : slotNameOf(id),
    joined_at: BEGAN_AT,
    removed_at: null,
  }));
  const config = {
    cluster_id: CLUSTER_ID,
    role: 'main' as const,
    node_id: 1,
    is_active: true,
    term: 1,
    secret_fingerprint: '',
    settings,
  };
  const members = peers.map(({ node_id: id, public_key: key = null }) => ({
    node_id: id,
    public_key: key,
    redis_users: {},
    is_settled: true,
  }));
  return {
    config,
    nodes,
    lastNodeId: nodes.length,
    members,
    promotions: [],
    rotations: [],
    checklists: [],
    additions: [],
  };
}
