/** One problem that a check found. The first line of a file has `line` 1. */
export interface Finding {
  readonly path: string;
  readonly line: number;
  readonly message: string;
}

/** A text file. `path` is relative to the repository, with forward slashes. */
export interface SourceText {
  readonly path: string;
  readonly text: string;
}

/** Oxlint checks these files too. So the checks here look only for what it does not find. */
export const SCRIPT = /\.(ts|tsx|js|cjs|mjs)$/;

export function describeFinding({ path, line, message }: Finding): string {
  return `${path}:${String(line)} ${message}`;
}
