/** Previews and saves a bulk action or an undo. Either may take minutes, which is longer than a proxy waits. */
import { t } from '@lingui/core/macro';
import type { ReplyOf } from '@proxpanel/contracts/api/endpoints';
import type { MassProgress } from '@proxpanel/contracts/panel/bulk-actions';
import {
  keepPreviousData,
  queryOptions,
  skipToken,
  useQuery,
  useQueryClient,
  type QueryClient,
  type UseMutationResult,
  type UseQueryResult,
} from '@tanstack/react-query';
import { useId } from 'react';
import { call, type CallArguments, type RequestOf } from './client.ts';
import { ApiError, isSilence } from './errors.ts';
import { newWriteKey, type WriteKey } from './idempotency.ts';
import { queryKeys } from './query-keys.ts';
import { useChange } from './use-api-action.ts';

const POLL_MS = 1_000;
/** If the work has failed unseen, a repeat starts it again and is cut off too. That must not go on for ever. */
const MAX_REPEATS = 2;
/** In a row, after the work was seen running. */
const MAX_FAILED_POLLS = 30;
// eslint-disable-next-line lingui/no-unlocalized-strings -- what 2.2.0 sends
const UNKNOWN_ROUTE = 'There is no such API route.';

export type MassEndpoint = 'bulkAction' | 'undoMassChange';

/** Saving takes its request and its key from here, so it sends what was shown, and at most once. */
interface Preview<Name extends MassEndpoint> {
  readonly reply: ReplyOf<Name>;
  readonly request: RequestOf<Name>;
  readonly writeKey: WriteKey;
}

export interface MassChangeRun<Name extends MassEndpoint> {
  readonly preview: UseQueryResult<Preview<Name>>;
  readonly change: UseMutationResult<ReplyOf<Name>, Error, Preview<Name>>;
  /** The choices must stay, because another preview would bring another key for a change that may be saved. */
  readonly isLocked: boolean;
}

const progressQuery = queryOptions({
  queryKey: queryKeys.massProgress,
  queryFn: async () => (await call('massProgress')).running,
  staleTime: 0,
  gcTime: 0,
});

/** Polls while its component is shown. null: not known. */
export function useMassProgress(): MassProgress | null {
  return useQuery({ ...progressQuery, refetchInterval: POLL_MS }).data ?? null;
}

/** The reply is missing, but the server may still be working. */
function isCutOff(error: unknown): boolean {
  if (!(error instanceof ApiError)) return false;
  const isFromProxy = error.code === 'UNEXPECTED_REPLY' && (error.status >= 500 || error.status < 300);
  return isFromProxy || isSilence(error) || error.code === 'OUTCOME_UNKNOWN';
}

/** An older main takes `bulk` for a subscriber's id, which has no POST. */
function isUnknownToMain(error: unknown): boolean {
  if (!(error instanceof ApiError)) return false;
  return error.code === 'METHOD_NOT_ALLOWED' || (error.original ?? error.message) === UNKNOWN_ROUTE;
}

async function send<Name extends MassEndpoint>(name: Name, options: object): Promise<ReplyOf<Name>> {
  try {
    return await call(name, ...([options] as CallArguments<Name>));
  } catch (error) {
    if (!isUnknownToMain(error)) throw error;
    const sentence = t`The main server has an older version, which cannot do this. Update it first.`;
    throw new ApiError(sentence, { code: 'NOT_FOUND', status: 404 });
  }
}

async function readPreview<Name extends MassEndpoint>(
  name: Name,
  request: RequestOf<Name>,
  signal: AbortSignal,
): Promise<Preview<Name>> {
  const { body } = request as RequestOf<MassEndpoint>;
  try {
    const reply = await send(name, { ...request, body: { ...body, preview: true }, signal, writeKey: newWriteKey() });
    return { reply, request, writeKey: newWriteKey() };
  } catch (error) {
    if (!isCutOff(error)) throw error;
    // The server keeps no preview, so there is no result to wait for.
    throw new ApiError(t`The preview did not arrive, perhaps because a proxy did not wait for it. Nothing was saved.`, {
      code: 'NO_ANSWER',
      status: 0,
    });
  }
}

/** Resolves with false if the server does not say whether the work has ended. */
async function waitForEnd(client: QueryClient): Promise<boolean> {
  let failuresLeft = 0;
  for (;;) {
    // A failed poll is only counted: the person gets the error of the write itself.
    const running = await client.fetchQuery(progressQuery).catch(() => undefined);
    if (running === null) return true;
    failuresLeft = running === undefined ? failuresLeft - 1 : MAX_FAILED_POLLS;
    if (failuresLeft < 0) return false;
    await new Promise((resolve) => window.setTimeout(resolve, POLL_MS));
  }
}

async function save<Name extends MassEndpoint>(
  client: QueryClient,
  name: Name,
  { request, writeKey }: Preview<Name>,
): Promise<ReplyOf<Name>> {
  for (let repeats = 0; ; repeats += 1) {
    try {
      return await send(name, { ...request, writeKey });
    } catch (error) {
      if (!isCutOff(error) || repeats === MAX_REPEATS || !(await waitForEnd(client))) throw error;
    }
  }
}

interface MassChangeOptions<Name extends MassEndpoint> {
  /** null: there is nothing to preview yet. */
  readonly request: RequestOf<Name> | null;
  /** What can differ between this component's requests. It spares the cache a key of 100 000 ids. */
  readonly choices: unknown;
  /** The last preview stays visible while the next one loads. */
  readonly keepsLast?: boolean;
  readonly onDone?: () => void;
}

/** Reads one preview for each `choices`. */
export function useMassChange<Name extends MassEndpoint>(
  name: Name,
  { request, choices, keepsLast = false, onDone }: MassChangeOptions<Name>,
): MassChangeRun<Name> {
  const client = useQueryClient();
  const preview = useQuery<Preview<Name>>({
    queryKey: queryKeys.massPreview(useId(), choices),
    queryFn: request === null ? skipToken : ({ signal }) => readPreview(name, request, signal),
    ...(keepsLast ? { placeholderData: keepPreviousData } : {}),
    staleTime: 'static',
    gcTime: 0,
  });
  const change = useChange(queryKeys.panel, (shown: Preview<Name>) => save(client, name, shown), onDone);
  return { preview, change, isLocked: change.isPending || change.variables?.writeKey.mayBeSaved === true };
}
