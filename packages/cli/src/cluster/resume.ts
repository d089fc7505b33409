/** `proxpanel-cluster resume`: the page's Resume. */
import { isInForce } from '@proxpanel/contracts/cluster/role-change';
import type { OpenPanel } from './panel.ts';
import type { Terminal } from '../terminal.ts';

/** Ends an admin's pause, and the hour's pause after an automatic failover. Faults: that of a panel that refuses. */
export async function runResume({ api }: Pick<OpenPanel, 'api'>, terminal: Terminal): Promise<void> {
  const { failover, as_of: asOf } = await api.call('clusterStatus');
  const isPaused = isInForce(failover?.hold ?? null, Date.parse(asOf));
  const isUnacknowledged = failover?.last_failover?.acknowledged === false;
  // Also without a pause: it is the panel that refuses a server that is in no cluster.
  await api.call('endHold');
  if (isUnacknowledged) await api.call('acknowledgeFailover', { body: {} });
  terminal.say(
    isPaused || isUnacknowledged
      ? 'The pause has ended. The setting for automatic failover applies again.'
      : 'There was no pause.',
  );
}
