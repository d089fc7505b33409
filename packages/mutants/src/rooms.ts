const CLUSTER_ROOMS = ['lease', 'promotion', 'switchover', 'replication', 'peers', 'heartbeat', 'operations', 'tick'];

/** The rooms in which a bug can lose rows or make two mains, each with its directories. */
export const ROOMS: ReadonlyMap<string, readonly string[]> = new Map<string, readonly string[]>([
  ...CLUSTER_ROOMS.map((room) => [room, [`packages/cluster/src/${room}/`]] as const),
  ['shutting', ['packages/adapters/src/postgres/fencing/', 'packages/adapters/src/postgres/promotion/']],
  ['peer', ['packages/adapters/src/peer/']],
  ['arbiter', ['packages/adapters/src/etcd/']],
  ['failover', ['packages/failover/src/']],
]);
