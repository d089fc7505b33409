/** `npm run bench:radius` (needs root): sign-ins and records a second, and a strict router through switchovers, failovers, disconnects, a rule's hour and a reconnect storm. `--help` lists its options. */
import { printBenchmark } from './run-benchmark.ts';

await printBenchmark('apps/bff/bench/radius/radius.bench.ts');
