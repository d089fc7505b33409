/** The subscribers who are ticked for a bulk action. */
import type { QueryInputOf } from '@proxpanel/contracts/api/endpoints';
import { useMutation } from '@tanstack/react-query';
import { useState } from 'react';
import { toast } from 'sonner';
import { call } from '../../../../api/client.ts';
import { wholeTextOf } from '../../../../api/errors.ts';

export interface Selection {
  readonly ids: ReadonlySet<number>;
  readonly setTicked: (ids: readonly number[], isTicked: boolean) => void;
  readonly selectMatching: () => void;
  readonly isSelecting: boolean;
  readonly clear: () => void;
}

interface State {
  readonly filterKey: string;
  readonly ids: ReadonlySet<number>;
  /** Counts the fresh starts, so that ids which were asked for before one are dropped. */
  readonly round: number;
}

function withTicks(before: ReadonlySet<number>, ids: readonly number[], isTicked: boolean): Set<number> {
  const after = new Set(before);
  for (const id of ids) {
    if (isTicked) after.add(id);
    else after.delete(id);
  }
  return after;
}

/** It lasts across pages and orders. Other filters empty it, because they would hide who is ticked. */
export function useSelection(filters: QueryInputOf<'listSubscriberIds'>): Selection {
  const filterKey = JSON.stringify(filters);
  const [state, setState] = useState<State>({ filterKey, ids: new Set(), round: 0 });
  const clear = (): void => setState((now) => ({ filterKey, ids: new Set(), round: now.round + 1 }));
  if (state.filterKey !== filterKey) clear();
  const matching = useMutation({
    mutationFn: (_round: number) => call('listSubscriberIds', { query: filters }),
    onSuccess: ({ ids }, round) => setState((now) => (now.round === round ? { ...now, ids: new Set(ids) } : now)),
    onError: (error) => toast.error(wholeTextOf(error)),
  });
  return {
    ids: state.ids,
    setTicked: (ids, isTicked) => setState((now) => ({ ...now, ids: withTicks(now.ids, ids, isTicked) })),
    selectMatching: () => matching.mutate(state.round),
    isSelecting: matching.isPending && matching.variables === state.round,
    clear,
  };
}
