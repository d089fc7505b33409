/** Returns each secondary's indicators for the Overview. A bad one raises `indicator_failed` (docs/verdict.md#component-codes). */
import type { StatusNode } from '@proxpanel/contracts/cluster/nodes';
import type { Indicator } from '@proxpanel/contracts/health/status';
import { readinessIndicators } from '@proxpanel/failover/health/indicators';
import { say } from '@proxpanel/contracts/messages/say';
import { contactWith, isSilent } from '../state/peer-contact.ts';
import type { StatusContext } from './context.ts';

export function readIndicators(context: StatusContext, nodes: readonly StatusNode[]): Indicator[] {
  const main = nodes.find((node) => node.is_main);
  const nowMs = context.clock.nowMs();
  const ageOf = (atMs: number | null): number | null => (atMs === null ? null : Math.max(0, nowMs - atMs));
  const age = (at: string | null): number | null => ageOf(at === null ? null : Date.parse(at));
  return nodes
    .filter((node) => !node.is_main && node.status !== 'removed' && !awaitsCopy(context, node))
    .flatMap((node) =>
      readinessIndicators({
        lateAfterMs: context.nodeFile.get().membership?.settings.late_after_ms ?? 0,
        mainHeartbeatAgeMs: age(main?.last_seen_at ?? null),
        // For this server itself, use the time of the last heartbeat that main has accepted: `last_seen_at` would always be
        // now.
        secondaryHeartbeatAgeMs: node.is_self ? ageOf(context.memory.lastHeartbeatSentOkAtMs) : age(node.last_seen_at),
        replayLagSeconds: node.replication_lag_seconds,
        slotActive: node.wal.slot_active ?? (node.is_self && node.wal.state === 'streaming' ? true : null),
        secondaryInRecovery: inRecovery(context, node),
        mainVersion: knownVersion(main),
        secondaryVersion: knownVersion(node),
      }).map((indicator): Indicator => ({
        ...indicator,
        ...unheard(context, indicator, main, node),
        node_id: node.id,
      })),
    );
}

/** A heartbeat is called late only after a minute. But a server that answers no call and exchanges no WAL is not heard now. */
function unheard(
  context: StatusContext,
  { name, ok }: Pick<Indicator, 'name' | 'ok'>,
  main: StatusNode | undefined,
  secondary: StatusNode,
): Partial<Indicator> {
  const other = main?.is_self === true ? secondary : secondary.is_self ? main : undefined;
  if (ok !== true || other === undefined || secondary.wal.state === 'streaming') return {};
  if (!isSilent(contactWith(context, other.id))) return {};
  const silent = { ok: false, ...say('{name} does not answer.', { name: other.display_name }) };
  if (name === 'main_heartbeat') return other.is_main ? silent : {};
  if (name !== 'secondary_heartbeat') return {};
  return other.is_main ? { ok: false, ...say('No heartbeat reaches {name}.', { name: other.display_name }) } : silent;
}

/** A server without a whole copy cannot take over at all. Its checks would only call faults what a join is like. */
function awaitsCopy({ memory, nodeFile }: StatusContext, node: StatusNode): boolean {
  if (node.status !== 'syncing') return node.status === 'joining';
  if (node.is_self) return nodeFile.get().join_script?.finished === false;
  return node.clone !== null || memory.heartbeats.get(node.id)?.cloning === true;
}

function inRecovery(context: StatusContext, node: StatusNode): boolean | null {
  if (node.is_self) {
    const { state } = context.database.view();
    return state === 'recovery' ? true : state === 'writable' ? false : null;
  }
  const probe = context.memory.probes.get(node.id);
  // If the last probe failed, the kept reply is too old to show the present state.
  if (probe?.reply == null || probe.lastFailedAtMs !== null) return null;
  const { database_state: state } = probe.reply;
  return state === 'recovery' ? true : state === 'writable' ? false : null;
}

function knownVersion(node: StatusNode | undefined): string | null {
  return node === undefined || node.version === 'unknown' ? null : node.version;
}
