// The dependency rules for the modules of apps/web (docs/architecture.md#modules).
const { CONTRACTS, importsOnly, SERVERS, TESTS } = require('./import-rule.cjs');

const WEB = '^apps/web/src/';

module.exports = [
  {
    name: 'web-knows-the-contracts-alone',
    comment: 'The page knows the wire. With the core or the BFF in it, a browser would carry what it must not decide.',
    severity: 'error',
    from: { path: '^apps/web/', pathNot: TESTS },
    to: { path: ['^apps/bff/', `^packages/(${SERVERS})/`] },
  },
  importsOnly(
    'web-pages',
    `${WEB}pages/`,
    [`${WEB}(pages|features|api|ui|stores)/`, CONTRACTS],
    'A page lays out features. Nothing above it (main, router) is its business.',
  ),
  importsOnly(
    'web-features',
    `${WEB}features/`,
    [`${WEB}(features|api|ui|stores)/`, CONTRACTS],
    'A feature can stand on any page, so it knows none.',
  ),
  {
    name: 'web-features-do-not-meet',
    comment:
      'Features that import each other cannot be changed or removed alone; what two share belongs to ui, api or stores. Words that all features of the cluster use are in files beside them.',
    severity: 'error',
    from: { path: `${WEB}features/([^/]+/[^/]+)/`, pathNot: TESTS },
    to: { path: `${WEB}features/[^/]+/[^/]+/`, pathNot: `${WEB}features/$1/` },
  },
  importsOnly(
    'web-ui',
    `${WEB}ui/`,
    [`${WEB}(ui/|stores/(language|time-zone)\\.ts$)`],
    'The ui knows shapes, colours, the language and the time zone, not nodes and roles: it imports nothing else of ours.',
  ),
  importsOnly(
    'web-api',
    `${WEB}api/`,
    [`${WEB}(api/|ui/format\\.ts$|stores/(language|time-zone)\\.ts$)`, CONTRACTS],
    'One client, made from the endpoint table; it draws nothing.',
  ),
  importsOnly(
    'web-stores',
    `${WEB}stores/`,
    [`${WEB}(stores/|locales/|arabic\\.css$)`, CONTRACTS],
    'Page state alone: what the server knows stays in queries.',
  ),
];
