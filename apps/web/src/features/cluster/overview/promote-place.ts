import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import type { VerdictLevel } from '@proxpanel/contracts/health/verdict-levels';
import { runningChange } from '../../../api/cluster-status.ts';
import { firmReasons } from '../../../api/reasons.ts';
import { shownServers } from './node-words.ts';

/** At these levels the admin knows why no server can be promoted, so a disabled button would only distract. */
const withoutPromotion: ReadonlySet<VerdictLevel> = new Set<VerdictLevel>(['unprotected', 'changing', 'no_news']);

/**
 * Returns where the Overview shows "Promote to Main". It is on the card of the server that it promotes, unless it answers an
 * emergency or that server has no card. null: nowhere.
 */
export function promotePlace(status: ClusterStatus): 'card' | 'verdict' | null {
  const { promote, verdict } = status;
  if (verdict.level === 'changing' && runningChange(status) !== null) return null;
  const isExpected = withoutPromotion.has(verdict.level) || verdict.code === 'took_over';
  if (isExpected && firmReasons(promote).length > 0) return null;
  const isEmergency =
    verdict.code.startsWith('main_lost') || (verdict.level === 'act_now' && verdict.act?.code === 'promote');
  const { main, secondaries } = shownServers(status);
  const hasCard = main !== null && secondaries.some(({ id }) => id === promote.node_id);
  return hasCard && !isEmergency ? 'card' : 'verdict';
}
