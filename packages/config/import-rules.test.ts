import { expect, test } from 'vitest';
import { clusterFloors, cruiseTree, rules, type Tree } from './rooms/cruise-tree.ts';

const BFF = 'apps/bff/src';
const CLUSTER = 'packages/cluster/src';
const ARBITER = 'packages/arbiter/src';
const WEB = 'apps/web/src';

/**
 * Creates files for a test repository that other files import. Each one imports a library, because the rule about unused
 * files would otherwise report it.
 */
function files(...paths: string[]): Tree {
  return Object.fromEntries(paths.map((path) => [path, ['react']]));
}

interface Broken {
  readonly rule: string;
  readonly tree: Tree;
  /** Other rules that the same import breaks. The test fails if any further rule is reported. */
  readonly also?: readonly string[];
}

/** For each room below the top floor: an import from the floor above, which is forbidden. */
const FROM_ABOVE: readonly Broken[] = clusterFloors.slice(0, -1).flatMap((rooms, floor) =>
  rooms.map((room) => {
    const above = clusterFloors[floor + 1]?.[0] ?? '';
    const tree = { [`${CLUSTER}/${room}/a.ts`]: [`../${above}/b.ts`], ...files(`${CLUSTER}/${above}/b.ts`) };
    return { rule: `cluster-${room}`, tree };
  }),
);

const BROKEN: readonly Broken[] = [
  ...FROM_ABOVE,
  {
    rule: 'cluster-parity',
    tree: { [`${CLUSTER}/parity/a.ts`]: ['type ../scripts/b.ts'], ...files(`${CLUSTER}/scripts/b.ts`) },
  },
  {
    rule: 'cluster-asks-its-ports',
    tree: { [`${CLUSTER}/state/a.ts`]: ['type ../../../../apps/bff/src/http/b.ts'], ...files(`${BFF}/http/b.ts`) },
  },
  { rule: 'contracts-imports-zod-alone', tree: { 'packages/contracts/src/a.ts': ['zod', 'node:crypto'] } },
  { rule: 'contracts-imports-zod-alone', tree: { 'packages/contracts/src/a.ts': ['zod', 'jose'] } },
  { rule: 'failover-imports-nothing', tree: { 'packages/failover/src/decide.ts': ['node:fs'] } },
  { rule: 'failover-imports-nothing', tree: { 'packages/failover/src/decide.ts': ['zod'] } },
  {
    rule: 'failover-imports-nothing',
    tree: {
      'packages/contracts/src/a.ts': ['zod'],
      'packages/failover/src/decide.ts': ['type @proxpanel/contracts/a'],
    },
  },
  {
    rule: 'simulator-runs-the-cluster',
    tree: { 'packages/simulator/src/a.ts': ['../../../apps/bff/src/http/b.ts'], ...files(`${BFF}/http/b.ts`) },
  },
  {
    rule: 'testbed-only-spawns',
    tree: { 'packages/testbed/src/a.ts': ['../../../apps/bff/src/main.ts'], ...files(`${BFF}/main.ts`) },
  },
  {
    rule: 'testbed-only-spawns',
    tree: { 'packages/testbed/src/a.ts': ['../../../apps/web/src/main.tsx'], ...files(`${WEB}/main.tsx`) },
  },
  { rule: 'e2e-stays-outside', tree: { 'e2e/join.e2e.ts': ['../apps/web/src/main.tsx'], ...files(`${WEB}/main.tsx`) } },
  {
    rule: 'no-testbed-in-production',
    tree: { [`${BFF}/main.ts`]: ['@proxpanel/testbed/a'], 'packages/testbed/src/a.ts': ['undici'] },
  },
  {
    rule: 'arbiter-knows-its-port',
    tree: { [`${ARBITER}/a.ts`]: ['@proxpanel/cluster/lease/b'], ...files(`${CLUSTER}/lease/b.ts`) },
  },
  {
    rule: 'commands-know-the-wire',
    tree: { 'packages/commands/src/a.ts': ['type @proxpanel/cluster/ports/b'], ...files(`${CLUSTER}/ports/b.ts`) },
  },
  {
    rule: 'postgres-formats-open-nothing',
    tree: { 'packages/postgres-formats/src/a.ts': ['@proxpanel/cluster/lease/b'], ...files(`${CLUSTER}/lease/b.ts`) },
  },
  {
    rule: 'radius-makes-texts',
    tree: { 'packages/radius/src/a.ts': ['@proxpanel/cluster/ports/b'], ...files(`${CLUSTER}/ports/b.ts`) },
  },

  {
    rule: 'bff-routes',
    tree: { [`${BFF}/routes/a.ts`]: ['../redis/b.ts'], ...files(`${BFF}/redis/b.ts`) },
    also: ['bff-wire-once'],
  },
  {
    rule: 'bff-routes',
    tree: { [`${BFF}/routes/a.ts`]: ['@proxpanel/failover/lsn'], ...bare('packages/failover/src/lsn.ts') },
  },
  {
    rule: 'bff-http',
    tree: { [`${BFF}/http/a.ts`]: ['@proxpanel/cluster/tick/b'], ...files(`${CLUSTER}/tick/b.ts`) },
  },
  {
    rule: 'bff-panel',
    tree: { [`${BFF}/panel/a.ts`]: ['@proxpanel/cluster/tick/b'], ...files(`${CLUSTER}/tick/b.ts`) },
  },
  { rule: 'panel-store', tree: { [`${BFF}/panel/store/a.ts`]: ['../../http/b.ts'], ...files(`${BFF}/http/b.ts`) } },
  { rule: 'bff-adapters', tree: { [`${BFF}/postgres/a.ts`]: ['../redis/b.ts'], ...files(`${BFF}/redis/b.ts`) } },
  {
    rule: 'bff-adapters',
    tree: { [`${BFF}/host/a.ts`]: ['@proxpanel/cluster/tick/b'], ...files(`${CLUSTER}/tick/b.ts`) },
  },
  {
    rule: 'bff-wire-once',
    tree: { [`${BFF}/panel/a.ts`]: ['../postgres/b.ts'], ...files(`${BFF}/postgres/b.ts`) },
    also: ['bff-panel'],
  },
  {
    rule: 'bff-wiring-is-the-top',
    tree: { [`${BFF}/routes/a.ts`]: ['type ../context/context.ts'], ...files(`${BFF}/context/context.ts`) },
    also: ['bff-routes'],
  },
  { rule: 'pg-stays-in-its-room', tree: { [`${CLUSTER}/state/a.ts`]: ['pg'] } },
  { rule: 'ioredis-stays-in-its-room', tree: { [`${BFF}/http/a.ts`]: ['ioredis'] } },
  { rule: 'jose-stays-in-its-room', tree: { [`${CLUSTER}/peers/a.ts`]: ['jose'] } },
  { rule: 'systeminformation-stays-in-its-room', tree: { [`${CLUSTER}/loops/a.ts`]: ['systeminformation'] } },
  { rule: 'express-stays-in-its-room', tree: { [`${CLUSTER}/lease/a.ts`]: ['type express'] } },

  {
    rule: 'web-knows-the-contracts-alone',
    tree: { [`${WEB}/main.tsx`]: ['@proxpanel/failover/lsn'], ...bare('packages/failover/src/lsn.ts') },
  },
  {
    rule: 'web-knows-the-contracts-alone',
    tree: { [`${WEB}/main.tsx`]: ['../../bff/src/main.ts'], ...files(`${BFF}/main.ts`) },
  },
  { rule: 'web-pages', tree: { [`${WEB}/pages/a.tsx`]: ['../router.tsx'], ...files(`${WEB}/router.tsx`) } },
  {
    rule: 'web-features',
    tree: { [`${WEB}/features/cluster/nodes/a.tsx`]: ['../../../pages/b.tsx'], ...files(`${WEB}/pages/b.tsx`) },
  },
  {
    rule: 'web-features-do-not-meet',
    tree: {
      [`${WEB}/features/cluster/nodes/a.tsx`]: ['../join/b.tsx'],
      ...files(`${WEB}/features/cluster/join/b.tsx`),
    },
  },
  { rule: 'web-ui', tree: { [`${WEB}/ui/a.tsx`]: ['../stores/b.ts'], ...files(`${WEB}/stores/b.ts`) } },
  {
    rule: 'web-ui',
    tree: { [`${WEB}/ui/a.tsx`]: ['type @proxpanel/contracts/a'], 'packages/contracts/src/a.ts': ['zod'] },
  },
  { rule: 'web-api', tree: { [`${WEB}/api/a.ts`]: ['../ui/b.tsx'], ...files(`${WEB}/ui/b.tsx`) } },
  { rule: 'web-stores', tree: { [`${WEB}/stores/a.ts`]: ['../api/b.ts'], ...files(`${WEB}/api/b.ts`) } },

  {
    rule: 'no-cycles',
    tree: { [`${WEB}/ui/a.ts`]: ['./b.ts'], [`${WEB}/ui/b.ts`]: ['type ./a.ts'] },
  },
  { rule: 'no-orphans', tree: { [`${CLUSTER}/state/forgotten.ts`]: [] } },
  { rule: 'no-barrels', tree: { [`${WEB}/main.tsx`]: ['./ui/index.ts'], ...files(`${WEB}/ui/index.ts`) } },
  { rule: 'no-dev-dependency-in-production', tree: { [`${BFF}/host/a.ts`]: ['esbuild'] } },
  { rule: 'no-unlisted-dependency', tree: { [`${BFF}/host/a.ts`]: ['unlisted'] } },
  { rule: 'no-unresolved', tree: { [`${BFF}/host/a.ts`]: ['./nowhere.ts'] } },
];

/** Creates files without imports, for packages that may import nothing. */
function bare(...paths: string[]): Tree {
  return Object.fromEntries(paths.map((path) => [path, []]));
}

test.each(BROKEN)('$rule bites', { timeout: 60_000 }, async ({ rule, tree, also = [] }) => {
  const reported = (await cruiseTree(tree)).map((line) => line.slice(0, line.indexOf(':')));
  expect(reported.sort()).toEqual([rule, ...also].sort());
});

test('every rule is seen to bite, and says its reason in a sentence', () => {
  expect([...new Set(BROKEN.map(({ rule }) => rule))].sort()).toEqual(rules.map(({ name }) => name).sort());
  for (const { comment } of rules) expect(comment).toMatch(/^[A-Z].{30,}[.]$/);
});

test('what the design allows is left alone', { timeout: 60_000 }, async () => {
  const allowed: Tree = {
    'packages/contracts/src/a.ts': ['zod', './b.ts'],
    'packages/contracts/src/b.ts': ['zod'],
    'packages/failover/src/lsn.ts': [],
    'packages/failover/src/decide.ts': ['./lsn.ts'],
    [`${BFF}/main.ts`]: ['./context/context.ts', './http/server.ts', './routes/a.ts', './environment/environment.ts'],
    [`${BFF}/environment/environment.ts`]: ['zod'],
    [`${BFF}/context/context.ts`]: [
      '../postgres/a.ts',
      '../redis/a.ts',
      '../peer/a.ts',
      '../host/a.ts',
      '@proxpanel/arbiter/a',
      '../panel/a.ts',
      '../panel/store/a.ts',
      '@proxpanel/cluster/loops/a',
    ],
    [`${BFF}/http/server.ts`]: ['express', 'jose', '@proxpanel/contracts/a', 'type @proxpanel/cluster/ports/ports'],
    [`${BFF}/routes/a.ts`]: [
      'express',
      '../http/server.ts',
      '@proxpanel/cluster/membership/join',
      '@proxpanel/contracts/a',
    ],
    [`${CLUSTER}/loops/a.ts`]: ['../membership/join.ts', '../tick/a.ts', '@proxpanel/failover/decide'],
    [`${CLUSTER}/tick/a.ts`]: ['../membership/join.ts'],
    [`${CLUSTER}/membership/join.ts`]: ['../ports/ports.ts', '../ports/peer-ports.ts', '@proxpanel/failover/lsn'],
    [`${CLUSTER}/ports/ports.ts`]: ['type @proxpanel/contracts/a'],
    [`${CLUSTER}/ports/peer-ports.ts`]: ['./ports.ts'],
    [`${BFF}/panel/a.ts`]: ['express', '../http/server.ts', './ports.ts'],
    [`${BFF}/panel/ports.ts`]: ['type @proxpanel/contracts/a'],
    [`${BFF}/postgres/a.ts`]: [
      'pg',
      './b.ts',
      '@proxpanel/failover/lsn',
      'type @proxpanel/cluster/ports/ports',
      'type ../panel/ports.ts',
    ],
    [`${BFF}/panel/store/a.ts`]: ['pg', '../../postgres/a.ts', 'type ../ports.ts'],
    [`${BFF}/postgres/b.ts`]: ['pg'],
    [`${BFF}/redis/a.ts`]: ['ioredis', 'type @proxpanel/cluster/ports/ports'],
    [`${BFF}/peer/a.ts`]: ['jose', '@proxpanel/contracts/a'],
    [`${BFF}/host/a.ts`]: ['systeminformation', 'node:fs'],
    [`${ARBITER}/a.ts`]: ['zod', '@proxpanel/cluster/ports/ports', '@proxpanel/failover/lsn'],
    [`${CLUSTER}/membership/join.pg.test.ts`]: [
      './join.ts',
      '../../../../apps/bff/src/postgres/a.ts',
      '@proxpanel/testbed/servers',
      'esbuild',
      'pg',
    ],
    'packages/testbed/src/servers.ts': ['pg', 'ioredis', 'undici', '@proxpanel/contracts/a'],
    'e2e/join.e2e.ts': ['@proxpanel/testbed/servers', '@proxpanel/contracts/a'],
    [`${WEB}/main.tsx`]: ['react', './pages/cluster.tsx'],
    [`${WEB}/pages/cluster.tsx`]: [
      '../features/cluster/nodes/a.tsx',
      '../features/cluster/join/a.tsx',
      '../ui/button.tsx',
      '../stores/theme.ts',
    ],
    [`${WEB}/features/cluster/nodes/a.tsx`]: ['./b.tsx', '../../../api/client.ts', '../../../ui/button.tsx'],
    [`${WEB}/features/cluster/nodes/b.tsx`]: ['react'],
    [`${WEB}/features/cluster/join/a.tsx`]: ['@proxpanel/contracts/a'],
    [`${WEB}/api/client.ts`]: ['@proxpanel/contracts/a'],
    [`${WEB}/ui/button.tsx`]: ['react'],
    [`${WEB}/stores/theme.ts`]: ['react'],
  };
  expect(await cruiseTree(allowed)).toEqual([]);
});
