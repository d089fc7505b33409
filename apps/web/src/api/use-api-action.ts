/** Runs an endpoint of the table when a person asks for it, and then refreshes the data that it may have changed. */
import type { EndpointName, ReplyOf } from '@proxpanel/contracts/api/endpoints';
import { useMutation, useQueryClient, type QueryKey, type UseMutationResult } from '@tanstack/react-query';
import { call, ON_MAIN_MS, type CallArguments, type RequestOf } from './client.ts';
import { queryKeys } from './query-keys.ts';

interface ActionPolicy {
  /** The prefix of the queries to read again. */
  refreshes: QueryKey | null;
  timeoutMs?: number;
}

const PANEL: ActionPolicy = { refreshes: queryKeys.panel };
const CLUSTER: ActionPolicy = { refreshes: queryKeys.clusterStatus };
/** For actions that reach another server or stop a database. */
const SLOW_CLUSTER: ActionPolicy = { ...CLUSTER, timeoutMs: 90_000 };
/** The server asks the index, which may be slow. */
const UPDATE: ActionPolicy = { refreshes: null, timeoutMs: 60_000 };
/** A main may need two minutes to end its clients and to write everything to its disk. */
const DEMOTION_MS = 150_000;

const ACTIONS = {
  acknowledgeFailover: CLUSTER,
  allowAsync: SLOW_CLUSTER,
  changeInvoice: PANEL,
  changePlacement: CLUSTER,
  changeRadiusSettings: PANEL,
  changeRetention: PANEL,
  changeSettings: CLUSTER,
  changeSubscriber: PANEL,
  checkForUpdates: UPDATE,
  claimMain: SLOW_CLUSTER,
  cloneAgain: SLOW_CLUSTER,
  confirmMainOff: SLOW_CLUSTER,
  demote: { ...CLUSTER, timeoutMs: DEMOTION_MS },
  disband: SLOW_CLUSTER,
  disconnectSubscriber: PANEL,
  dismissDamage: CLUSTER,
  endHold: CLUSTER,
  endOtherSessions: PANEL,
  goBack: SLOW_CLUSTER,
  hold: CLUSTER,
  installUpdate: UPDATE,
  leave: SLOW_CLUSTER,
  promote: SLOW_CLUSTER,
  rehearse: SLOW_CLUSTER,
  rejoin: SLOW_CLUSTER,
  rejoinMember: { refreshes: null, timeoutMs: ON_MAIN_MS },
  removeBandwidthRule: PANEL,
  removeChannel: PANEL,
  removeNas: PANEL,
  removeNode: SLOW_CLUSTER,
  removeService: PANEL,
  removeSubscriber: PANEL,
  removeUpload: { refreshes: queryKeys.uploads },
  renameNode: CLUSTER,
  renewScript: SLOW_CLUSTER,
  revokeToken: PANEL,
  rotateSecret: SLOW_CLUSTER,
  sellAnyway: CLUSTER,
  setHeartbeatUrl: PANEL,
  settleHeldDisconnects: PANEL,
  setupMain: SLOW_CLUSTER,
  setupSecondary: SLOW_CLUSTER,
  testChannel: PANEL,
  testCoa: PANEL,
} satisfies Partial<Record<EndpointName, ActionPolicy>>;

/** An endpoint whose body is absent or has no fields needs no request. */
type ActionRequest<Name extends EndpointName> = keyof RequestOf<Name> extends 'body'
  ? RequestOf<Name>[keyof RequestOf<Name>] extends Record<string, never>
    ? undefined
    : RequestOf<Name>
  : RequestOf<Name>;

export type ApiAction<Name extends EndpointName> = UseMutationResult<ReplyOf<Name>, Error, ActionRequest<Name>>;

/**
 * Pass `onSuccess` here, not to `mutate`. Before the reply arrives, a poll may remove the component that started the action,
 * because the role has changed. Callbacks of `mutate` are then never called, and a secret that is shown only once would be lost.
 */
export function useApiAction<Name extends keyof typeof ACTIONS>(
  name: Name,
  onSuccess?: (reply: ReplyOf<Name>) => void,
): ApiAction<Name> {
  const { refreshes, timeoutMs }: ActionPolicy = ACTIONS[name];
  // An undefined `timeout_ms` would override the client's default for writes.
  const limit = timeoutMs === undefined ? {} : { timeout_ms: timeoutMs };
  return useChange(
    refreshes,
    (request: ActionRequest<Name>) => call(name, ...([{ ...request, ...limit }] as unknown as CallArguments<Name>)),
    onSuccess,
  );
}

/**
 * Like `useApiAction`, for a change that is not one JSON call. It refreshes also after a failure: the server often refuses a
 * change because the page shows old data.
 */
export function useChange<Input, Reply>(
  refreshes: QueryKey | null,
  change: (input: Input) => Promise<Reply>,
  onSuccess?: (reply: Reply) => void,
): UseMutationResult<Reply, Error, Input> {
  const client = useQueryClient();
  return useMutation({
    mutationFn: change,
    onSuccess: (reply) => {
      onSuccess?.(reply);
    },
    onSettled: () => {
      // Do not await this: the change has ended even if the data cannot be read.
      if (refreshes !== null) void client.invalidateQueries({ queryKey: refreshes });
    },
  });
}
