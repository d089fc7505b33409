/**
 * The modules (directories) of packages/cluster/src. They are in layers, the lowest first. A module may import only modules in
 * lower layers. So a person can read and test a module without the modules beside and above it. The dependency rules use this
 * list. A test compares it with the table in packages/cluster/README.md.
 */
module.exports = [
  ['ports'],
  ['state'],
  ['operations', 'observing', 'scripts', 'parity', 'radius'],
  ['lease', 'copy-wait'],
  ['peers', 'readiness'],
  ['replication'],
  ['membership', 'promotion'],
  ['switchover', 'heartbeat', 'checklist', 'notifications'],
  ['status', 'tick', 'retention'],
  ['loops'],
  ['member-api'],
];
