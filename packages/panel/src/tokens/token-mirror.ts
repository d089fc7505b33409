/** Keeps the tokens' hashes in memory and in a file, so that tokens work without the database, also after a restart. */
import type { StoredToken } from '@proxpanel/contracts/accounts/api-tokens';
import type { Logger } from 'pino';
import { createAttempts } from '../accounts/attempts.ts';
import { withTimeLimit } from '../time-limit.ts';
import type { TokenStore } from '../ports.ts';

const MAX_WAIT_MS = 2_000;
/** Anybody can send an unknown token, so these cause at most one query in this time. */
const MISS_PAUSE_MS = 1_000;

export interface TokenMirrorDeps {
  readonly store: TokenStore;
  readonly file: { readonly found: readonly StoredToken[]; save(all: readonly StoredToken[]): Promise<void> };
  readonly startTimer: (durationMs: number, onEnd: () => void) => unknown;
  readonly log: Pick<Logger, 'warn' | 'info'>;
}

interface TokenMirror {
  all(): readonly StoredToken[];
  /** Reads the database. If that fails, the known tokens stay. */
  refresh(): Promise<void>;
  /** Asks the database only for an unknown hash: another server may have made the token a moment ago. */
  find(tokenHash: string): Promise<StoredToken | undefined>;
}

export function createTokenMirror({ store, file, startTimer, log }: TokenMirrorDeps): TokenMirror {
  const attempt = createAttempts(log, {
    fails: 'refreshing the API token cache failed; the cached tokens stay valid',
    works: 'refreshing the API token cache works again',
  });
  let known = file.found;
  let savedText: string | null = JSON.stringify(known);
  let started = 0;
  let applied = 0;
  let pause: Promise<void> = Promise.resolve();
  let nextRefresh: Promise<void> | null = null;

  async function refresh(): Promise<void> {
    started += 1;
    const own = started;
    const found = await attempt('PostgreSQL', () => withTimeLimit(MAX_WAIT_MS, store.list()));
    // A slow query must not undo a later one.
    if (found === null || own < applied) return;
    [known, applied] = [found, own];
    const text = JSON.stringify(found);
    if (text === savedText) return;
    savedText = text;
    if ((await attempt('the file', () => withTimeLimit(MAX_WAIT_MS, file.save(found)))) === null) savedText = null;
  }

  function refreshAfterPause(): Promise<void> {
    nextRefresh ??= pause.then(() => {
      nextRefresh = null;
      pause = new Promise((resolve) => {
        startTimer(MISS_PAUSE_MS, resolve);
      });
      return refresh();
    });
    return nextRefresh;
  }

  return {
    all: () => known,
    refresh,
    async find(tokenHash) {
      const matches = (token: StoredToken): boolean => token.token_hash === tokenHash;
      if (!known.some(matches)) await refreshAfterPause();
      return known.find(matches);
    },
  };
}
