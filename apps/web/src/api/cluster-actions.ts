/** Actions of an admin on the cluster. After each one the page reads the status again, also after a failure. */
import type { ShownOperation } from '@proxpanel/contracts/cluster/operations';
import type { BodyInputOf, ReplyOf } from '@proxpanel/contracts/api/endpoints';
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { call } from './client.ts';
import { isRunning } from './cluster-status.ts';
import { queryKeys } from './query-keys.ts';

/** Actions that reach another server or stop a database may take this long. */
const SLOW_ACTION_MS = 90_000;
/** A main may need two minutes to end its clients and to write everything to its disk. */
const DEMOTION_MS = 150_000;

/**
 * Runs an action and then reads the status again. Pass `onSuccess` here, not to `mutate`. Before the reply arrives, a poll
 * may remove the component that started the action, because the role has changed. Callbacks of `mutate` are then never
 * called, and a secret that is shown only once would be lost.
 */
function useClusterAction<Input, Reply>(
  action: (input: Input) => Promise<Reply>,
  onSuccess: (reply: Reply) => void = () => undefined,
) {
  const client = useQueryClient();
  return useMutation({
    // A reply may contain a secret that is shown only once. So the browser forgets the reply when the component is removed
    // from the page.
    gcTime: 0,
    mutationFn: action,
    onSuccess: (reply) => {
      onSuccess(reply);
    },
    onSettled: () => {
      // Do not await this: the action has ended even if the status cannot be read.
      void client.invalidateQueries({ queryKey: queryKeys.clusterStatus });
    },
  });
}

export function useSetupMain(onSuccess: (reply: ReplyOf<'setupMain'>) => void) {
  return useClusterAction(
    (body: BodyInputOf<'setupMain'>) => call('setupMain', { body, timeout_ms: SLOW_ACTION_MS }),
    onSuccess,
  );
}

export function useSetupSecondary() {
  return useClusterAction((body: BodyInputOf<'setupSecondary'>) =>
    call('setupSecondary', { body, timeout_ms: SLOW_ACTION_MS }),
  );
}

export function useRenewScript() {
  return useClusterAction(() => call('renewScript', { body: {}, timeout_ms: SLOW_ACTION_MS }));
}

export function usePromote() {
  return useClusterAction((body: BodyInputOf<'promote'>) => call('promote', { body, timeout_ms: SLOW_ACTION_MS }));
}

export function useLeave() {
  return useClusterAction((body: BodyInputOf<'leave'>) => call('leave', { body, timeout_ms: SLOW_ACTION_MS }));
}

export function useRemoveNode(onSuccess: (reply: ReplyOf<'removeNode'>) => void) {
  return useClusterAction(
    (nodeId: number) => call('removeNode', { params: { id: nodeId }, timeout_ms: SLOW_ACTION_MS }),
    onSuccess,
  );
}

export function useRenameNode(onSuccess: () => void) {
  return useClusterAction(
    ({ nodeId, body }: { nodeId: number; body: BodyInputOf<'renameNode'> }) =>
      call('renameNode', { params: { id: nodeId }, body }),
    onSuccess,
  );
}

export function useChangePlacement(onSuccess?: () => void) {
  return useClusterAction((body: BodyInputOf<'changePlacement'>) => call('changePlacement', { body }), onSuccess);
}

export function useDisband() {
  return useClusterAction(() => call('disband', { body: {}, timeout_ms: SLOW_ACTION_MS }));
}

export function useRotateSecret(onSuccess: (reply: ReplyOf<'rotateSecret'>) => void) {
  return useClusterAction(() => call('rotateSecret', { body: {}, timeout_ms: SLOW_ACTION_MS }), onSuccess);
}

export function useChangeSettings(onSuccess: () => void) {
  return useClusterAction((body: BodyInputOf<'changeSettings'>) => call('changeSettings', { body }), onSuccess);
}

export function useRehearse() {
  return useClusterAction(() => call('rehearse', { body: {}, timeout_ms: SLOW_ACTION_MS }));
}

export function useHold(onSuccess: () => void) {
  return useClusterAction((body: BodyInputOf<'hold'>) => call('hold', { body }), onSuccess);
}

export function useEndHold() {
  return useClusterAction(() => call('endHold'));
}

export function useAcknowledgeFailover() {
  return useClusterAction(() => call('acknowledgeFailover', { body: {} }));
}

export function useClaimMain(onSuccess: () => void) {
  return useClusterAction(
    (body: BodyInputOf<'claimMain'>) => call('claimMain', { body, timeout_ms: SLOW_ACTION_MS }),
    onSuccess,
  );
}

/** Makes the diverged server of this list main again. */
export function useGoBack(onSuccess: () => void) {
  return useClusterAction(
    ({ listId, confirm }: { listId: string; confirm: string }) =>
      call('goBack', { params: { id: listId }, body: { confirm }, timeout_ms: SLOW_ACTION_MS }),
    onSuccess,
  );
}

export function useDemote(onSuccess: () => void) {
  return useClusterAction(
    (body: BodyInputOf<'demote'>) => call('demote', { body, timeout_ms: DEMOTION_MS }),
    onSuccess,
  );
}

export function useAllowAsync(onSuccess: () => void) {
  return useClusterAction(
    (body: BodyInputOf<'allowAsync'>) => call('allowAsync', { body, timeout_ms: SLOW_ACTION_MS }),
    onSuccess,
  );
}

export function useRejoin(onSuccess: () => void = () => undefined) {
  return useClusterAction(
    (body: BodyInputOf<'rejoin'>) => call('rejoin', { body, timeout_ms: SLOW_ACTION_MS }),
    onSuccess,
  );
}

/** Makes the same script with a new token. The admin has decided about this server's rows already. */
export function useRenewRejoin() {
  return useClusterAction(() => call('rejoin', { body: { without_list: true }, timeout_ms: SLOW_ACTION_MS }));
}

/** Reads one operation each second until it has ended on all its servers. Reads nothing while `id` is null. */
export function useOperation(id: string | null) {
  return useQuery<ShownOperation>({
    queryKey: queryKeys.operation(id ?? 'none'),
    queryFn: ({ signal }) => call('operation', { params: { id: id ?? '' }, signal }),
    enabled: id !== null,
    refetchInterval: ({ state: { data } }) => (data === undefined || isRunning(data) ? 1_000 : false),
  });
}
