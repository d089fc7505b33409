/**
 * Main chooses the secondary that takes over in a planned change, and lists the reasons against this change. Main uses only
 * facts that it already has, and asks no other server.
 */
import type { Reason } from '@proxpanel/contracts/primitives';
import type { Peer } from '@proxpanel/contracts/cluster/peer';
import { MAX_LAG_BYTES } from '@proxpanel/failover/operations/plans';
import { inTurn, quoteServer, say, type Sentence } from '@proxpanel/contracts/messages/say';
import { sayOtherTextOrder } from '@proxpanel/failover/health/collation';
import { areCompatible } from '@proxpanel/failover/versions/panel-versions';
import type { SwitchoverContext } from './context.ts';
import { isOpenHandover } from '../state/handover.ts';
import { configuredRole, otherPeers } from '../state/membership.ts';
import type { Membership } from '../ports/node-file.ts';
import { lagSeenByMain, senderOf } from '../observing/observe-replication.ts';
import { damageOf, warnOfDamage } from '../observing/damage.ts';

/** If the candidate's lag is longer, the admin has to type the candidate's name (docs/api.md#one-button-one-confirmation). */
const WARN_LAG_SECONDS = 5;

export interface SwitchoverEvaluation {
  readonly candidate: Peer | null;
  readonly blockers: readonly Reason[];
  /** There are blockers, and all come from the candidate's status, which is as old as its last poll of PostgreSQL. */
  readonly mayBeStale: boolean;
  /** If there is a warning, the admin has to type the candidate's name (docs/api.md#one-button-one-confirmation). */
  readonly warnings: readonly Reason[];
}

/**
 * Evaluates a switchover.
 *
 * @param nodeId the secondary that the admin has chosen. If undefined, main takes the secondary with the least lag.
 */
export function evaluateSwitchover(context: SwitchoverContext, nodeId?: number): SwitchoverEvaluation {
  const { membership } = context.nodeFile.get();
  // Equivalent mutant (ConditionalExpression 3): Without a membership, the configured role is standalone.
  if (membership === null || configuredRole(membership) !== 'main') {
    return refuse('not_main', say('A switchover starts on the main server.'));
  }
  const candidate = choose(context, membership, nodeId);
  if (candidate === null) {
    return nodeId === undefined
      ? refuse('no_secondary', say('There is no other server that could become main.'))
      : refuse('no_such_node', say('There is no such secondary in this cluster.'));
  }
  const ofPanel = panelReasons(context, candidate);
  const reported = ofPanel.length === 0 ? reportedReasons(context, candidate) : [];
  const blockers = [...ownReasons(context, membership), ...ofPanel, ...reported, ...walReasons(context, candidate)];
  const mayBeStale = reported.length > 0 && reported.length === blockers.length;
  return { candidate, blockers, mayBeStale, warnings: warningsOf(context, candidate) };
}

function refuse(code: string, why: Sentence): SwitchoverEvaluation {
  return { candidate: null, blockers: [{ code, ...why }], mayBeStale: false, warnings: [] };
}

function choose(context: SwitchoverContext, membership: Membership, nodeId: number | undefined): Peer | null {
  const peers = otherPeers(membership);
  if (nodeId !== undefined) return peers.find((peer) => peer.node_id === nodeId) ?? null;
  const lagOf = ({ node_id: id }: Peer): number => {
    const { bytes } = lagSeenByMain(context, context.memory.positions, id);
    if (bytes === null) return Number.MAX_SAFE_INTEGER;
    // A member that is damaged, or never promoted automatically, comes after all that are ready.
    const isManual = membership.placement?.manual_only_node_ids.includes(id) === true;
    return isManual || damageOf(context, id) !== undefined ? bytes + MAX_LAG_BYTES + 1 : bytes;
  };
  return peers.toSorted((left, right) => lagOf(left) - lagOf(right))[0] ?? null;
}

/** Returns why this main cannot give its role to any server now. */
export function ownReasons(context: SwitchoverContext, membership: Membership): Reason[] {
  const reasons: Reason[] = [];
  const add = (code: string, why: Sentence): void => void reasons.push({ code, ...why });
  const view = context.database.view();
  if (view.state !== 'writable') {
    add('database_not_writable', inTurn(say("Main's database does not take writes:"), view));
  }
  const busy = context.lock.running();
  if (busy !== null)
    add(
      'operation_running',
      say('Another operation is running: {operation}. Wait until it ends.', { operation: busy }),
    );
  else if (isOpenHandover(membership.handover)) add('handover_open', say('An earlier switchover is not settled yet.'));
  if (context.arbiter.configured && (context.memory.lease === null || context.memory.arbiter.silent)) {
    add('arbiter_away', say('The arbiter does not answer, and the lease cannot be handed over without it.'));
  }
  return reasons;
}

/** Returns why main cannot work with this member's panel. */
export function panelReasons(context: SwitchoverContext, { node_id: nodeId, display_name: name }: Peer): Reason[] {
  const probe = context.memory.probes.get(nodeId);
  const reply = probe?.reply ?? null;
  if (reply === null || probe?.lastFailure != null) {
    const failure = probe?.lastFailure ?? say('it was not heard yet.');
    return [{ code: 'candidate_silent', ...inTurn(say('The panel of "{name}" does not answer:', { name }), failure) }];
  }
  if (areCompatible(reply.version, context.own.version)) return [];
  return [{ code: 'versions_differ', ...sayVersions(context, name, reply.version) }];
}

/** Leaves out streaming and lag: main checks them itself, with newer facts. */
function reportedReasons(context: SwitchoverContext, { node_id: nodeId, display_name: name }: Peer): Reason[] {
  return (context.memory.probes.get(nodeId)?.reply?.blocks?.planned ?? [])
    .filter(({ code }) => code !== 'not_streaming' && code !== 'lag')
    .map((reason) => ({ code: reason.code, ...quoteServer(name, reason) }));
}

function walReasons(context: SwitchoverContext, candidate: Peer): Reason[] {
  const reasons: Reason[] = [];
  const name = candidate.display_name;
  const add = (code: string, why: Sentence): void => void reasons.push({ code, ...why });
  const { positions } = context.memory;
  const sender = positions === null ? null : senderOf(positions, candidate.node_id);
  if (sender?.state !== 'streaming') add('not_streaming', say('No WAL flows to "{name}".', { name }));
  const { bytes } = lagSeenByMain(context, positions, candidate.node_id);
  // Equivalent mutant (ConditionalExpression 3): In a comparison null counts as 0, which is below the limit.
  if (bytes !== null && bytes > MAX_LAG_BYTES) {
    add('lag', say('"{name}" is {bytes} behind; wait until it has caught up.', { name, bytes }));
  }
  return reasons;
}

export function sayVersions(context: SwitchoverContext, name: string, version: string): Sentence {
  return say('"{name}" has version {version}, this server {own_version}.', {
    name,
    version,
    own_version: context.own.version,
  });
}

function warningsOf(context: SwitchoverContext, candidate: Peer): Reason[] {
  const warnings = warnOfDamage(context, candidate);
  const name = candidate.display_name;
  const reply = context.memory.probes.get(candidate.node_id)?.reply;
  const version = reply?.version ?? null;
  if (version !== null && version !== context.own.version && areCompatible(version, context.own.version)) {
    const why = inTurn(sayVersions(context, name, version), say('They can work together.'));
    warnings.push({ code: 'versions_differ', ...why });
  }
  const { seconds } = lagSeenByMain(context, context.memory.positions, candidate.node_id);
  // Equivalent mutant (ConditionalExpression 3): In a comparison null counts as 0, which is below the limit.
  if (seconds !== null && seconds > WARN_LAG_SECONDS) {
    const why = say('"{name}" is {duration_ms} behind: writes are shut until it has caught up.', {
      name,
      duration_ms: Math.round(seconds) * 1_000,
    });
    warnings.push({ code: 'lag_over_5_s', ...why });
  }
  const otherOrder = sayOtherTextOrder(
    { name: context.nodeFile.get().membership?.display_name ?? '', order: context.memory.parity?.text_order ?? null },
    { name, order: reply?.parity?.text_order ?? null },
  );
  if (otherOrder !== null) warnings.push({ code: 'text_order_differs', ...otherOrder });
  return warnings;
}
