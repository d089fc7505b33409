/** `proxpanel-cluster seed`: fills a panel with made-up rows (docs/panel.md#trying-it-with-a-million-subscribers). */
import { InvalidArgumentError } from 'commander';
import type { Terminal } from '../terminal.ts';
import type { Environment } from '@proxpanel/adapters/environment/environment';
import { clock } from '../clock.ts';
import { createColumnSeal } from '@proxpanel/panel/seal-column';
import { actorOfHost } from '../cli-environment.ts';
import { seedPanel, type SeedWish } from '../seed/seed-panel.ts';
import { withDatabase } from '../with-database.ts';

const MAX_NUMBER = 100_000_000;

export type SeedOptions = Pick<SeedWish, 'subscribers' | 'seed' | 'besideRealOnes'>;

/** Parses the value of `--subscribers` or `--seed`. */
export function parseSeedNumber(text: string): number {
  const value = Number(text);
  if (/^\d+$/.test(text) && value >= 1 && value <= MAX_NUMBER) return value;
  throw new InvalidArgumentError(`It must be a whole number from 1 to ${String(MAX_NUMBER)}.`);
}

/** Faults: READ_ONLY on a secondary; BLOCKED beside real subscribers; DATABASE_DOWN. */
export async function runSeed(environment: Environment, terminal: Terminal, options: SeedOptions): Promise<void> {
  const startedMs = clock.nowMs();
  const seal = createColumnSeal(environment.panelEncryptionKey);
  const work = {
    environment,
    program: 'proxpanel-cluster seed',
    readOnlySentence: "A secondary server is read-only: fill the main server's database, and it appears here.",
  };
  const wish = { ...options, actor: actorOfHost(), onProgress: reportProgress(options.subscribers) };
  const { before, added, madePassword } = await withDatabase(work, async (connections, copyWait) => {
    const seeded = await seedPanel({ connections, seal }, wish);
    await (seeded.madePassword === null ? copyWait.requireCopy() : copyWait.awaitCopyBriefly());
    return seeded;
  });
  if (added === 0) {
    terminal.say(`All ${String(before)} made-up subscribers are there already; nothing was added.`);
    return;
  }
  const seconds = (clock.nowMs() - startedMs) / 1_000;
  terminal.say(`Added ${String(added)} subscribers to ${String(before)} in ${seconds.toFixed(1)} s.`);
  if (!seal.available) terminal.say('They have no passwords: PANEL_ENCRYPTION_KEY is not set.');
  if (madePassword === null) return;
  terminal.say(`Their resellers, trial.large and others, sign in with ${madePassword} (it is not shown again).`);
}

/** Writes a line to standard error for each tenth. */
function reportProgress(total: number): (rows: number) => void {
  let reported = 0;
  return (rows) => {
    const tenths = Math.floor((rows * 10) / total);
    if (tenths > reported) process.stderr.write(`${String(tenths * 10)} %: ${String(rows)} subscribers\n`);
    reported = tenths;
  };
}
