/** Describes the RADIUS of all servers from their last reports (docs/radius.md#monitoring). */
import type { RadiusReport, RadiusState, RadiusStatus } from '@proxpanel/contracts/radius/status';
import { say, type Sentence } from '@proxpanel/contracts/messages/say';
import { otherPeers } from '../state/membership.ts';
import { bootMs } from '../state/peer-contact.ts';
import type { KeptReport, RadiusContext } from './context.ts';

/** Allows for one lost report. */
export const MAX_REPORT_AGE_MS = 30_000;
/** Longer than a switchover, during which records have to wait. */
export const MAX_SPOOL_AGE_MS = 60_000;

export interface RadiusServer {
  readonly status: RadiusStatus;
  /** Not part of the status, which every open page polls. */
  readonly heardRouters: RadiusReport['heard_routers'];
}

/** Returns all members by node id, or this server alone. */
export function readRadiusServers(context: RadiusContext): RadiusServer[] {
  const { membership, address } = context.nodeFile.get();
  const { ownRadius, peerRadius } = context.memory;
  if (membership?.is_active !== true) {
    return [describe(context, { node_id: null, name: address ?? context.own.address, is_self: true }, ownRadius)];
  }
  return [membership, ...otherPeers(membership)]
    .sort((one, other) => one.node_id - other.node_id)
    .map(({ node_id: nodeId, display_name: name }) => {
      const isSelf = nodeId === membership.node_id;
      const kept = isSelf ? ownRadius : (peerRadius.get(nodeId) ?? null);
      return describe(context, { node_id: nodeId, name, is_self: isSelf }, kept);
    });
}

/** Returns the servers for the status: none, if no server is known to have RADIUS. */
export function readRadiusStatus(context: RadiusContext): RadiusStatus[] {
  const servers = readRadiusServers(context).map(({ status }) => status);
  return servers.some(({ ports }) => ports !== null) ? servers : [];
}

/** Of an outdated report, only the ports and the heard routers still hold. */
export function currentReport(context: RadiusContext, kept: KeptReport | null): RadiusReport {
  if (kept === null) return { state: 'unknown', ports: null, spool: null, heard_routers: [] };
  const isFresh = bootMs(context) - kept.askedMs <= MAX_REPORT_AGE_MS;
  return isFresh ? kept.report : { ...kept.report, state: 'unknown', spool: null, blocking_lock: undefined };
}

function describe(
  context: RadiusContext,
  server: Pick<RadiusStatus, 'node_id' | 'name' | 'is_self'>,
  kept: KeptReport | null,
): RadiusServer {
  const { heard_routers: heardRouters, ...facts } = currentReport(context, kept);
  const isLate = facts.spool !== null && facts.spool.age_ms > MAX_SPOOL_AGE_MS;
  return {
    status: { ...server, ...facts, ...sayState(facts.state, server.name), is_spool_late: isLate },
    heardRouters,
  };
}

function sayState(state: RadiusState, name: string): Sentence {
  switch (state) {
    case 'answering':
      return say('RADIUS on "{name}" answers.', { name });
    case 'no_database':
      return say('RADIUS on "{name}" cannot read its database, and answers no sign-ins.', { name });
    case 'silent':
      return say('RADIUS on "{name}" does not answer.', { name });
    case 'off':
      return say('RADIUS on "{name}" is turned off.', { name });
    case 'not_set_up':
      return say('RADIUS is not set up on "{name}".', { name });
    case 'unknown':
      return say('The state of RADIUS on "{name}" is unknown.', { name });
  }
}
