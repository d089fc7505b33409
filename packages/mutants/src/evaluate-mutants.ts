/** Tells which mutants no test has noticed, and which of them cannot be noticed (equivalent-marks.ts). */
import { readFileSync } from 'node:fs';
import { relative, resolve } from 'node:path';
import type { MutantResult } from '@stryker-mutator/api/core';
import { nameMutantsBelow, readMarks, type Mark } from './equivalent-marks.ts';

interface Survivor {
  readonly file: string;
  /** The first line of the file is line 1. */
  readonly lineNumber: number;
  /** What a mark directly above its line would call it. */
  readonly name: string;
  readonly original: string;
  readonly replacement: string;
  /** False: no test runs this code. */
  readonly isReached: boolean;
}

interface Evaluated {
  readonly killed: number;
  readonly equivalent: number;
  readonly survivors: readonly Survivor[];
  /** Marks whose mutant is killed or gone. */
  readonly staleMarks: readonly (Mark & { readonly file: string })[];
}

type Result = Pick<MutantResult, 'id' | 'fileName' | 'location' | 'mutatorName' | 'replacement' | 'status'>;

/** @param mutate what Stryker was told to mutate. With `FILE:FIRST-LAST`, only the marks in these lines count. */
export function evaluateMutants(results: readonly Result[], mutate: readonly string[] = []): Evaluated {
  const alive = new Set(results.filter(({ status }) => status === 'Survived' || status === 'NoCoverage'));
  const survivors: Survivor[] = [];
  const staleMarks: Evaluated['staleMarks'][number][] = [];
  for (const [fileName, mutants] of Map.groupBy(results, (result) => result.fileName)) {
    const lines = readFileSync(fileName, 'utf8').split('\n');
    const unmarked = new Set(mutants.filter((mutant) => alive.has(mutant)));
    for (const mark of readMarks(lines).filter(({ lineNumber }) => isMutated(fileName, lineNumber, mutate))) {
      const marked = nameMutantsBelow(mark.lineNumber, mutants).get(mark.name);
      if (!marked || !unmarked.delete(marked)) staleMarks.push({ ...mark, file: relative(process.cwd(), fileName) });
    }
    for (const mutant of unmarked) survivors.push(survivorOf(mutant, mutants, lines));
  }
  const killed = results.filter(({ status }) => status === 'Killed' || status === 'Timeout').length;
  return { killed, equivalent: alive.size - survivors.length, survivors, staleMarks };
}

function isMutated(fileName: string, lineNumber: number, mutate: readonly string[]): boolean {
  const ranges = mutate.flatMap((each) => {
    const [, file, first, last] = /^(.+):(\d+)-(\d+)$/.exec(each) ?? [];
    return file !== undefined && resolve(file) === fileName ? [{ first: Number(first), last: Number(last) }] : [];
  });
  return ranges.length === 0 || ranges.some(({ first, last }) => first <= lineNumber && lineNumber < last);
}

function survivorOf(mutant: Result, ofFile: readonly Result[], lines: readonly string[]): Survivor {
  const { fileName, replacement = '', status } = mutant;
  const { start, end } = mutant.location;
  const [name = ''] = [...nameMutantsBelow(start.line - 1, ofFile)].find(([, each]) => each === mutant) ?? [];
  // The first line is line 1, and the first column is column 1.
  const mutated = lines.slice(start.line - 1, end.line);
  mutated[mutated.length - 1] = mutated.at(-1)?.slice(0, end.column - 1) ?? '';
  mutated[0] = mutated[0]?.slice(start.column - 1) ?? '';
  return {
    file: relative(process.cwd(), fileName),
    lineNumber: start.line,
    name,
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
export function describeSurvivors({ survivors, staleMarks }: Pick<Evaluated, 'survivors' | 'staleMarks'>): string {
  const rows = survivors
    .filter(({ isReached }) => isReached)
    .map(({ file, lineNumber, name, original, replacement }) => {
      return `${file}:${String(lineNumber)} (${name})\n  - ${shorten(original)}\n  + ${shorten(replacement)}\n`;
    });
  const unreached = Object.entries(Object.groupBy(survivors, ({ file }) => file)).flatMap(([file, those = []]) => {
    const lines = new Set(those.filter(({ isReached }) => !isReached).map(({ lineNumber }) => lineNumber));
    return lines.size === 0 ? [] : [`${file}: no test runs line ${[...lines].sort((a, b) => a - b).join(', ')}\n`];
  });
  const stale = staleMarks.map(
    ({ file, lineNumber, name }) => `${file}:${lineNumber}: the mark "${name}" names no survivor\n`,
  );
  return `\n${[...rows, ...unreached, ...stale].join('')}`;
}

function shorten(code: string): string {
  return code.length <= LONGEST_CODE ? code : `${code.slice(0, LONGEST_CODE)} …`;
}

/** Returns one sentence: how many of the mutants that can be noticed were noticed. */
export function describeScore(name: string, { killed, equivalent, survivors }: Evaluated, minutes: number): string {
  const percent = (100 * killed) / Math.max(1, killed + survivors.length);
  const counts = `${String(killed)} killed, ${String(survivors.length)} survived, ${String(equivalent)} equivalent`;
  return `${name}: ${percent.toFixed(1)} % (${counts}), ${minutes.toFixed(1)} min`;
}

/** Returns why `--check` fails. Empty: it passes. */
export function findFailures(name: string, { survivors, staleMarks }: Evaluated, ceiling: number): string[] {
  return [
    ...(survivors.length > ceiling ? [`${name}: ${survivors.length} survived, but the ceiling is ${ceiling}`] : []),
    ...staleMarks.map(({ file, lineNumber }) => `${name}: stale mark in ${file}:${lineNumber}`),
  ];
}
