import type { Finding } from '@proxpanel/contracts/health/verdict';
import { afterAddress, CLUSTER_SETTINGS, CLUSTER_TAB, serverAddress } from '../../../stores/cluster-address.ts';

/** Returns the page on which an admin can act on this finding. null: there is no such page. */
export function pageOfFinding({ act, params }: Finding): string | null {
  switch (act?.code) {
    case 'go_on_with_list':
      return afterAddress(String(params['promotion_id']));
    case 'compare':
      return `${CLUSTER_TAB}/repair`;
    case 'look_at_server':
      return serverAddress(Number(params['node_id']));
    case 'pause':
      return CLUSTER_TAB;
    case 'show_join':
      return `${CLUSTER_TAB}/set-up/main`;
    case 'look_at_updates':
      return '/settings/license';
    case 'look_at_arbiter':
      return `${CLUSTER_SETTINGS}#arbiter`;
    case 'allow_async':
      return `${CLUSTER_SETTINGS}#durability`;
    case 'switch_on':
    case 'end_hold':
    case 'acknowledge_failover':
      return `${CLUSTER_SETTINGS}#automatic-failover`;
    default:
      return null;
  }
}
