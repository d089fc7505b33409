/** Reads each status that an open page polls, so that a test counts polls instead of seconds. */
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { expect, type Page, type Request } from 'playwright/test';

/** The page polls faster during an operation. Such a poll counts as its share of a regular one. */
const REGULAR_POLL_MS = 5_000;
const MAX_POLLS = 2;

export interface PollWatch {
  /** Every alert in the polls so far. */
  readonly alerts: string[];
  /** Expects this verdict, on the page too, by the second poll from now. */
  expectVerdict(code: string, words: string): Promise<ClusterStatus>;
}

/** `page` must stay on the Overview, untouched: a click could cause a poll. */
export function watchPolls(page: Page): PollWatch {
  const alerts: string[] = [];
  page.on('requestfinished', (request) => {
    // The body is gone once the page is closed.
    if (isPoll(request))
      statusOf(request).then(
        (status) => alerts.push(...alertsOf(status)),
        () => undefined,
      );
  });
  return {
    alerts,
    async expectVerdict(code, words) {
      const next = async (): Promise<ClusterStatus> => statusOf(await page.waitForRequest(isPoll));
      let status = await next();
      for (let polls = 1; polls < MAX_POLLS && status.verdict.code !== code; status = await next()) {
        polls += status.poll_after_ms / REGULAR_POLL_MS;
      }
      expect(status.verdict.code, JSON.stringify(status.verdict)).toBe(code);
      await expect(page.getByText(words).first()).toBeVisible();
      return status;
    },
  };
}

function isPoll(request: Request): boolean {
  return new URL(request.url()).pathname === '/api/cluster/status';
}

async function statusOf(request: Request): Promise<ClusterStatus> {
  return (await (await request.response())?.json()) as ClusterStatus;
}

function alertsOf({
  as_of: at,
  server,
  verdict,
  conditions = [],
  notices,
  paths,
  indicators,
}: ClusterStatus): string[] {
  const findings = [verdict, ...verdict.also].filter(({ level }) => level === 'at_risk' || level === 'act_now');
  const warnings = [...notices, ...conditions.filter(({ suppressed_by: by }) => by === null)].filter(
    ({ severity, code }) => severity !== 'info' && code !== 'membership_ended',
  );
  const contradictions = [
    ...paths
      .filter(({ state }) => state === 'dead' || state === 'one_way')
      .map(({ kind, state }) => `${kind}: ${state}`),
    ...indicators.filter(({ ok }) => ok === false).map(({ sentence }) => sentence),
  ];
  return [
    ...[...findings, ...warnings].map(({ code, sentence }) => `${code}: ${sentence}`),
    ...(verdict.level === 'protected' ? contradictions : []),
  ].map((alert) => `${at} ${server.display_name ?? ''} (${verdict.code}) ${alert}`);
}
