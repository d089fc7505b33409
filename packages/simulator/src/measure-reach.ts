/** Measures which lines of `packages/cluster` the schedules reach, with the coverage that V8 counts itself. */
import { globSync, readFileSync } from 'node:fs';
import { stripTypeScriptTypes } from 'node:module';
import { Session, type Profiler } from 'node:inspector/promises';
import path from 'node:path';
import { pathToFileURL } from 'node:url';

const SOURCES = path.resolve(import.meta.dirname, '../../cluster/src');

interface Reach {
  readonly module: string;
  readonly lines: number;
  readonly reached: number;
  /** The files of this module, each with the number of its lines that did not run. The largest number is first. */
  readonly missed: readonly (readonly [file: string, lines: number])[];
}

/** Begins to count. Call it before anything of `packages/cluster` is loaded. */
export async function beginCount(): Promise<{ readonly end: () => Promise<readonly Reach[]> }> {
  const session = new Session();
  session.connect();
  await session.post('Profiler.enable');
  await session.post('Profiler.startPreciseCoverage', { callCount: true, detailed: true });
  return {
    async end() {
      const { result } = await session.post('Profiler.takePreciseCoverage');
      session.disconnect();
      return byModule(result);
    },
  };
}

function byModule(scripts: readonly Profiler.ScriptCoverage[]): readonly Reach[] {
  const modules = new Map<string, Omit<Reach, 'module'>>();
  for (const relative of globSync('*/**/*.ts', {
    cwd: SOURCES,
    exclude: ['**/testing/**', '**/*.test.ts', '**/*.d.ts'],
  })) {
    const [, name = '', file = ''] = /^([^/]+)\/(.*)\.ts$/.exec(relative) ?? [];
    const whole = path.join(SOURCES, relative);
    // V8 knows only the files that were loaded. Of the others, no line has run.
    const functions = scripts.find(({ url }) => url === pathToFileURL(whole).href)?.functions ?? [];
    const module = modules.get(name) ?? { lines: 0, reached: 0, missed: [] };
    const { lines, reached } = countLines(readFileSync(whole, 'utf8'), functions);
    const missed = [...module.missed, [file, lines - reached] as const].toSorted((a, b) => b[1] - a[1]);
    modules.set(name, { lines: module.lines + lines, reached: module.reached + reached, missed });
  }
  return [...modules]
    .map(([module, counted]) => ({ module, ...counted }))
    .sort((a, b) => a.module.localeCompare(b.module));
}

/** Node replaces types by spaces, so a place in the code is the same place in the file. */
function countLines(source: string, functions: readonly Profiler.FunctionCoverage[]): Pick<Reach, 'lines' | 'reached'> {
  const isReached = new Uint8Array(source.length).fill(functions.length > 0 ? 1 : 0);
  // An inner range comes after the outer one, and says more.
  for (const { startOffset, endOffset, count } of functions.flatMap(({ ranges }) => ranges)) {
    isReached.fill(count > 0 ? 1 : 0, startOffset, endOffset);
  }
  let [at, lines, reached] = [0, 0, 0];
  for (const line of stripTypeScriptTypes(source).split('\n')) {
    const firstAt = at + line.search(/\S/);
    at += line.length + 1;
    if (!isCode(line)) continue;
    lines += 1;
    reached += isReached[firstAt] ?? 0;
  }
  return { lines, reached };
}

/** Comments, imports and closing brackets run never, or always. */
function isCode(line: string): boolean {
  return !/^\s*($|\/\/|\/?\*|import\b|\} from\b|[)}\]>;,]*$)/.test(line);
}
