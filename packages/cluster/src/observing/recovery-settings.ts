/** Watches and refuses the settings that break a standby (docs/safety.md#recovery-settings). */
import { Fault } from '@proxpanel/contracts/fault';
import type { RecoverySetting } from '@proxpanel/contracts/cluster/own-replication';
import { isHarmful, sayRecoverySetting } from '@proxpanel/failover/replication/recovery-settings';
import { inTurn } from '@proxpanel/contracts/messages/say';
import type { ObservingContext } from './context.ts';

/** Keeps the settings in memory. They stay there while PostgreSQL is down, because they may be the cause. */
export async function watchRecoverySettings({
  memory,
  nodeFile,
  database,
  replication,
}: ObservingContext): Promise<void> {
  const { state } = database.view();
  if (nodeFile.get().membership?.is_active !== true) memory.recoverySettings = [];
  else if (state === 'writable' || state === 'recovery') memory.recoverySettings = await replication.recoverySettings();
}

/** @throws Fault PREFLIGHT_FAILED, which names each harmful setting. */
export function refuseHarmfulSettings(settings: readonly RecoverySetting[]): void {
  const harmful = settings.filter(isHarmful);
  if (harmful.length > 0) throw new Fault('PREFLIGHT_FAILED', inTurn(...harmful.map(sayRecoverySetting)));
}
