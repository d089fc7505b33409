/** Routers (NAS devices), and the command that an admin pastes into each of them. */
import { t } from '@lingui/core/macro';
import type { BodyInputOf } from '@proxpanel/contracts/api/endpoints';
import type { Nas } from '@proxpanel/contracts/panel/nas';
import { useQuery } from '@tanstack/react-query';
import { addressOf, call } from './client.ts';
import { foundRow } from './found-row.ts';
import { usePanelChange } from './panel-changes.ts';
import { queryKeys } from './query-keys.ts';

export function useNasList() {
  return useQuery({ queryKey: queryKeys.nas, queryFn: ({ signal }) => call('listNas', { signal }) });
}

/** The times are exact to a minute, so faster polls would show nothing new. */
const HEARD_POLL_MS = 15_000;

/** Polls which servers have heard each router. `data` has them by the router's id. */
export function useHeardRouters() {
  return useQuery({
    queryKey: [...queryKeys.nas, 'heard'],
    queryFn: ({ signal }) => call('heardRouters', { signal }),
    select: ({ routers }) => new Map(routers.map(({ id, servers }) => [id, servers])),
    refetchInterval: HEARD_POLL_MS,
  });
}

export async function readNas({ id }: Nas): Promise<Nas> {
  return foundRow((await call('listNas')).devices, id, t`There is no such router any more.`);
}

export function createNas(body: BodyInputOf<'createNas'>) {
  return call('createNas', { body });
}

export function changeNas(id: number, body: BodyInputOf<'changeNas'>) {
  return call('changeNas', { params: { id }, body });
}

export function useRemoveNas(onSuccess: () => void) {
  return usePanelChange(
    ({ id, row_version }: Nas) => call('removeNas', { params: { id }, body: { row_version } }),
    onSuccess,
  );
}

/** Reads the command for one router. It contains the address of the present main, so it is read each time it is shown. */
export function useRouterLine(id: number) {
  return useQuery({
    queryKey: queryKeys.routerLine(id),
    queryFn: ({ signal }) => call('routerLine', { params: { id }, signal }),
    gcTime: 0,
  });
}

export const routerRecipeAddress = addressOf('routerRecipe', {});
export const routerScriptAddress = addressOf('routerScript', {});
