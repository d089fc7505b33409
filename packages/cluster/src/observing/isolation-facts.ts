/** Reads the results of the isolation checks from memory, for the decision and for the other members (docs/safety.md#isolation). */
import type { IsolationReport } from '@proxpanel/contracts/cluster/isolation';
import { waitForOthersMs } from '@proxpanel/failover/blockers/peer-blockers';
import type { IsolationFacts } from '@proxpanel/failover/decision/observation';
import type { Membership } from '../ports/node-file.ts';
import { formerMainOf } from '../state/absences.ts';
import { configuredRole, otherPeers, peerById } from '../state/membership.ts';
import { bootMs, contactWith } from '../state/peer-contact.ts';
import type { ObservingContext } from './context.ts';
import { commitsHang } from './hanging-disk.ts';
import { receiverStreams, senderOf } from './observe-replication.ts';
import { hostOf, knownWitnesses } from './witness-addresses.ts';
import { isSyncRecorded } from '../state/who-may-write.ts';

/** A witness's answer is older only if this panel has hung or slept, and the network may have gone meanwhile. */
const ANSWER_COUNTS_MS = 10_000;
/** Two rounds of main's reports, each of which may wait for a silent address. */
const REPORT_COUNTS_MS = 12_000;

/** ISOLATION_CHECKS=false holds on this server whatever the cluster's setting is, so that it never contacts other machines. */
export function mayCheckIsolation({ own, arbiter }: Pick<ObservingContext, 'own' | 'arbiter'>): boolean {
  return own.initialSettings.isolation_checks && !arbiter.configured;
}

export function checksIsolation(context: ObservingContext, membership: Membership): boolean {
  const { is_active: isActive, settings } = membership;
  return isActive && settings.isolation_checks && mayCheckIsolation(context) && otherPeers(membership).length > 0;
}

/** Returns whether WAL flows between this server and a member. */
export function sharesWal(
  { memory: { positions } }: ObservingContext,
  membership: Membership,
  nodeId: number,
): boolean {
  if (configuredRole(membership) !== 'main') return receiverStreams(positions);
  return positions !== null && senderOf(positions, nodeId) !== null;
}

/** Returns a member's URLs beside the usual one. Addresses that this machine has too, such as docker's bridge, lead nowhere. */
export function otherUrlsOf({ memory }: ObservingContext, membership: Membership, nodeId: number): string[] {
  const source = memory.isolation.sourceUrls.get(nodeId);
  const told = [...new Set([...(membership.member_urls?.[nodeId] ?? []), ...(source === undefined ? [] : [source])])];
  if (told.length === 0) return [];
  const known = [peerById(membership, nodeId)?.api_url ?? '', ...(memory.isolation.machine?.urls ?? [])].map(hostOf);
  return told.filter((url) => !known.includes(hostOf(url)));
}

/** Returns the other address at which a member has just answered in a way that prevents a failover. */
export function answersElsewhere(context: ObservingContext, nodeId: number): string | null {
  const round = context.memory.isolation.otherPaths.get(nodeId);
  const url = round?.preventsFailover === true ? round.answered[0] : undefined;
  return url === undefined ? mainCallsFrom(context, nodeId) : hostOf(url);
}

/** Returns the address from which main has just reported that it serves, although the secondary cannot call it. */
export function mainCallsFrom(context: ObservingContext, otherNodeId: number): string | null {
  const report = context.memory.isolation.servingReports.get(otherNodeId);
  return report !== undefined && bootMs(context) - report.atMs <= REPORT_COUNTS_MS ? report.address : null;
}

/** Returns whether main has other addresses that were not called since its WAL ended. */
export function awaitsOtherPaths(context: ObservingContext, membership: Membership): boolean {
  const { main_node_id: mainId } = membership;
  if (!checksIsolation(context, membership) || otherUrlsOf(context, membership, mainId).length === 0) return false;
  return context.memory.isolation.otherPaths.get(mainId)?.isUrgent !== true;
}

export function isolationFacts(context: ObservingContext, membership: Membership): IsolationFacts | undefined {
  const mayNeedWitness = configuredRole(membership) === 'secondary' || formerMainOf(membership) !== null;
  if (!mayNeedWitness || !checksIsolation(context, membership)) return undefined;
  const { reachability, confirmedMs, isSearching } = context.memory.isolation;
  const isArmed = knownWitnesses(membership).length > 0;
  const isConfirmed = !isSearching && bootMs(context) - (confirmedMs ?? -Infinity) <= ANSWER_COUNTS_MS;
  return {
    ...reachability,
    isolatedSinceMs: isArmed ? reachability.isolatedSinceMs : null,
    awaitsAnswers: (isArmed && !isConfirmed) || awaitsOtherPaths(context, membership),
    mainAnswersAt: answersElsewhere(context, membership.main_node_id),
    mainHeardElsewhereMs: contactWith(context, membership.main_node_id).heardElsewhereMs ?? null,
  };
}

/** Returns undefined if this server makes no checks, or has not begun yet. */
export function isolationReport(context: ObservingContext, membership: Membership): IsolationReport | undefined {
  const { machine, records, reachability, otherPaths, isSearching } = context.memory.isolation;
  if (machine === null || !checksIsolation(context, membership)) return undefined;
  const witnesses = knownWitnesses(membership);
  const isIsolated = witnesses.length > 0 && reachability.isolatedSinceMs !== null;
  const backMs = bootMs(context) - (reachability.longOutageEndedMs ?? -Infinity);
  return {
    urls: [...machine.urls],
    may_ping: machine.mayPing,
    witnesses: witnesses.map((address) => ({ address, answers: records.get(address)?.answers ?? null })),
    is_isolated: isIsolated,
    // Not even during the search: each such reply makes the secondary less fresh.
    is_serving: !isIsolated && !isSearching && commitsComplete(context, membership),
    counts_anew: backMs <= waitForOthersMs(membership.settings.failover_after_ms),
    other_paths: [...otherPaths].flatMap(([nodeId, { answered }]) =>
      otherUrlsOf(context, membership, nodeId).map((url) => ({
        node_id: nodeId,
        address: hostOf(url),
        answers: answered.includes(url),
      })),
    ),
  };
}

/** With `sync`, an idle main has no waiting commit. But the next one would wait if none of its standbys streams. */
function commitsComplete(context: ObservingContext, membership: Membership): boolean {
  const { synchronous, heldCommit, commitsHeldMs, stalledSinceMs } = context.memory;
  if (configuredRole(membership) !== 'main' || context.database.view().state !== 'writable') return false;
  if (synchronous === null || stalledSinceMs !== null || commitsHang(context)) return false;
  if (heldCommit !== null && (commitsHeldMs ?? -Infinity) > heldCommit.sinceMs) return false;
  if (synchronous.nodeIds.length === 0 || !isSyncRecorded(membership)) return true;
  return synchronous.nodeIds.some((id) => sharesWal(context, membership, id));
}
