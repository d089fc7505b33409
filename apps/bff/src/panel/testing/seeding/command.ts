/**
 * Fills a panel with made-up services, resellers and subscribers, to try it at the size of a large provider:
 *
 *   node apps/bff/src/panel/testing/seeding/command.ts --env-file panel.env --subscribers 1000000
 *
 * It adds what is missing, so it may be ended and repeated. `--seed 2` gives other subscribers. It does nothing on a
 * secondary, and nothing beside real subscribers unless told `--beside-real-ones`.
 */
import { parseArgs } from 'node:util';
import { messageOf } from '@proxpanel/contracts/fault';
import { actorOfHost, readCliEnvironment } from '../../../cli/cli-environment.ts';
import { withDatabase } from '../../../cli/with-database.ts';
import { createColumnSeal } from '../../seal-column.ts';
import { seedPanel, type Seeded } from './seed-panel.ts';

const { values } = parseArgs({
  options: {
    'env-file': { type: 'string' },
    subscribers: { type: 'string' },
    seed: { type: 'string', default: '1' },
    'beside-real-ones': { type: 'boolean', default: false },
  },
});

async function seed(): Promise<void> {
  const environment = readCliEnvironment(values['env-file']);
  const wish = {
    subscribers: Number(values.subscribers),
    seed: Number(values.seed),
    besideRealOnes: values['beside-real-ones'],
    actor: actorOfHost(),
  };
  if (!Number.isInteger(wish.subscribers) || !Number.isInteger(wish.seed)) {
    throw new Error('--subscribers and --seed are whole numbers.');
  }
  const work = {
    environment,
    program: 'the filling of a panel',
    readOnlySentence: "A secondary server is read-only: fill the main server's database, and it appears here.",
  };
  const seal = createColumnSeal(environment.panelEncryptionKey);
  const seeded = await withDatabase(work, (connections) => seedPanel({ connections, seal }, wish));
  process.stdout.write(`${described(seeded)}\n`);
}

function described({ before, added, madePassword }: Seeded): string {
  if (added === 0) return `All ${String(before)} made-up subscribers are there already; nothing was added.`;
  const resellers =
    madePassword === null ? '' : `\nTheir resellers, trial.large and others, sign in with ${madePassword}`;
  return `Added ${String(added)} subscribers to ${String(before)}.${resellers}`;
}

await seed().catch((error: unknown) => {
  process.stderr.write(`${messageOf(error)}\n`);
  process.exitCode = 1;
});
