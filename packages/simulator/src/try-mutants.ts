/** Makes one mutant after the other, and tells how many schedules it takes until a promise is broken. */
import { spawnSync } from 'node:child_process';
import { simulate } from './simulate.ts';
import { MUTANTS } from './mutants.ts';

/**
 * Tries each mutant in a process of its own, because a mutant stays in the code that this process has loaded.
 *
 * @param tell gets one line for each mutant.
 * @returns how many mutants no schedule has noticed.
 */
export async function tryMutants(from: number, seeds: number, tell: (line: string) => void): Promise<number> {
  let unnoticed = 0;
  for (const name of Object.keys(MUTANTS)) {
    const seed = await findSeed(name, from, from + seeds);
    if (seed === null) unnoticed += 1;
    const found = seed === null ? `NOT NOTICED in ${String(seeds)} schedules` : `noticed by schedule ${String(seed)}`;
    tell(`${name.padEnd(22)} ${found}`);
  }
  return unnoticed;
}

/** Returns the first seed that breaks a promise with this mutant, and none without it. null: there is none below `end`. */
async function findSeed(name: string, from: number, end: number): Promise<number | null> {
  const scenario = MUTANTS[name]?.scenario ?? null;
  for (let next = from; next < end;) {
    const options = ['--slip', name, '--seeds', String(end - next), '--from', String(next)];
    const command = new URL('command.ts', import.meta.url).pathname;
    const { stdout } = spawnSync(process.execPath, [command, ...options], { encoding: 'utf8' });
    const seed = /^seed (\d+):/m.exec(stdout)?.[1];
    if (seed === undefined) return null;
    if ((await simulate(Number(seed), { scenario })).violation === null) return Number(seed);
    next = Number(seed) + 1;
  }
  return null;
}
