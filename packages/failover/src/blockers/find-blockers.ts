/**
 * The only table of reasons why a server may not become main (docs/safety.md#becoming-main). It is always evaluated on the
 * server that would become main. Four askers use it: automatic failover, main's hand-over, a planned change, and an admin
 * in an emergency. Page and command line show the same reasons.
 */
import { ROWS_OF_DATA } from './data-blockers.ts';
import { ROWS_OF_ISOLATION } from './isolation-blockers.ts';
import { ROWS_OF_MAIN } from './main-blockers.ts';
import { ROWS_OF_OTHERS } from './peer-blockers.ts';
import { ROWS_OF_SELF } from './own-blockers.ts';
import type { Asker, BlockRow, CandidateView } from './rule.ts';
import type { FailoverBlockerCode } from '../decision/decision.ts';
import type { Reason } from '@proxpanel/contracts/primitives';

/** Page and command line show the reasons in this order. */
export const BLOCK_ROWS: readonly BlockRow[] = [
  ...ROWS_OF_SELF,
  ...ROWS_OF_ISOLATION,
  ...ROWS_OF_MAIN,
  ...ROWS_OF_DATA,
  ...ROWS_OF_OTHERS,
];

/** Returns every reason why this server may not become main for `asker` now. Empty: it may. */
export function whatBlocks(asker: Asker, view: CandidateView): readonly Reason<FailoverBlockerCode>[] {
  return BLOCK_ROWS.filter((row) => row.blocks.includes(asker)).flatMap(({ code, why }) =>
    why(view).map((sentence) => ({ code, ...sentence })),
  );
}

/**
 * Returns the warnings that an admin must read before an emergency promotion of this server. They do not block this
 * promotion, but most of them would block an automatic failover.
 */
export function whatWarnsAdmin(view: CandidateView): readonly Reason<FailoverBlockerCode>[] {
  return BLOCK_ROWS.filter((row) => row.warnsAdmin === true).flatMap(({ code, why }) =>
    why(view).map((sentence) => ({ code, ...sentence })),
  );
}

/**
 * These blockers mean that main is alive, or may be alive. While one of them exists, main is not lost, and this server
 * writes no event about blockers.
 */
const SIGNS_OF_LIFE: ReadonlySet<string> = new Set<FailoverBlockerCode>([
  'wal_flows',
  'main_answers',
  'main_answers_elsewhere',
  'main_database_answers',
  'main_not_silent_long_enough',
  'lease_held',
]);

export function isSignOfLife({ code }: Reason): boolean {
  return SIGNS_OF_LIFE.has(code);
}
