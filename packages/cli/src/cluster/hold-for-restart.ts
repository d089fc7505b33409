/** The hold around a restart of PostgreSQL, which keeps main from giving its role away (docs/failover.md#restarting-mains-postgresql). */
import { isInForce, type Hold } from '@proxpanel/contracts/cluster/role-change';
import { Fault } from '@proxpanel/contracts/fault';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { askPatiently } from './retry.ts';
import type { OpenPanel } from './panel.ts';
import type { Terminal } from '../terminal.ts';

/** By this reason, `endHoldAfterRestart` tells its own hold from the hold of an admin. */
const REASON = 'A restart of PostgreSQL';
/** docker waits up to 5 minutes for the stop, and PostgreSQL may replay WAL for some minutes at its start. */
const HOLD_MS = 15 * 60_000;
const BACK_WITHIN_MS = 10 * 60_000;
const PAUSE_MS = 250;

function holdInForce({ failover, as_of: asOf }: ClusterStatus): Hold | null {
  const hold = failover?.hold ?? null;
  return isInForce(hold, Date.parse(asOf)) ? hold : null;
}

/** Makes sure that a hold lasts for another 15 minutes. The hold of an admin keeps its reason, and never becomes shorter. */
export async function holdBeforeRestart({ api, clock }: OpenPanel, terminal: Terminal): Promise<void> {
  const present = holdInForce(await api.call('clusterStatus'));
  const untilMs = Math.max(clock.nowMs() + HOLD_MS, present === null ? 0 : Date.parse(present.until));
  const until = new Date(untilMs).toISOString();
  if (until !== present?.until) await api.call('hold', { body: { until, reason: present?.reason ?? REASON } });
  terminal.say(`No server fails over by itself until ${until}.`);
}

/**
 * Waits until PostgreSQL is back, and ends the hold of `holdBeforeRestart`. The wait is needed because `docker restart`
 * returns before PostgreSQL answers. The hold of an admin stays.
 *
 * @throws Fault BLOCKED if PostgreSQL is not back within 10 minutes. The hold then stays until its end.
 */
export async function endHoldAfterRestart(panel: OpenPanel, terminal: Terminal): Promise<void> {
  if (!panel.runs) {
    throw new Fault('BLOCKED', 'The panel is stopped, and main takes no writes until it runs. The pause stays.');
  }
  const ask = askPatiently(panel.clock, () => panel.api.call('clusterStatus'));
  const isBack = async (): Promise<boolean> => {
    const status = await ask();
    return status !== null && isDatabaseBack(status);
  };
  terminal.say('Waiting for PostgreSQL.');
  if (!(await panel.pollUntil(isBack, { limitMs: BACK_WITHIN_MS, pauseMs: PAUSE_MS }))) {
    throw new Fault('BLOCKED', 'PostgreSQL is not back after 10 minutes; the status says why. The pause stays.');
  }
  const hold = holdInForce(await panel.api.call('clusterStatus'));
  if (hold?.reason === REASON) await panel.api.call('endHold');
  const isOthers = hold !== null && hold.reason !== REASON;
  terminal.say(`PostgreSQL is back. ${isOthers ? `The pause by ${hold.actor} stays.` : 'The pause has ended.'}`);
}

function isDatabaseBack({ server, database, writes, nodes }: ClusterStatus): boolean {
  // The state of the database may be from before the restart. The WAL positions are read for each status.
  if (nodes.some(({ is_self: isSelf, wal }) => isSelf && wal.measured_at === null)) return false;
  return server.role === 'secondary' ? database.state === 'recovery' : writes.allowed;
}
