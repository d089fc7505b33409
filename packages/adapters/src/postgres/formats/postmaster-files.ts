/** The files in which PostgreSQL's first process says how it runs: `postmaster.pid` and `postmaster.opts`. */
import { dirname } from 'node:path';

/**
 * The eighth line of postmaster.pid contains the state: `starting`, `ready`, `standby` or `stopping`. Spaces may follow it.
 */
export const STATUS_LINE = 8;

export function isStopping(status: string): boolean {
  return status.trim() === 'stopping';
}

export interface LastStart {
  readonly binDirectory: string;
  /** The arguments of the start, without the data directory. */
  readonly args: readonly string[];
}

/** Reads one line of the form `program "argument" "argument"`. PostgreSQL does not escape quotes in this line. */
export function parseLastStart(text: string): LastStart | null {
  const [, program, rest] = /^(\/.+?)(?: "(.*)")?\s*$/s.exec(text.replace(/\n$/, '')) ?? [];
  if (program === undefined) return null;
  const args: string[] = [];
  const words = rest === undefined ? [] : rest.split('" "');
  for (let index = 0; index < words.length; index += 1) {
    if (words[index] === '-D') index += 1;
    else args.push(words[index] ?? '');
  }
  return { binDirectory: dirname(program), args };
}
