/** The matrix's pass rule: both pages had named the fault, or the takeover succeeded. */
import type { LatentFault } from './fault.ts';

export interface Finding {
  code: string;
  text: string;
}

/** What one server's page shows. */
export interface Page {
  level: string;
  code: string;
  /** Only those that the healthy pair did not have. */
  findings: readonly Finding[];
}

/** null: the status could not be read. */
export type Pages = Readonly<Record<'main' | 'secondary', Page | null>>;

export interface Observation {
  /** The last reading before main was killed. */
  pages: Pages;
  /** Why the secondary served no write afterwards. null: it did. */
  takeoverError: string | null;
}

type Expectation = Pick<LatentFault, 'namedBy' | 'stopsPage' | 'requires'>;

/** `changing` and `no_news` are not among them, because they ask an admin to wait. */
const WARNING_LEVELS: readonly string[] = ['by_hand', 'at_risk', 'act_now'];

/** Returns the finding that names the fault. It does not count below a verdict that gives no warning. */
export function namingFinding({ namedBy }: Expectation, page: Page | null): Finding | undefined {
  if (page === null || !WARNING_LEVELS.includes(page.level)) return undefined;
  return page.findings.find(({ code, text }) => namedBy?.test(`${code} ${text}`));
}

/** Returns the servers whose page should name the fault, and does not. */
export function silentServers(fault: Expectation, pages: Pages): (keyof Pages)[] {
  const servers: (keyof Pages)[] = fault.stopsPage && pages.secondary === null ? ['main'] : ['main', 'secondary'];
  return servers.filter((server) => namingFinding(fault, pages[server]) === undefined);
}

export function isProtected({ main, secondary }: Pages): boolean {
  return main?.level === 'protected' && secondary?.level === 'protected';
}

/** Returns why the row fails. null: it passes. */
export function evaluateRow(fault: Expectation, { pages, takeoverError }: Observation): string | null {
  if (fault.namedBy === null && !isProtected(pages)) return 'false alarm';
  if (takeoverError === null && fault.requires !== 'naming') return null;
  if (fault.namedBy === null || fault.requires === 'takeover') return 'no takeover';
  const silent = silentServers(fault, pages);
  return silent.length === 0 ? null : `not named on ${silent.join(' and ')}`;
}
