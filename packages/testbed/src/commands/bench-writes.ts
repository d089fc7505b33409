/** `npm run bench:writes` (needs root): API clients on both addresses through switchovers. `--help` lists its options. */
import { printBenchmark } from './run-benchmark.ts';

await printBenchmark('apps/bff/bench/writes/writes.bench.ts');
