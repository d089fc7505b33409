const CLUSTER_MODULES = ['lease', 'promotion', 'switchover', 'replication', 'peers', 'heartbeat', 'operations', 'tick'];

const inFailover = (...paths: string[]): string[] => paths.map((path) => `packages/failover/src/${path}`);

/**
 * The code in which a bug can lose rows, give access or make two mains. Each module has directories, which end with a slash, and
 * files. Health rules and notifications only report, so they are in none.
 */
export const MODULES: ReadonlyMap<string, readonly string[]> = new Map<string, readonly string[]>([
  ['decision', inFailover('decision/')],
  // The blockers ask these two files of `health`.
  ['blockers', inFailover('blockers/', 'health/disk-space.ts', 'health/indicators.ts')],
  ['failover', inFailover('replication/', 'operations/', 'versions/')],
  [
    'merge',
    [
      'packages/cluster/src/replication/lost-rows/',
      'packages/contracts/src/cluster/lost-row-kinds.ts',
      'packages/contracts/src/cluster/missing-rows.ts',
    ],
  ],
  ...CLUSTER_MODULES.map((module) => [module, [`packages/cluster/src/${module}/`]] as const),
  ['shutting', ['packages/adapters/src/postgres/fencing/', 'packages/adapters/src/postgres/promotion/']],
  ['peer', ['packages/adapters/src/peer/']],
  ['arbiter', ['packages/adapters/src/etcd/']],
]);

const PATHS = [...MODULES].flatMap(([module, paths]) => paths.map((path) => ({ module, path })));

/** Where the directory of one module lies in that of another, a file belongs to the inner one. */
export function moduleOf(file: string): string | undefined {
  const around = PATHS.filter(({ path }) => file.startsWith(path));
  return around.sort((one, other) => other.path.length - one.path.length)[0]?.module;
}

/** Returns the globs of a module's files. Those with `!` leave out the inner modules. */
export function patternsOf(module: string): string[] {
  const own = MODULES.get(module) ?? [];
  const inner = PATHS.filter((each) => each.module !== module && own.some((path) => each.path.startsWith(path)));
  return [...own.map(globOf), ...inner.map(({ path }) => `!${globOf(path)}`)];
}

function globOf(path: string): string {
  return path.endsWith('/') ? `${path}**/*.ts` : path;
}
