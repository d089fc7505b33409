/** Main begins a return or a scheduled switchover when it is due, and reports one that failed (docs/failover.md#planning-the-main-role). */
import { isDeepStrictEqual } from 'node:util';
import { SCHEDULED_REASON, type Placement } from '@proxpanel/contracts/cluster/placement';
import { Fault, sentenceOf } from '@proxpanel/contracts/fault';
import { inTurn, say, type Sentence } from '@proxpanel/contracts/messages/say';
import { decidePlacement, targetNodeId, type TargetFacts } from './decide-placement.ts';
import { findOffOrPaused } from '../../observing/off-or-paused.ts';
import { probePeers } from '../../peers/probe-peers.ts';
import { isOpenHandover } from '../../state/handover.ts';
import { configuredRole, requireMembership } from '../../state/membership.ts';
import { bootMs } from '../../state/peer-contact.ts';
import { evaluateSwitchover } from '../choose-candidate.ts';
import type { SwitchoverContext } from '../context.ts';
import { switchOver } from '../switch-over.ts';
import { PLACEMENT_ACTOR, savePlacement } from './save-placement.ts';

const PROBE_LIMIT_MS = 4_000;

/** Returns a fault that the switchover's own checks do not see, such as a silent RADIUS. */
export type FaultOf = (nodeId: number) => Sentence | null;

export async function reconcilePlacement(context: SwitchoverContext, faultOf: FaultOf): Promise<void> {
  if ((await findDue(context, faultOf)) === null) return;
  // A hold or a pending reboot may be newer than the last probe.
  await probePeers(context, context.clock.timeout(PROBE_LIMIT_MS));
  const due = await findDue(context, faultOf);
  if (due !== null) await attemptSwitchover(context, due);
}

interface Due {
  readonly nodeId: number;
  readonly placement: Placement;
}

async function findDue(context: SwitchoverContext, faultOf: FaultOf): Promise<Due | null> {
  const { placement: memory } = context.memory;
  if (context.lock.running() !== null) return null;
  const placement = isSettledMain(context) ? await catchUp(context) : null;
  const nodeId = placement === null ? null : targetNodeId(placement);
  if (placement === null || nodeId === null) {
    Object.assign(memory, { waiting: null, healthy: null });
    return null;
  }
  const decision = decidePlacement(placement, observeTarget(context, nodeId, faultOf));
  memory.waiting = decision.kind === 'wait' ? decision.why : null;
  if (decision.kind === 'missed') {
    await savePlacement(context, (now) => ({ ...now, scheduled: null, failure: decision.why }));
  }
  return decision.kind === 'switch' ? { nodeId, placement } : null;
}

function isSettledMain({ nodeFile, roles, database }: SwitchoverContext): boolean {
  const { membership } = nodeFile.get();
  if (membership?.is_active !== true || configuredRole(membership) !== 'main') return false;
  return roles.view().writesAllowed && database.view().state === 'writable' && !isOpenHandover(membership.handover);
}

/** This server is still main and runs no operation, so an open attempt has failed. */
async function catchUp(context: SwitchoverContext): Promise<Placement> {
  const { placement, node_id: self } = requireMembership(context.nodeFile.get());
  // The old main's last revision may not have arrived: it says whether this was the scheduled switchover.
  if (placement?.scheduled != null && placement.main_node_id !== self) {
    await probePeers(context, context.clock.timeout(PROBE_LIMIT_MS));
    if (context.lock.running() !== null) throw new Fault('BUSY', 'Another operation has begun.');
  }
  const { operation } = context.memory;
  const hasFailed = operation?.kind === 'switchover' && operation.state !== 'completed';
  const cause = hasFailed ? { sentence: operation.outcome ?? '', said: operation.outcome_said } : null;
  return savePlacement(context, (now) => withArrival(context, withFailure(context, now, cause)));
}

/** Ends the absence of a server that has handed over at its shutdown. */
function withArrival({ memory }: SwitchoverContext, placement: Placement): Placement {
  const { shutdown } = placement;
  if (shutdown?.is_away !== true) return placement;
  const reply = memory.probes.get(shutdown.node_id)?.reply;
  const isBack =
    reply?.receiver_streaming === true && !reply.blocks?.automatic.some(({ code }) => code === 'not_caught_up');
  return isBack ? { ...placement, shutdown: { ...shutdown, is_away: false } } : placement;
}

function withFailure(context: SwitchoverContext, placement: Placement, cause: Sentence | null): Placement {
  const { attempt } = placement;
  if (attempt?.is_open !== true) return placement;
  const name = evaluateSwitchover(context, attempt.node_id).candidate?.display_name ?? '';
  const failure = inTurn(say('The switchover to "{name}" at {at} failed.', { name, at: attempt.at }), cause);
  return { ...placement, attempt: { ...attempt, is_open: false }, failure };
}

function observeTarget(context: SwitchoverContext, nodeId: number, faultOf: FaultOf): TargetFacts {
  const { placement: memory, probes } = context.memory;
  const { term } = requireMembership(context.nodeFile.get());
  const { candidate, blockers, warnings } = evaluateSwitchover(context, nodeId);
  const name = candidate?.display_name ?? '';
  const reply = probes.get(nodeId)?.reply;
  const wallMs = context.clock.nowMs();
  const [obstacle = faultOf(nodeId)] = [
    ...whyHeld(context, wallMs),
    ...blockers,
    ...warnings,
    ...(reply?.reboot_pending === true ? [say('"{name}" needs a reboot.', { name })] : []),
  ];
  // A restart between two probes shows only in the start id.
  const key = [nodeId, term, reply?.start_id].join();
  const sinceMs = memory.healthy?.key === key ? memory.healthy.sinceMs : bootMs(context);
  memory.healthy = obstacle === null ? { key, sinceMs } : null;
  return {
    wallMs,
    name,
    obstacle: obstacle && inTurn(obstacle),
    healthyMs: bootMs(context) - sinceMs,
  };
}

/** An admin has planned this switchover, so neither the setting nor the pause after a failover stops it. */
function whyHeld({ nodeFile }: SwitchoverContext, wallMs: number): Sentence[] {
  return findOffOrPaused(requireMembership(nodeFile.get()), wallMs).filter(({ code }) => code === 'hold');
}

/** The checks of a switchover take seconds, in which an admin may cancel it or set a hold. So it is claimed only after them. */
async function attemptSwitchover(context: SwitchoverContext, { nodeId, placement }: Due): Promise<void> {
  const { scheduled } = placement;
  const attempt = { at: new Date(context.clock.nowMs()).toISOString(), node_id: nodeId, is_open: true };
  const withAttempt = (now: Placement): Placement => {
    if (isDeepStrictEqual(now, placement) && whyHeld(context, context.clock.nowMs()).length === 0)
      return { ...now, scheduled: null, attempt };
    throw new Fault('BUSY', 'An admin has changed the placement, or paused automatic failover.');
  };
  const reason = scheduled === null ? 'Return of the main role' : SCHEDULED_REASON;
  const body = { mode: 'switchover', node_id: nodeId, reason } as const;
  try {
    await switchOver(context, body, scheduled?.actor ?? PLACEMENT_ACTOR, () => savePlacement(context, withAttempt));
  } catch (error) {
    // Nothing was tried, so the next round decides again.
    if (!(error instanceof Fault) || error.code === 'BUSY') throw error;
    await savePlacement(context, (now) =>
      withFailure(context, now.attempt?.is_open === true ? now : withAttempt(now), sentenceOf(error)),
    );
  }
}
