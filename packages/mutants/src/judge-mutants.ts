/** Tells which mutants no test has noticed, and which of them cannot be noticed (equal-mutants.ts). */
import { readFileSync } from 'node:fs';
import { relative } from 'node:path';
import type { MutantResult } from '@stryker-mutator/api/core';
import { EQUAL_MUTANTS } from './equal-mutants.ts';
import type { EqualMutant } from './equal/equal-mutant.ts';

interface Survivor {
  readonly file: string;
  /** The first line of the file is line 1. */
  readonly lineNumber: number;
  readonly line: string;
  readonly original: string;
  readonly replacement: string;
  /** False: no test runs this code. */
  readonly isReached: boolean;
}

interface Judged {
  readonly killed: number;
  readonly equal: number;
  readonly survivors: readonly Survivor[];
}

type Result = Pick<MutantResult, 'fileName' | 'location' | 'replacement' | 'status'>;

/** @param equals the mutants that count neither as killed nor as survived. */
export function judgeMutants(results: readonly Result[], equals: readonly EqualMutant[] = EQUAL_MUTANTS): Judged {
  const withStatus = (...wanted: Result['status'][]) => results.filter(({ status }) => wanted.includes(status));
  const alive = withStatus('Survived', 'NoCoverage').map(survivorOf);
  const isEqual = ({ file, line, original, replacement }: Survivor): boolean =>
    equals
      .filter((one) => file.endsWith(one.file) && one.line === line)
      .some((one) => one.replacement === replacement && (one.original ?? original) === original);
  const survivors = alive.filter((survivor) => !isEqual(survivor));
  return { killed: withStatus('Killed', 'Timeout').length, equal: alive.length - survivors.length, survivors };
}

function survivorOf({ fileName, location: { start, end }, replacement = '', status }: Result): Survivor {
  const lines = readFileSync(fileName, 'utf8').split('\n');
  // The first line is line 1, and the first column is column 1.
  const mutated = lines.slice(start.line - 1, end.line);
  mutated[mutated.length - 1] = mutated.at(-1)?.slice(0, end.column - 1) ?? '';
  mutated[0] = mutated[0]?.slice(start.column - 1) ?? '';
  return {
    file: relative(process.cwd(), fileName),
    lineNumber: start.line,
    line: lines[start.line - 1]?.trim() ?? '',
    original: oneLine(mutated.join('\n')),
    replacement: oneLine(replacement),
    isReached: status === 'Survived',
  };
}

function oneLine(code: string): string {
  return code.replaceAll(/\s+/g, ' ').trim();
}

/** The longest piece of code that is printed. A mutant may remove a whole function. */
const LONGEST_CODE = 160;

/**
 * Describes the survivors. If no test reaches some code, all its mutants survive. So for such code, this only names the
 * lines.
 */
export function describeSurvivors({ survivors }: Judged): string {
  const rows = survivors
    .filter(({ isReached }) => isReached)
    .map(({ file, lineNumber, original, replacement }) => {
      return `${file}:${String(lineNumber)}\n  - ${shorten(original)}\n  + ${shorten(replacement)}\n`;
    });
  const unreached = Object.entries(Object.groupBy(survivors, ({ file }) => file)).flatMap(([file, those = []]) => {
    const lines = new Set(those.filter(({ isReached }) => !isReached).map(({ lineNumber }) => lineNumber));
    return lines.size === 0 ? [] : [`${file}: no test runs line ${[...lines].sort((a, b) => a - b).join(', ')}\n`];
  });
  return `\n${rows.join('')}${unreached.join('')}`;
}

function shorten(code: string): string {
  return code.length <= LONGEST_CODE ? code : `${code.slice(0, LONGEST_CODE)} …`;
}

/** Returns one sentence: how many of the mutants that can be noticed were noticed. */
export function describeScore(name: string, { killed, equal, survivors }: Judged, minutes: number): string {
  const percent = (100 * killed) / Math.max(1, killed + survivors.length);
  const counts = `${String(killed)} killed, ${String(survivors.length)} survived, ${String(equal)} equal`;
  return `${name}: ${percent.toFixed(1)} % (${counts}), ${minutes.toFixed(1)} min`;
}
