/** Compares each secondary with main, for everything that PostgreSQL does not replicate (docs/joining.md#what-postgresql-does-not-replicate). */
import type { StatusNode } from '@proxpanel/contracts/cluster/nodes';
import type { NodeParity } from '@proxpanel/contracts/health/parity';
import type { StatusContext } from './context.ts';
import { compareParity, type ParitySide } from '../parity/compare-parity.ts';

export function readParity(context: StatusContext, nodes: readonly StatusNode[]): NodeParity[] {
  const main = nodes.find((node) => node.is_main);
  if (main === undefined) return [];
  const mainSide = sideOf(context, main);
  const nowMs = context.clock.nowMs();
  return nodes
    .filter((node) => !node.is_main && node.status !== 'removed')
    .map((node) => ({ node_id: node.id, lines: compareParity(mainSide, sideOf(context, node), nowMs) }));
}

function sideOf(context: StatusContext, node: StatusNode): ParitySide {
  const name = node.display_name;
  if (node.is_self) return { name, version: context.own.version, facts: context.memory.parity, clockAheadMs: 0 };
  const probe = context.memory.probes.get(node.id);
  // If the last probe failed, the kept reply is too old to show the present state.
  if (probe?.reply == null || probe.lastFailedAtMs !== null) {
    return { name, version: null, facts: null, clockAheadMs: null };
  }
  const { version, parity } = probe.reply;
  return { name, version, facts: parity, clockAheadMs: probe.clockAheadMs ?? null };
}
