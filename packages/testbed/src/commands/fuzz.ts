/**
 * `pnpm fuzz`: sends odd requests to a real server, made from the schemas of the endpoint table (apps/bff/tests/fuzz/fuzz.pg.test.ts).
 * `npm test` does the same with 5000 requests.
 *
 *   pnpm fuzz --requests 100000
 *   pnpm fuzz --seed 4711              the same requests again. Each run has its seed in the name of its tests
 */
import { Command, InvalidArgumentError } from 'commander';
import { abortOnSignals, runTool } from './steps.ts';

const wholeNumber = (text: string): string => {
  if (!/^[1-9]\d{0,8}$/.test(text)) throw new InvalidArgumentError('It must be a whole number above 0.');
  return text;
};

const program = new Command('fuzz')
  .option('--requests <number>', 'how many requests people send. Members send a fifth of it', wholeNumber, '5000')
  .option('--seed <number>', 'repeats the run with this seed', wholeNumber)
  .parse();
const { requests, seed } = program.opts<{ requests: string; seed?: string }>();
const { ok } = await runTool(['vitest', 'run', '--project', 'real', 'apps/bff/tests/fuzz/fuzz.pg.test.ts'], {
  output: 'show',
  signal: abortOnSignals(),
  timeoutMs: 24 * 3_600_000,
  environment: { FUZZ_REQUESTS: requests, ...(seed === undefined ? {} : { FUZZ_SEED: seed }) },
});
process.exitCode = ok ? 0 : 1;
