/**
 * Describes automatic failover, the arbiter and durability for the page, as this server sees them now (docs/safety.md#lease,
 * docs/safety.md#durability).
 */
import type {
  ArbiterStatus,
  ClusterStatus,
  DurabilityStatus,
  FailoverStatus,
} from '@proxpanel/contracts/health/status';
import { inTurn, say, type Sentence } from '@proxpanel/contracts/messages/say';
import { areConfirmedWritesSafe } from '../copy-wait/watch-copy.ts';
import { formerMainOf } from '../state/absences.ts';
import type { StatusContext } from './context.ts';
import { configuredRole, peerById } from '../state/membership.ts';
import type { Membership } from '../ports/node-file.ts';
import { policyOf } from '../observing/observe-for-decision.ts';
import { receiverStreams, senderOf } from '../observing/observe-replication.ts';
import { bootMs } from '../state/peer-contact.ts';
import { takeOverOutlook } from './take-over-outlook.ts';
import { isSyncRecorded } from '../state/who-may-write.ts';

type Shown = Pick<ClusterStatus, 'failover' | 'arbiter' | 'durability' | 'divergence'>;

export function readRoleChange(context: StatusContext): Shown {
  const { membership } = context.nodeFile.get();
  if (membership === null || configuredRole(membership) === 'standalone') {
    return { failover: null, arbiter: null, durability: null, divergence: null };
  }
  return {
    failover: readFailover(context, membership),
    arbiter: readArbiterStatus(context, membership),
    durability: readDurability(context, membership),
    divergence: membership.divergence,
  };
}

function readFailover(context: StatusContext, membership: Membership): FailoverStatus {
  const { decision } = context.memory;
  const known = { hold: membership.hold, last_failover: membership.last_failover };
  if (configuredRole(membership) === 'main') {
    const { blockers, ...outlook } = takeOverOutlook(context, membership);
    const isWaiting = context.database.view().state !== 'writable' && decision !== null;
    const former = context.arbiter.configured ? null : formerMainOf(membership);
    return {
      ...known,
      former_main: former === null ? undefined : { node_id: former.node_id, is_off: former.is_off },
      armed: blockers.length === 0,
      countdown_ms: null,
      ...inTurn(isWaiting ? decision : outlook),
      blockers: [...blockers],
    };
  }
  if (decision === null) {
    const why = say('This server has just started and has not decided yet.');
    return { ...known, armed: false, countdown_ms: null, ...why, blockers: [] };
  }
  const { countdownMs, blockers } = decision;
  return {
    ...known,
    armed: blockers.length === 0 || countdownMs !== null,
    countdown_ms: countdownMs === null ? null : Math.max(0, Math.round(countdownMs)),
    ...inTurn(decision),
    blockers: [...blockers],
  };
}

export function readArbiterStatus(context: StatusContext, membership: Membership): ArbiterStatus | null {
  if (!context.arbiter.configured) return null;
  const { arbiter, decision, guardAlive } = context.memory;
  const isMain = configuredRole(membership) === 'main';
  const { leaseTtlMs } = policyOf(context, membership);
  const deadlineMs = isMain ? (decision?.deadlineMs ?? null) : null;
  const forgot = arbiter.forgotMs !== null && bootMs(context) - arbiter.forgotMs < leaseTtlMs;
  const isAway = arbiter.silent || arbiter.heardMs === null;
  const holder = arbiter.view?.main?.nodeId ?? null;
  return {
    state: isAway ? 'away' : forgot ? 'forgetful' : 'ok',
    ...arbiterSentence(context, membership, { isAway, forgot, holder }),
    lease_node_id: isAway ? null : holder,
    lease_ttl_ms: leaseTtlMs,
    deadline_in_ms: deadlineMs === null ? null : deadlineMs - bootMs(context),
    guard_alive: isMain ? guardAlive : null,
  };
}

function arbiterSentence(
  { memory: { arbiter } }: StatusContext,
  membership: Membership,
  { isAway, forgot, holder }: { isAway: boolean; forgot: boolean; holder: number | null },
): Sentence {
  if (isAway) {
    return inTurn(
      say(
        'The arbiter does not answer, so nobody is made main by it; main goes on while every secondary promises to wait.',
      ),
      arbiter.sentence === '' ? say('It has not answered yet.') : arbiter.sentence,
    );
  }
  if (forgot) return say('The arbiter has lost what it knew; one lease is waited before it is believed.');
  if (holder === null) return say('The arbiter answers, and no server holds the lease now.');
  const name = peerById(membership, holder)?.display_name;
  return name === undefined
    ? say('The arbiter answers; node {holder} holds the lease.', { holder })
    : say('The arbiter answers; "{name}" holds the lease.', { name });
}

export function readDurability(context: StatusContext, membership: Membership): DurabilityStatus {
  const wanted = membership.settings.durability;
  const { state, since } = durabilityNow(context, membership);
  const isSafe = state === 'async' ? areRepliesSafe(context, membership) : SAFE_BY_STATE[state];
  const sentence = state === 'async' ? sayAsync(isSafe) : durabilitySentences[state];
  return { wanted, state, since, confirmed_writes_safe: isSafe, ...sentence };
}

type SyncState = Exclude<DurabilityStatus['state'], 'async'>;

const SAFE_BY_STATE: Record<SyncState, boolean | undefined> = {
  sync: true,
  stalled: true,
  degraded: false,
  unknown: undefined,
};

/**
 * A secondary repeats what main said last, and only while main answers and WAL flows. Otherwise main may have gone on alone
 * since. undefined: not known.
 */
function areRepliesSafe(context: StatusContext, membership: Membership): boolean | undefined {
  if (configuredRole(membership) === 'main') return areConfirmedWritesSafe(context);
  const { probes, positions } = context.memory;
  const probe = probes.get(membership.main_node_id);
  if (probe?.lastFailedAtMs !== null || probe.reply?.role !== 'main') return undefined;
  const { confirmed_writes_safe: isSafe, term } = probe.reply;
  if (isSafe !== true) return isSafe;
  return term === membership.term && receiverStreams(positions) ? true : undefined;
}

function sayAsync(isSafe: boolean | undefined): Sentence {
  if (isSafe === undefined) return say('This server cannot tell now whether a secondary has every confirmed sale.');
  return isSafe
    ? say('A sale is confirmed once a secondary has it on disk. Accounting and other programs do not wait.')
    : say('Main may have confirmed sales that no secondary has. They would be lost with it.');
}

const durabilitySentences: Record<SyncState, Sentence> = {
  sync: say('A commit is acknowledged once a secondary has it on disk, too.'),
  degraded: say('Commits wait for no standby now although they should: what main acknowledges may be lost with it.'),
  stalled: say('Commits wait: no synchronous standby answers.'),
  unknown: say('This server cannot tell now.'),
};

function durabilityNow(context: StatusContext, membership: Membership): Pick<DurabilityStatus, 'state' | 'since'> {
  const { synchronous, stalledSinceMs, arbiter } = context.memory;
  const record = arbiter.view?.durability.record ?? null;
  const written = membership.durability?.since ?? null;
  const wantsSync = membership.settings.durability === 'sync';
  if (configuredRole(membership) !== 'main') {
    // A secondary cannot see whether main's commits wait for a standby. With an arbiter, it reads this from the record that
    // main keeps there.
    if (record === null || arbiter.silent) return { state: wantsSync ? 'unknown' : 'async', since: null };
    const state = record.state === 'sync' ? 'sync' : wantsSync ? 'degraded' : 'async';
    return { state, since: record.since };
  }
  if (synchronous === null) return { state: 'unknown', since: null };
  if (stalledSinceMs !== null) {
    const since = new Date(context.clock.nowMs() - (bootMs(context) - stalledSinceMs)).toISOString();
    return { state: 'stalled', since };
  }
  const since = record?.since ?? written;
  const isReplaced = (arbiter.writtenRevision ?? 0) > (arbiter.view?.durability.modRevision ?? 0);
  // A server that was promoted while the arbiter is away has no record of its own. It opens its gate only once commits wait.
  const keepsOldRecord = arbiter.silent && record?.state === 'sync' && context.roles.view().gateShutBy === null;
  const isProved = isSyncRecorded(membership) || (keepsOldRecord && !isReplaced);
  if (synchronous.nodeIds.length === 0 || !isProved) return { state: wantsSync ? 'degraded' : 'async', since };
  const streams = synchronous.nodeIds.some((id) => isStreaming(context, id));
  return { state: streams ? 'sync' : 'stalled', since };
}

function isStreaming({ memory: { positions } }: StatusContext, nodeId: number): boolean {
  return positions !== null && senderOf(positions, nodeId)?.state === 'streaming';
}
