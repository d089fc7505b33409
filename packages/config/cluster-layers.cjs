/**
 * The rooms (directories) of packages/cluster/src. They are on floors, the lowest first. A room may import only rooms on
 * lower floors. So a person can read and test a room without the rooms beside and above it. The dependency rules use this
 * list. A test compares it with the table in packages/cluster/README.md.
 */
module.exports = [
  ['ports'],
  ['state'],
  ['operations', 'observing', 'scripts', 'parity', 'radius'],
  ['lease'],
  ['peers'],
  ['replication'],
  ['membership', 'promotion'],
  ['switchover', 'heartbeat', 'checklist'],
  ['status', 'tick'],
  ['loops'],
];
