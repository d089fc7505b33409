/**
 * Runs before each test file. After a file, Stryker's runner sends which mutants the tests have reached. The files share one worker, so
 * it would send the results of all earlier files again. For the module `failover`, that needed more than 4 GB.
 */
const { __stryker__: stryker } = globalThis as { __stryker__?: { mutantCoverage?: { perTest: object } } };
if (stryker?.mutantCoverage !== undefined) stryker.mutantCoverage.perTest = {};
