/**
 * The verdict as the page shows it: the server's own, or "no news" when the server's verdict is too old (docs/verdict.md).
 */
import { t } from '@lingui/core/macro';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import type { Verdict } from '@proxpanel/contracts/health/verdict';
import { isStale, useLastReply, useStatus, useStatusError } from '../../../api/cluster-status.ts';
import { isSilence } from '../../../api/errors.ts';
import { useClusterPage } from '../../../stores/cluster-page.ts';
import { useTick } from '../../../ui/use-now.ts';

/** Its sentences go on with the time. So they are not here, and `NoNews` writes them. */
const noNews: Verdict = {
  code: 'no_news',
  level: 'no_news',
  sentence: '',
  consequence: '',
  params: {},
  since: null,
  act: null,
  also: [],
};

/** Findings that report how the last role change ended. */
const reports: ReadonlySet<string> = new Set(['change_taken_back', 'change_failed']);

/**
 * Returns the verdict without the report of the last change, because the admin has closed this report. The next finding
 * becomes the headline.
 */
function withoutReport(verdict: Verdict): Verdict {
  const [next, ...also] = [verdict, ...verdict.also].filter(({ code }) => !reports.has(code));
  return next === undefined ? verdict : { ...next, also };
}

/** Returns the server's verdict, without a report that the admin has closed. */
function useToldVerdict<Part>(select: (verdict: Verdict) => Part): Part {
  const putAway = useClusterPage((state) => state.dismissedOperationId);
  return useStatus((status) => {
    const { verdict, operation } = status;
    return select(putAway === operation?.id ? withoutReport(verdict) : verdict);
  });
}

/** Says whether the server does not answer. What the page shows is then only what was last known. */
export function useIsStale(): boolean {
  const error = useStatusError();
  const readReply = useLastReply();
  return useTick((nowMs) => {
    const reply = readReply();
    return reply !== null && (isOffline(error) || isStale(reply, nowMs));
  });
}

/** Returns the verdict as it is shown now. Use it below a component that polls the status. */
export function useShownVerdict(): Verdict {
  const verdict = useToldVerdict((told) => told);
  return useIsStale() ? noNews : verdict;
}

/** Returns no text. So a new number in the verdict's sentences does not render the whole page again. */
export function useShownFinding(): Pick<Verdict, 'code' | 'level' | 'rank'> {
  const finding = useToldVerdict(({ code, level, rank = 'none' }) => ({ code, level, rank }));
  return useIsStale() ? noNews : finding;
}

/**
 * Says whether this browser is offline. Some browsers also call themselves offline in a network without internet access,
 * where the panel may still answer. So a request must have stayed without an answer, too.
 */
export function isOffline(error: Error | null): boolean {
  return isSilence(error) && !navigator.onLine;
}

/** Returns the name of this server. It names no role, because the role of a server may change. */
export function placeOf({ server }: Pick<ClusterStatus, 'server'>): string {
  return server.display_name ?? t`this server`;
}

/** Returns the time at which this server takes over by itself, ms since the epoch. null: no countdown runs. */
export function takesOverAtMs({ code, params }: Verdict): number | null {
  const at = params['takes_over_at'];
  return code === 'main_lost_counting' && typeof at === 'string' ? Date.parse(at) : null;
}

/** Formats what is left of a countdown: "1:19". Never below "0:00". */
export function countdownText(untilMs: number, nowMs: number): string {
  const seconds = Math.max(0, Math.ceil((untilMs - nowMs) / 1_000));
  return `${String(Math.floor(seconds / 60))}:${String(seconds % 60).padStart(2, '0')}`;
}
