// The dependency rules for the modules of docs/architecture.md#modules. A rule's `comment` is its error message.
const clusterLayers = require('./cluster-layers.cjs');
const { CONTRACTS, OURS, importsOnly, SERVERS, TESTS } = require('./import-rule.cjs');
const webRules = require('./web-modules.cjs');

const BFF = '^apps/bff/src/';
const FAILOVER = '^packages/failover/src/';
const CLUSTER = '^packages/cluster/src/';
const PANEL = '^packages/panel/src/';
const ADAPTERS = '^packages/adapters/src/';
const CLI = '^packages/cli/src/';
const SIMULATOR = '^packages/simulator/src/';

/** The servers' packages, the lowest first. */
const PACKAGE_ORDER = [CONTRACTS, FAILOVER, CLUSTER, PANEL, ADAPTERS, CLI, BFF];

const SAY = `${CONTRACTS}messages/say\\.ts$`;
const CLUSTER_PORTS = `${CLUSTER}ports/`;
const PORTS = [CLUSTER_PORTS, `${PANEL}(coa-|idempotency-|import-|mass-change-)?ports\\.ts$`];
const POSTGRES_VALUES = `${FAILOVER}(replication/lsn|versions/postgres-versions)\\.ts$`;
const FORMATS = `${ADAPTERS}postgres/formats/`;
const PANEL_STORE = `${ADAPTERS}postgres/panel-store/`;
const RADIUS_TEXTS = `${ADAPTERS}radius/([^/]+$|conf/|released/)`;
const ADAPTER = `${ADAPTERS}(?!environment/)([^/]+)/`;
/** The environment, the log and small helpers. They connect no modules. */
const SHARED = [`${ADAPTERS}([^/]+\\.ts$|environment/)`, `${PANEL}(caller-address|next-turn|revocation-ids)\\.ts$`];
const DIAGNOSTICS = `${CLI}(doctor/|backup/|(archive|env-file|variables)\\.ts$)`;
const CLUSTER_COMMANDS = `${CLI}(cluster/|terminal\\.ts$)`;
const WIRING = [`${BFF}main[^/]*\\.ts$`, `${BFF}context/`];

/** Matches a library in node_modules, and also a library that is not installed. */
const library = (name) => `(^|node_modules/)(@types/)?${name}(/|$)`;

/** Creates a rule: only these modules may import the library. packages/cluster may never import it. */
function libraryStaysIn(name, modules, comment) {
  return {
    name: `${name}-stays-in-its-module`,
    comment,
    severity: 'error',
    from: { path: [BFF, CLUSTER, PANEL, ADAPTERS, CLI], pathNot: [TESTS, ...modules] },
    to: { path: library(name) },
  };
}

const packageRules = [
  // Contracts and failover have stricter rules below.
  ...Object.entries({ cluster: CLUSTER, panel: PANEL, adapters: ADAPTERS, cli: CLI }).map(([name, path]) =>
    importsOnly(
      `${name}-imports-lower-packages`,
      path,
      PACKAGE_ORDER.slice(0, PACKAGE_ORDER.indexOf(path) + 1),
      'The order is contracts, failover, cluster, panel, adapters, cli, bff. An import from a later package would make a cycle.',
    ),
  ),
  importsOnly(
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
    name: 'failover-imports-contracts-alone',
    comment: 'The core decides from data alone; with an import it could read a clock, a disk or a socket.',
    severity: 'error',
    from: { path: FAILOVER, pathNot: TESTS },
    to: { pathNot: [FAILOVER, CONTRACTS] },
  },
  {
    name: 'failover-runs-say-alone',
    comment:
      'Of the contracts, the core takes only types and the message helper; the schemas would bring zod with them.',
    severity: 'error',
    from: { path: FAILOVER, pathNot: TESTS },
    to: { path: CONTRACTS, pathNot: SAY, dependencyTypesNot: ['type-only'] },
  },
  {
    name: 'say-imports-nothing',
    comment: 'The decision core imports the message helper, and with it everything that the helper imports.',
    severity: 'error',
    from: { path: SAY },
    to: {},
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

/** Creates a rule: this module may import only modules in lower layers. */
function layerRule(name, layer) {
  const lower = clusterLayers.slice(0, layer).flat();
  return {
    name: `cluster-${name}`,
    comment: `Module ${name} stands in layer ${layer + 1}: with an import from beside or above it could not be read or tested alone.`,
    severity: 'error',
    from: { path: `${CLUSTER}${name}/`, pathNot: TESTS },
    to: { path: CLUSTER, pathNot: `${CLUSTER}(${[name, ...lower].join('|')})/` },
  };
}

// The modules in the top layer need no rule, because they may import all modules below them.
const clusterRules = clusterLayers.slice(0, -1).flatMap((names, layer) => names.map((name) => layerRule(name, layer)));

const panelRules = [
  importsOnly(
    'panel-knows-no-cluster',
    PANEL,
    [PANEL, CONTRACTS],
    'The panel is the payload. It must run the same on a standalone server, so it cannot know that a cluster exists.',
    [`${PANEL}sessions/`],
  ),
  importsOnly(
    'panel-sessions',
    `${PANEL}sessions/`,
    [`${PANEL}sessions/`, ...PORTS, CONTRACTS, ...SHARED],
    'Sessions serve cluster and panel alike, so they know only the ports of both.',
  ),
];

const adapterRules = [
  importsOnly(
    'adapters-know-their-ports',
    ADAPTER,
    [`${ADAPTERS}$1/`, ...PORTS, CONTRACTS, FORMATS, POSTGRES_VALUES, `${PANEL}threads/`, ...SHARED],
    'An adapter translates one outside service into a port. It knows no operation and no other adapter.',
    [`${ADAPTERS}(etcd|radius)/`, FORMATS],
  ),
  importsOnly(
    'etcd-knows-its-port',
    `${ADAPTERS}etcd/`,
    [`${ADAPTERS}etcd/`, CLUSTER_PORTS, POSTGRES_VALUES, CONTRACTS],
    'It translates etcd into a port. What a lease means is decided by the cluster, which can then be tested without etcd.',
  ),
  importsOnly(
    'postgres-formats-open-nothing',
    FORMATS,
    [FORMATS, CLUSTER_PORTS, POSTGRES_VALUES, CONTRACTS],
    'It knows how PostgreSQL writes its files, and not where they are. With an adapter in it, a test would need a server.',
  ),
  importsOnly(
    'radius-makes-texts',
    RADIUS_TEXTS,
    [RADIUS_TEXTS, `${ADAPTERS}postgres/migrations/radius-functions`, CONTRACTS],
    'It gets all values from its caller. So the same values always make the same configuration, and a test needs no server.',
  ),
  importsOnly(
    'radius-runs-on-the-host',
    `${ADAPTERS}radius/`,
    [`${ADAPTERS}(radius|host)/`, CLUSTER_PORTS, CONTRACTS, ...SHARED],
    "Setup and monitoring of FreeRADIUS need the host's files and programs, and no other adapter.",
    [RADIUS_TEXTS],
  ),
  {
    name: 'panel-store',
    comment: "The store builds on the rest of postgres/, which must work without the panel's queries.",
    severity: 'error',
    from: { path: `${ADAPTERS}postgres/`, pathNot: [TESTS, PANEL_STORE] },
    to: { path: PANEL_STORE },
  },
  importsOnly(
    'shared-files-connect-nothing',
    SHARED,
    [...SHARED, CLUSTER_PORTS, CONTRACTS],
    'Routes and adapters all import these files, and would reach through them what they may not import.',
  ),
];

const cliRules = [
  importsOnly(
    'commands-know-the-wire',
    CLUSTER_COMMANDS,
    [CLUSTER_COMMANDS, CONTRACTS],
    "A command knows a server by its panel's API alone, as the page does. So it is the same command if the panel is stopped.",
  ),
  importsOnly(
    'diagnostics-use-ports',
    DIAGNOSTICS,
    [DIAGNOSTICS, CLUSTER, FAILOVER, CONTRACTS],
    'Doctor and backup reach the server through ports alone; so a test can put a fake, or a fault, at each of them.',
  ),
];

const bffRules = [
  importsOnly(
    'bff-routes',
    `${BFF}routes/`,
    [`${BFF}(routes|http)/`, PANEL, CLUSTER, CONTRACTS, ...SHARED],
    'A route turns a request into one call of an operation; reaching further, it would become a second place of rules.',
  ),
  importsOnly(
    'bff-http',
    `${BFF}http/`,
    [`${BFF}http/`, `${PANEL}(sessions/|accounts/attempt-store\\.ts$)`, ...PORTS, CONTRACTS, ...SHARED],
    'The plumbing (sessions, errors, guard) serves cluster and panel alike, so it may know the operations of neither.',
  ),
  {
    name: 'bff-wire-once',
    comment: 'Only context/, the entry points and the command line choose adapters; everybody else receives a port.',
    severity: 'error',
    from: { path: BFF, pathNot: [...WIRING, TESTS] },
    to: { path: ADAPTER },
  },
  {
    name: 'bff-wiring-is-the-top',
    comment: 'Who imports the context depends on every adapter at once; take the ports that are needed as parameters.',
    severity: 'error',
    from: { path: BFF, pathNot: [...WIRING, TESTS] },
    to: { path: [...WIRING, CLI] },
  },
];

const libraryRules = [
  libraryStaysIn(
    'pg',
    [`${ADAPTERS}postgres/(?!formats/)`],
    'Every query has its time-out and its error mapping in one module: postgres/.',
  ),
  libraryStaysIn('ioredis', [`${ADAPTERS}redis/`], 'Reconnection and time-outs of Redis are settled once: redis/.'),
  libraryStaysIn(
    'jose',
    [`${ADAPTERS}peer/`, `${PANEL}sessions/`],
    'Tokens are made and checked in peer/ (servers) and sessions/ (people).',
  ),
  libraryStaysIn(
    'express',
    [`${BFF}(http|routes)/`, ...WIRING],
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
        `${BFF}main`,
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
  forbidden: [
    ...packageRules,
    ...clusterRules,
    ...panelRules,
    ...adapterRules,
    ...cliRules,
    ...bffRules,
    ...libraryRules,
    ...webRules,
    ...everywhere,
  ],
  options: {
    doNotFollow: { path: 'node_modules' },
    exclude: { path: '(^|/)(dist[^/]*|coverage)/' },
    // Also check imports of types. A module that uses types of another module depends on that module.
    tsPreCompilationDeps: true,
    enhancedResolveOptions: {
      exportsFields: ['exports'],
      conditionNames: ['import', 'node', 'default', 'types'],
      extensions: ['.ts', '.tsx', '.js', '.cjs', '.mjs', '.json', '.css'],
    },
  },
};
