/** Set-up of `pnpm mutants`: property tests draw the same values in each run, so that the same mutants survive. */
import * as fc from 'fast-check';

fc.configureGlobal({ seed: 1, endOnFailure: true });
