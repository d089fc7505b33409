/** Collects the facts for the set-up list. Reads only memory and node.json. */
import { findOtherTool } from '@proxpanel/contracts/cluster/backup';
import type { StatusNode } from '@proxpanel/contracts/cluster/nodes';
import type { Condition } from '@proxpanel/contracts/health/conditions';
import type { SetupLine } from '@proxpanel/contracts/health/setup-list';
import { isolationReport } from '../observing/isolation-facts.ts';
import type { Membership } from '../ports/node-file.ts';
import { configuredRole } from '../state/membership.ts';
import type { StatusContext } from './context.ts';
import { evaluateSetup, type SetupMember } from './evaluate-setup.ts';
import { faultIn } from './hand-over-outlook.ts';
import { takeOverOutlook } from './take-over-outlook.ts';

/** Allows for a weekly backup. */
const MAX_OTHER_BACKUP_AGE_MS = 8 * 86_400_000;

interface Health {
  readonly nodes: readonly StatusNode[];
  readonly conditions: readonly Condition[];
}

export function readSetup(context: StatusContext, membership: Membership, { nodes, conditions }: Health): SetupLine[] {
  const members = nodes
    .filter(({ status }) => status !== 'removed')
    .map((node) => ({ ...memberOf(context, membership, node), fault: faultIn(conditions, node.id) }));
  // A secondary knows only whether it would take over itself.
  const speaksForAll = configuredRole(membership) === 'main' || members.length === 2;
  return evaluateSetup({
    members,
    takeOverBlocker: speaksForAll ? (takeOverOutlook(context, membership).blockers[0] ?? null) : null,
    settings: membership.settings,
    tlsOffReason: membership.tls_off_reason,
    hasArbiter: context.arbiter.configured,
    channels: context.memory.enabledChannels,
    otherBackupTool: otherBackupTool(context),
  });
}

/** Takes the last reports however old they are, so that an outage does not reopen the list. */
function memberOf(context: StatusContext, membership: Membership, node: StatusNode): Omit<SetupMember, 'fault'> {
  const { memory } = context;
  const reply = memory.probes.get(node.id)?.reply;
  const parity = node.is_self ? memory.parity : reply?.parity;
  const radius = (node.is_self ? memory.ownRadius : memory.peerRadius.get(node.id))?.report;
  const isolation = node.is_self ? isolationReport(context, membership) : reply?.isolation;
  return {
    nodeId: node.id,
    name: node.display_name,
    address: node.address,
    isMain: node.is_main,
    commands: node.commands ?? context.own.commands,
    version: node.is_self ? context.own.version : (reply?.version ?? node.version),
    isManualOnly: membership.placement?.manual_only_node_ids.includes(node.id) === true,
    radius: radius?.state ?? 'unknown',
    hasHeardRouter: (radius?.heard_routers.length ?? 0) > 0,
    hasWitness: node.is_self || reply != null ? (isolation?.witnesses.length ?? 0) > 0 : undefined,
    has_backup_schedule: parity?.has_backup_schedule,
    has_local_backups: parity?.has_local_backups,
    has_https: node.has_https,
    // A set-up prints the list right after `https on`, before the next measurement.
    is_self_signed: (node.is_self ? memory.https?.isSelfSigned : undefined) ?? parity?.is_self_signed,
    hooks: parity?.hooks,
    switchover_obstacle: parity?.switchover_obstacle,
    text_order: parity?.text_order,
  };
}

function otherBackupTool({ memory: { backup, nightlyBackup: nightly }, clock, own }: StatusContext): string | null {
  if (backup == null || clock.nowMs() - Date.parse(backup.at) > MAX_OTHER_BACKUP_AGE_MS) return null;
  return findOtherTool(backup, nightly, own.installation.installed_by !== 'hand');
}
