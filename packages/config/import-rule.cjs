// What the dependency rules of the servers and of the page have in common.

/** Tests may import all modules, because they start real services and compare the results of different modules. */
const TESTS = '(\\.test\\.tsx?|\\.e2e\\.ts|/testing/.*)$';

const CONTRACTS = '^packages/contracts/src/';
/** The packages that only servers load. */
const SERVERS = 'failover|cluster|panel|adapters|cli';

const OURS = '^(apps|packages|e2e)/';

/** Creates a rule: this module may import only these directories of the repository. */
function importsOnly(name, from, allowed, comment, exempt = []) {
  return {
    name,
    comment,
    severity: 'error',
    from: { path: from, pathNot: [TESTS, ...exempt] },
    to: { path: OURS, pathNot: [...allowed, 'node_modules'] },
  };
}

module.exports = { CONTRACTS, OURS, importsOnly, SERVERS, TESTS };
