/**
 * Keeps a small table in memory and in a file. So a request can be checked without a query, and without the database, also after
 * a restart.
 */
import type { Logger } from 'pino';
import { withTimeLimit } from '../time-limit.ts';
import { createAttempts, type WithFailure } from './attempts.ts';
import { createFileSaver, type SavedList } from './file-saver.ts';

/** The longest time that a request waits for the query. */
const MAX_WAIT_MS = 2_000;
/** Anybody can ask for an unknown row, so such requests cause at most one query in this time. */
const MISS_PAUSE_MS = 1_000;

export interface MirrorDeps<Row> {
  readonly file: SavedList<Row>;
  /** Calls `onEnd` after `durationMs`, unless this process ends before. */
  readonly startTimer: (durationMs: number, onEnd: () => void) => unknown;
  readonly log: Pick<Logger, 'warn' | 'info'>;
}

export interface MirroredTable<Row> {
  /** For the log. */
  readonly name: string;
  readonly read: () => Promise<readonly Row[]>;
  readonly keyOf: (row: Row) => string;
}

export interface Mirror<Row> extends WithFailure {
  /** Until the database has answered, these are the rows of the file. */
  all(): readonly Row[];
  get(key: string): Row | undefined;
  /** True once the database has answered. */
  isRead(): boolean;
  /** Reads the database. If that fails, the known rows stay. Never rejects. */
  refresh(): Promise<void>;
  /** Like `refresh`, within about a second. For a row that another server may have written a moment ago. */
  refreshAfterMiss(): Promise<void>;
}

export function createMirror<Row>(
  { name, read, keyOf }: MirroredTable<Row>,
  { file, startTimer, log }: MirrorDeps<Row>,
): Mirror<Row> {
  const attempt = createAttempts(log, {
    fails: `refreshing the cached ${name} failed; they stay valid`,
    works: `refreshing the cached ${name} works again`,
  });
  const indexed = (rows: readonly Row[]) => ({ rows, byKey: new Map(rows.map((row) => [keyOf(row), row])) });
  const save = createFileSaver(file, attempt);
  let known = indexed(file.found);
  let started = 0;
  let applied = 0;
  let pause: Promise<void> = Promise.resolve();
  let nextRefresh: Promise<void> | null = null;

  async function refresh(): Promise<void> {
    started += 1;
    const own = started;
    const found = await attempt('PostgreSQL', () => withTimeLimit(MAX_WAIT_MS, read()));
    // A slow query must not undo a later one.
    if (found === null || own < applied) return;
    [known, applied] = [indexed(found), own];
    await save(found);
  }

  return {
    all: () => known.rows,
    get: (key) => known.byKey.get(key),
    isRead: () => applied > 0,
    failure: attempt.failure,
    refresh,
    refreshAfterMiss() {
      nextRefresh ??= pause.then(() => {
        nextRefresh = null;
        pause = new Promise((resolve) => {
          startTimer(MISS_PAUSE_MS, resolve);
        });
        return refresh();
      });
      return nextRefresh;
    },
  };
}
