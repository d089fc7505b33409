/**
 * Runs the matrix of latent faults (docs/measured.md#latent-faults), and prints it as Markdown. Progress and the details of
 * failed rows go to standard error.
 *
 *   npm run test:long -- --only latent-faults redis hba     only faults whose id contains one of these words
 */
import { inspect } from 'node:util';
import { evaluateRow } from '../latent-faults/evaluate-row.ts';
import { formatRow, MATRIX_HEADING } from '../latent-faults/format-matrix.ts';
import { runRow } from '../latent-faults/run-row.ts';
import { selectFaults } from '../latent-faults/select-faults.ts';
import { twoAtATime } from './steps.ts';

const faults = selectFaults(process.argv.slice(2));
const lines: string[] = [];
let passed = 0;

await twoAtATime([...faults.entries()], async ([index, fault]) => {
  const result = await runRow(fault).catch((error: unknown) => ({ error }));
  const observation = 'error' in result ? null : result;
  const line = formatRow(fault, observation);
  lines[index] = line;
  process.stderr.write(`${line}\n`);
  if (observation !== null && evaluateRow(fault, observation) === null) passed += 1;
  else process.stderr.write(`${inspect(result, { depth: 5, breakLength: 160 })}\n`);
});

process.stdout.write(`\n${MATRIX_HEADING}\n${lines.join('\n')}\n\n${passed} of ${faults.length} rows pass.\n`);
process.exitCode = passed > 0 && passed === faults.length ? 0 : 1;
