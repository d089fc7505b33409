const CLUSTER_MODULES = ['lease', 'promotion', 'switchover', 'replication', 'peers', 'heartbeat', 'operations', 'tick'];

/** The modules in which a bug can lose rows or make two mains, each with its directories. */
export const MODULES: ReadonlyMap<string, readonly string[]> = new Map<string, readonly string[]>([
  ...CLUSTER_MODULES.map((module) => [module, [`packages/cluster/src/${module}/`]] as const),
  ['shutting', ['packages/adapters/src/postgres/fencing/', 'packages/adapters/src/postgres/promotion/']],
  ['peer', ['packages/adapters/src/peer/']],
  ['arbiter', ['packages/adapters/src/etcd/']],
  ['failover', ['packages/failover/src/']],
]);

export function patternsOf(module: string): string[] {
  return (MODULES.get(module) ?? []).map((directory) => `${directory}**/*.ts`);
}
