/** A mutant that no test can notice, because the program does the same with it. */
export interface EqualMutant {
  readonly file: string;
  /** The whole line of the program, without the spaces before it. */
  readonly line: string;
  /** The code that is replaced. Name it if another mutant of this line has the same replacement. */
  readonly original?: string;
  /** What Stryker writes into this line. */
  readonly replacement: string;
  readonly why: string;
}
