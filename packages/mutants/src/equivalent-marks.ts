/**
 * Comments that mark mutants with which the program does the same (CONTRIBUTING.md#mutation-tests). A mark names a mutator
 * and a number: the first, second … mutant of this mutator below the comment. It quotes no code and no path, so it survives
 * renames, moves and new line breaks. Stryker's own comments would also hide the mutants of the line that tests must kill.
 */
import type { MutantResult } from '@stryker-mutator/api/core';

type Mutant = Pick<MutantResult, 'id' | 'location' | 'mutatorName'>;

export interface Mark {
  /** The first line of the file is line 1. */
  readonly lineNumber: number;
  /** For example `ConditionalExpression 2`. */
  readonly name: string;
}

const MARK = /\/\/ Equivalent mutant \(([^)]+)\):/;

export function readMarks(lines: readonly string[]): Mark[] {
  return lines.flatMap((line, index) =>
    (MARK.exec(line)?.[1]?.split(', ') ?? []).map((name) => ({ lineNumber: index + 1, name })),
  );
}

/** Returns the mutants of one file that begin below this line, by the names that a mark in this line gives them. */
export function nameMutantsBelow<Each extends Mutant>(lineNumber: number, mutants: readonly Each[]): Map<string, Each> {
  const below = mutants.filter(({ location }) => location.start.line > lineNumber).sort(byPosition);
  const groups = [...Map.groupBy(below, ({ mutatorName }) => mutatorName)];
  return new Map(groups.flatMap(([mutator, group]) => group.map((each, index) => [`${mutator} ${index + 1}`, each])));
}

function byPosition(one: Mutant, other: Mutant): number {
  const [a, b] = [one.location.start, other.location.start];
  return a.line - b.line || a.column - b.column || Number(one.id) - Number(other.id);
}
