/** Collects the verdict's facts about backups. Main's results and each secondary's are kept apart, so that neither hides the other. */
import type { VerdictFacts } from '@proxpanel/failover/health/facts';
import type { Membership } from '../ports/node-file.ts';
import type { StatusContext } from './context.ts';

type Known = Pick<StatusContext['memory'], 'backup' | 'nightlyBackup' | 'secondaryBackups' | 'parity'>;
type BackupFacts = Pick<VerdictFacts, 'backup' | 'nightlyBackup' | 'failedSecondaryBackups'>;

export function backupFacts(known: Known, membership: Membership | null, nowMs: number): BackupFacts {
  const { backup, nightlyBackup: mains, secondaryBackups, parity } = known;
  const agoMs = (...times: (string | null | undefined)[]): number | null => {
    const ages = times.flatMap((at) => (at == null ? [] : Math.max(0, nowMs - Date.parse(at))));
    return ages.length === 0 ? null : Math.min(...ages);
  };
  const ofMembers = secondaryBackups.filter(({ nodeId }) => isMember(membership, nodeId));
  const lastAgoMs = agoMs(backup?.at, ...ofMembers.map(({ verified_at: at }) => at));
  // A restore ends the old servers' backups, and then installs a timer of its own.
  const isOff = mains?.state === 'off' && (mains.is_chosen === true || parity?.has_backup_schedule !== true);
  const offAgoMs = isOff ? agoMs(mains.at) : null;
  const last = lastAgoMs === null ? null : { agoMs: lastAgoMs, isLast: offAgoMs !== null && offAgoMs <= lastAgoMs };
  // After a role change, main may have made last night's backup as a secondary.
  const beforeMain = ofMembers.find(({ nodeId }) => nodeId === membership?.main_node_id);
  return {
    backup: backup === undefined ? undefined : last,
    nightlyBackup:
      mains === null ? undefined : { ...mains, verifiedAgoMs: agoMs(mains.verified_at, beforeMain?.verified_at) },
    failedSecondaryBackups: ofMembers.filter(({ state }) => state === 'failed'),
  };
}

function isMember(membership: Membership | null, nodeId: number): boolean {
  return (
    membership?.is_active === true &&
    membership.peers.some((peer) => peer.node_id === nodeId && peer.status !== 'removed')
  );
}
