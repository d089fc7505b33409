/** Describes the isolation checks for the page and the verdict (docs/safety.md#isolation). */
import type { IsolationReport, IsolationStatus } from '@proxpanel/contracts/cluster/isolation';
import { panelCommand } from '@proxpanel/contracts/messages/host-commands';
import type { CutLinkFacts } from '@proxpanel/failover/health/facts';
import {
  answersElsewhere,
  checksIsolation,
  isolationReport,
  mainCallsFrom,
  sharesWal,
} from '../observing/isolation-facts.ts';
import { hostOf } from '../observing/witness-addresses.ts';
import type { Membership } from '../ports/node-file.ts';
import { addressOfMain, configuredRole, otherPeers } from '../state/membership.ts';
import { contactWith, isSilent } from '../state/peer-contact.ts';
import type { StatusContext } from './context.ts';

export function readIsolation(context: StatusContext, membership: Membership): IsolationStatus[] | undefined {
  if (context.arbiter.configured) return undefined;
  const own = { node_id: membership.node_id, is_current: true, checks: checksOf(isolationReport(context, membership)) };
  const others = otherPeers(membership).map(({ node_id: nodeId }) => {
    const probe = context.memory.probes.get(nodeId);
    return { node_id: nodeId, is_current: probe?.lastFailedAtMs === null, checks: checksOf(probe?.reply?.isolation) };
  });
  return [own, ...others].toSorted((one, other) => one.node_id - other.node_id);
}

function checksOf(report: IsolationReport | undefined): IsolationStatus['checks'] {
  if (report === undefined) return null;
  const { witnesses, is_isolated: isIsolated, may_ping: mayPing, other_paths: otherPaths } = report;
  return { witnesses, is_isolated: isIsolated, may_ping: mayPing, other_paths: otherPaths };
}

/** Returns the link between main and a secondary that is cut while another path between the two works. */
export function readCutLink(context: StatusContext, membership: Membership): CutLinkFacts | null {
  if (!checksIsolation(context, membership)) return null;
  const isMain = configuredRole(membership) === 'main';
  for (const { node_id: nodeId, address, display_name: name } of otherPeers(membership)) {
    const otherAddress = answersElsewhere(context, nodeId);
    if (otherAddress === null || sharesWal(context, membership, nodeId)) continue;
    const source = mainCallsFrom(context, nodeId);
    if (source === null && !isSilent(contactWith(context, nodeId))) continue;
    const secondary = isMain ? { nodeId, name } : { nodeId: membership.node_id, name: membership.display_name };
    if (source === null) return { secondary, peer: name, address, otherAddress };
    const usual = isMain ? (context.memory.probes.get(nodeId)?.reply?.main_address ?? addressOfMain(context)) : address;
    const oneWay = { command: isMain ? addressCommand(context, usual, source) : null };
    return { secondary, peer: isMain ? membership.display_name : name, address: usual, otherAddress: source, oneWay };
  }
  return null;
}

/** Only for an address that this machine has instead of the usual one: `source` comes from another server. */
function addressCommand({ memory, own: { commands } }: StatusContext, usual: string, source: string): string | null {
  const addresses = memory.isolation.machine?.urls.map(hostOf) ?? [];
  if (addresses.includes(usual) || !addresses.includes(source)) return null;
  return commands.installed_by === 'debian'
    ? `proxpanel-setup ${source}`
    : panelCommand(commands, `set-address ${source}`);
}
