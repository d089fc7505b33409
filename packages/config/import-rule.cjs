// What the dependency rules of the servers and of the page have in common.

/** Tests may import all rooms, because they start real services and compare the results of different rooms. */
const TESTS = '(\\.test\\.tsx?|\\.e2e\\.ts|/testing/.*)$';

const CONTRACTS = '^packages/contracts/src/';
/** The packages that only servers load. */
const SERVERS = 'failover|cluster|arbiter|care|commands|postgres-formats|radius';

const OURS = '^(apps|packages|e2e)/';

/** Creates a rule: this room may import only these directories of the repository. */
function room(name, from, allowed, comment, exempt = []) {
  return {
    name,
    comment,
    severity: 'error',
    from: { path: from, pathNot: [TESTS, ...exempt] },
    to: { path: OURS, pathNot: [...allowed, 'node_modules'] },
  };
}

module.exports = { CONTRACTS, OURS, room, SERVERS, TESTS };
