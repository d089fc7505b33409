/** Reads an endpoint of the table. A read that selects, or polls at a changing pace, has a hook of its own. */
import type { EndpointName, ReplyOf } from '@proxpanel/contracts/api/endpoints';
import { keepPreviousData, useQuery, type QueryKey, type UseQueryResult } from '@tanstack/react-query';
import { useBusinessZone } from '../stores/time-zone.ts';
import { call, type CallArguments, type RequestOf } from './client.ts';
import { queryKeys } from './query-keys.ts';

interface CachePolicy {
  /** The start of the cache key. It decides which actions refresh the reply. */
  prefix: QueryKey;
  staleTime?: number | 'static';
  gcTime?: number;
  refetchInterval?: number;
  placeholderData?: typeof keepPreviousData;
  timeoutMs?: number;
}

const PANEL: CachePolicy = { prefix: queryKeys.panel };
/** The last page stays visible while the next one loads. */
const PAGED: CachePolicy = { ...PANEL, placeholderData: keepPreviousData };

/** Declared here, so that all readers of an endpoint cache it alike. */
const QUERIES = {
  invoiceTotals: PANEL,
  listAudit: PAGED,
  listAuditActors: PANEL,
  listBandwidthRules: PANEL,
  listInvoices: PAGED,
  // It reads the whole change journal, for which the server takes up to two minutes.
  listMassChanges: { ...PAGED, timeoutMs: 150_000 },
  listNas: PANEL,
  listPeople: PANEL,
  listResellers: PANEL,
  listServices: PANEL,
  listSubscribers: PAGED,
  listTokens: PANEL,
  listTransactions: PAGED,
  listUploads: { prefix: queryKeys.uploads, staleTime: 60_000 },
  lostRows: { ...PAGED, prefix: queryKeys.lostRowLists, staleTime: Infinity },
  // Read once for each dialog, so the confirmed date is the one that is saved. If it were read again after a renewal with an
  // unknown outcome, the repeat would renew twice.
  previewRenewal: { prefix: [], staleTime: 'static', gcTime: 0 },
  readCompanyName: PANEL,
  readInvoice: PANEL,
  readPanelSettings: { ...PANEL, staleTime: 60_000 },
  readRadiusSettings: PANEL,
  readRetention: PANEL,
  readSecondFactor: PANEL,
  readSubscriber: PANEL,
  // It contains the address of the present main, so it is read each time it is shown.
  routerLine: { ...PANEL, gcTime: 0 },
  // An expiry, a rule or a quota changes it while the page is open.
  signInOutlook: { ...PANEL, refetchInterval: 15_000 },
  // A clerk waits for the modem's next attempt.
  subscriberRejects: { ...PANEL, refetchInterval: 15_000 },
  subscriberUsage: PANEL,
} satisfies Partial<Record<EndpointName, CachePolicy>>;

type QueryOptions<Name extends EndpointName> = RequestOf<Name> & { enabled?: boolean };
type QueryArguments<Name extends EndpointName> =
  [] extends CallArguments<Name> ? [options?: QueryOptions<Name>] : [options: QueryOptions<Name>];

/** Components that send the same request share one reply. */
export function useApiQuery<Name extends keyof typeof QUERIES>(
  name: Name,
  ...[options]: QueryArguments<Name>
): UseQueryResult<ReplyOf<Name>> {
  const { enabled = true, ...request }: { enabled?: boolean } = options ?? {};
  const { prefix, timeoutMs, ...caching }: CachePolicy = QUERIES[name];
  // The reply's times are shown in this zone, so its reader must render again when the zone changes.
  useBusinessZone();
  return useQuery({
    ...caching,
    queryKey: [...prefix, name, request],
    queryFn: ({ signal }) => call(name, ...([{ ...request, signal, timeout_ms: timeoutMs }] as CallArguments<Name>)),
    enabled,
  });
}
