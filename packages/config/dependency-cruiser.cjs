// The dependency rules for the rooms of docs/architecture.md#the-rooms. A rule's `comment` is its error message.
const clusterFloors = require('./cluster-floors.cjs');
const { CONTRACTS, OURS, room, SERVERS, TESTS } = require('./room-rule.cjs');
const webRooms = require('./web-rooms.cjs');

const BFF = '^apps/bff/src/';
const FAILOVER = '^packages/failover/src/';
const [CLUSTER, CARE] = ['^packages/cluster/src/', '^packages/care/src/'];
const ARBITER = '^packages/arbiter/src/';
const SIMULATOR = '^packages/simulator/src/';
const [COMMANDS, RADIUS] = ['^packages/commands/src/', '^packages/radius/src/'];
const FORMATS = '^packages/postgres-formats/src/';
const ADAPTERS = ['postgres', 'redis', 'peer', 'host', 'panel/store'];
const ADAPTER = `${BFF}(${ADAPTERS.join('|')})/`;

/** What adapters may import from other rooms: ports, their errors, and the types of node.json. */
const PORTS = [`${CLUSTER}ports/`, `${CARE}ports\\.ts$`, `${BFF}(panel|http)/.*(ports|errors)\\.ts$`];
/** The environment, and files that belong to no room, such as the log. They contain values only and connect no rooms. */
const BESIDE_THE_ROOMS = `${BFF}((?!main)[^/]+\\.ts$|environment/)`;
const WIRING = [`${BFF}main[^/]*\\.ts$`, `${BFF}context/`, `${BFF}cli/`];

/** Matches a library in node_modules, and also a library that is not installed. */
const library = (name) => `(^|node_modules/)(@types/)?${name}(/|$)`;

/** Creates a rule: only these rooms of the BFF may import the library. packages/cluster may never import it. */
function libraryStaysIn(name, rooms, comment) {
  return {
    name: `${name}-stays-in-its-room`,
    comment,
    severity: 'error',
    from: { path: [BFF, CLUSTER], pathNot: [TESTS, ...rooms] },
    to: { path: library(name) },
  };
}

const packageRooms = [
  room(
    'arbiter-knows-its-port',
    ARBITER,
    [ARBITER, `${CLUSTER}ports/`, `${FAILOVER}(lsn|postgres-versions)\\.ts$`, CONTRACTS],
    'It translates etcd into a port. What a lease means is decided by the cluster, which can then be tested without etcd.',
  ),
  room(
    'commands-know-the-wire',
    COMMANDS,
    [COMMANDS, `${FAILOVER}say\\.ts$`, CONTRACTS],
    "A command knows a server by its panel's API alone, as the page does. So it is the same command if the panel is stopped.",
  ),
  room(
    'radius-makes-texts',
    RADIUS,
    [RADIUS, CONTRACTS],
    'It gets all values from its caller. So the same values always make the same configuration, and a test needs no server.',
  ),
  room(
    'postgres-formats-open-nothing',
    FORMATS,
    [FORMATS, `${CLUSTER}ports/`, `${FAILOVER}(lsn|postgres-versions)\\.ts$`, CONTRACTS],
    'It knows how PostgreSQL writes its files, and not where they are. With an adapter in it, a test would need a server.',
  ),
  room(
    'simulator-runs-the-cluster',
    SIMULATOR,
    [SIMULATOR, CLUSTER, FAILOVER, CONTRACTS],
    'It runs the operations on ports of its own. With an adapter in it, a run would need real servers and real time.',
  ),
  {
    name: 'contracts-imports-zod-alone',
    comment: 'Browser, BFF and tests all load the contracts: whatever these import, all three would carry.',
    severity: 'error',
    from: { path: CONTRACTS, pathNot: TESTS },
    to: { pathNot: [CONTRACTS, library('zod')] },
  },
  {
    name: 'failover-imports-nothing',
    comment: 'The core decides from data alone; with an import it could read a clock, a disk or a socket.',
    severity: 'error',
    from: { path: FAILOVER, pathNot: TESTS },
    to: { pathNot: FAILOVER },
  },
  {
    name: 'testbed-only-spawns',
    comment: 'A test bed that imports the servers shares their memory and globals; it must start the built programs.',
    severity: 'error',
    from: { path: '^packages/testbed/' },
    to: { path: '^(apps|e2e)/' },
  },
  {
    name: 'e2e-stays-outside',
    comment: 'The browser tests know what an admin knows: the page and the wire, not the code behind them.',
    severity: 'error',
    from: { path: '^e2e/' },
    to: { path: `^(apps|packages/(${SERVERS}))/` },
  },
  {
    name: 'no-testbed-in-production',
    comment: 'The test bed kills servers and removes directories; no shipped file may reach it.',
    severity: 'error',
    from: { path: '^(apps|packages)/', pathNot: ['^packages/testbed/', '^apps/bff/(tests|bench)/', TESTS] },
    to: { path: '^packages/testbed/' },
  },
];

/** Creates a rule: this room may import only rooms on lower floors. */
function clusterRoom(name, floor) {
  const lower = clusterFloors.slice(0, floor).flat();
  return {
    name: `cluster-${name}`,
    comment: `Room ${name} stands on floor ${floor + 1}: with an import from beside or above it could not be read or tested alone.`,
    severity: 'error',
    from: { path: `${CLUSTER}${name}/`, pathNot: TESTS },
    to: { path: CLUSTER, pathNot: `${CLUSTER}(${[name, ...lower].join('|')})/` },
  };
}

const clusterRooms = [
  room(
    'cluster-asks-its-ports',
    [CLUSTER, CARE],
    [CLUSTER, CARE, FAILOVER, CONTRACTS],
    'Operations speak to the world through the room ports alone; so a test can put a fake, or a fault, at each of them.',
  ),
  // The rooms on the top floor need no rule, because they may import all rooms below them.
  ...clusterFloors.slice(0, -1).flatMap((names, floor) => names.map((name) => clusterRoom(name, floor))),
];

const bffRooms = [
  room(
    'bff-routes',
    `${BFF}routes/`,
    [`${BFF}(routes|http|panel)/`, CLUSTER, CONTRACTS, BESIDE_THE_ROOMS],
    'A route turns a request into one call of an operation; reaching further, it would become a second place of rules.',
  ),
  room(
    'bff-http',
    `${BFF}http/`,
    [`${BFF}http/`, ...PORTS, CONTRACTS, BESIDE_THE_ROOMS],
    'The plumbing (sessions, errors, guard) serves cluster and panel alike, so it may know neither.',
  ),
  room(
    'bff-panel',
    `${BFF}panel/`,
    [`${BFF}(panel|http)/`, CONTRACTS, BESIDE_THE_ROOMS],
    'The panel is the payload. It must run the same on a standalone server, so it cannot know that a cluster exists.',
    [`${BFF}panel/store/`],
  ),
  {
    name: 'bff-adapters',
    comment:
      'An adapter translates one outside service into a port. It knows the port, the contracts, how an LSN, an amount or a sentence is written, and in what the versions of PostgreSQL differ.',
    severity: 'error',
    from: { path: ADAPTER, pathNot: [TESTS, `${BFF}panel/store/`] },
    to: {
      path: OURS,
      pathNot: [
        ...[...PORTS, CONTRACTS, FORMATS, `${FAILOVER}(lsn|postgres-versions|say)\\.ts$`],
        ...[BESIDE_THE_ROOMS, `${BFF}$1/`, 'node_modules'],
      ],
    },
  },
  room(
    'panel-store',
    `${BFF}panel/store/`,
    [...PORTS, `${BFF}(panel/store|postgres)/`, CONTRACTS, BESIDE_THE_ROOMS],
    "The store keeps the panel's rows by the queries of postgres/; what the rows mean is the panel's own business.",
  ),
  {
    name: 'bff-wire-once',
    comment: 'Only context/, main.ts and the command line choose adapters; everybody else receives a port.',
    severity: 'error',
    from: { path: BFF, pathNot: [...WIRING, ADAPTER, TESTS] },
    to: { path: [ADAPTER, ARBITER] },
  },
  {
    name: 'bff-wiring-is-the-top',
    comment: 'Who imports the context depends on every adapter at once; take the ports that are needed as parameters.',
    severity: 'error',
    from: { path: BFF, pathNot: [...WIRING, TESTS] },
    to: { path: WIRING },
  },
  libraryStaysIn(
    'pg',
    [`${BFF}(postgres|panel/store)/`],
    'Every query has its time-out and its error mapping in one room: postgres/.',
  ),
  libraryStaysIn('ioredis', [`${BFF}redis/`], 'Reconnection and time-outs of Redis are settled once: redis/.'),
  libraryStaysIn('jose', [`${BFF}(peer|http)/`], 'Tokens are made and checked in peer/ (servers) and http/ (people).'),
  libraryStaysIn('systeminformation', [`${BFF}host/`], 'It reads /proc and starts programs; only host/ may do that.'),
  libraryStaysIn(
    'express',
    [`${BFF}(http|routes|panel)/`, ...WIRING],
    'Operations and loops know nothing of requests: they are also called from the command line.',
  ),
];

const everywhere = [
  {
    name: 'no-cycles',
    comment: 'Files in a circle can only be read, tested and moved all at once.',
    severity: 'error',
    from: {},
    to: { circular: true },
  },
  {
    name: 'no-orphans',
    comment: 'A file that imports nothing and is imported by nobody is dead, or its caller was forgotten.',
    severity: 'error',
    from: {
      orphan: true,
      pathNot: [
        TESTS,
        '\\.d\\.ts$',
        '\\.config\\.(js|ts)$',
        '^packages/config/',
        // Vitest loads this file by its name.
        '^packages/mutants/src/forget-coverage\\.ts$',
        `${BFF}(main|cli/)`,
        '^apps/[^/]+/[^/]+\\.(js|ts)$',
      ],
    },
    to: {},
  },
  {
    name: 'no-barrels',
    comment: 'An index file hides who needs what, drags in its neighbours and makes cycles; import the file itself.',
    severity: 'error',
    from: { path: OURS },
    to: { path: `${OURS}.*/index\\.[cm]?[jt]sx?$`, pathNot: 'node_modules' },
  },
  {
    name: 'no-dev-dependency-in-production',
    comment: "A dev dependency is missing on a customer's server; the first request that needs it would fail there.",
    severity: 'error',
    from: { path: `^(apps/[^/]+|packages/(contracts|testbed|${SERVERS}))/src/`, pathNot: TESTS },
    to: { dependencyTypes: ['npm-dev'], dependencyTypesNot: ['type-only'], pathNot: 'node_modules/@types/' },
  },
  {
    name: 'no-unlisted-dependency',
    comment: "A library that package.json does not name is there by luck of somebody else's tree.",
    severity: 'error',
    from: { path: `^(apps|packages/(contracts|testbed|${SERVERS})|e2e)` },
    to: { dependencyTypes: ['npm-no-pkg', 'npm-unknown'] },
  },
  {
    name: 'no-unresolved',
    comment: 'An import that leads nowhere: the rules above could not see where it was meant to go.',
    severity: 'error',
    from: {},
    to: { couldNotResolve: true },
  },
];

module.exports = {
  forbidden: [...packageRooms, ...clusterRooms, ...bffRooms, ...webRooms, ...everywhere],
  options: {
    doNotFollow: { path: 'node_modules' },
    exclude: { path: '(^|/)(dist[^/]*|coverage)/' },
    // Also check imports of types. A room that uses types of another room depends on that room.
    tsPreCompilationDeps: true,
    enhancedResolveOptions: {
      exportsFields: ['exports'],
      conditionNames: ['import', 'node', 'default', 'types'],
      extensions: ['.ts', '.tsx', '.js', '.cjs', '.mjs', '.json', '.css'],
    },
  },
};
