/** For tests: the real API tokens, with their table in memory. */
import { random } from '@proxpanel/adapters/host/clock';
import { createApiTokens, type ApiTokens } from '@proxpanel/panel/tokens/api-tokens';
import type { StoredToken } from '@proxpanel/contracts/accounts/api-tokens';

type Deps = Pick<
  Parameters<typeof createApiTokens>[0],
  'accounts' | 'credentials' | 'mayStore' | 'revocations' | 'log'
>;

export function memoryTokens(state: { readonly nowMs: number }, deps: Deps): ApiTokens {
  const rows = new Map<string, StoredToken>();
  return createApiTokens({
    ...deps,
    store: {
      list: async () => [...rows.values()],
      insert: async (row) => void rows.set(row.id, { ...row, is_suspended: false }),
      remove: async (id) => void rows.delete(id),
    },
    file: { found: [], save: async () => undefined },
    random,
    nowMs: () => state.nowMs,
    startTimer: (_durationMs, onEnd) => setImmediate(onEnd),
  });
}
