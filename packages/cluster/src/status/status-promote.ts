/**
 * Describes the page's button "Promote to Main": whether it is enabled, and what the admin has to confirm
 * (docs/api.md#one-button-one-confirmation).
 */
import type { ClusterStatus, Obstacle } from '@proxpanel/contracts/health/status';
import type { Reason } from '@proxpanel/contracts/primitives';
import { inFields, inTurn, say, type Sentence } from '@proxpanel/contracts/messages/say';
import { evaluateSwitchover } from '../switchover/choose-candidate.ts';
import type { StatusContext } from './context.ts';
import { evaluateOwnPromotion } from '../promotion/evaluate-promotion.ts';
import { configuredRole, mainPeer } from '../state/membership.ts';
import type { Membership } from '../ports/node-file.ts';
import { ownLag } from '../observing/observe-replication.ts';
import { warnOfTextOrder } from '../parity/watch-text-order.ts';
import { whatBlocksHere } from '../observing/what-blocks-here.ts';
import { warnOfDamage } from '../observing/damage.ts';

type Promote = ClusterStatus['promote'];

/** If the lag is longer, the admin has to type the server's name (docs/api.md#one-button-one-confirmation). */
const WARN_LAG_SECONDS = 5;

/**
 * Offers a switchover while main's panel answers and main takes writes. Main's page and the
 * secondary's page offer it. In all other cases only the secondary's page offers a promotion: an emergency promotion.
 */
export function readPromote(context: StatusContext): Promote {
  const { membership } = context.nodeFile.get();
  switch (configuredRole(membership)) {
    case 'main':
      return promoteOther(context);
    case 'secondary': {
      const isPlanned = membership !== null && mainDoesItsPart(context, membership);
      const offer = isPlanned ? promoteSelfPlanned(context, membership) : promoteSelf(context);
      return { ...offer, replaces_node_id: membership?.main_node_id };
    }
    case 'standalone':
      return {
        allowed: false,
        node_id: null,
        mode: 'emergency',
        confirm_name: null,
        loss_forecast: null,
        warnings: [],
        reasons: [{ code: 'not_secondary', ...say('This server belongs to no cluster.') }],
      };
  }
}

function promoteOther(context: StatusContext): Promote {
  const { candidate, blockers, warnings } = evaluateSwitchover(context);
  return planned(candidate?.node_id ?? null, candidate?.display_name ?? null, blockers, warnings);
}

function promoteSelfPlanned(context: StatusContext, membership: Membership): Promote {
  const blockers = whatBlocksHere(context, 'planned');
  const { seconds } = ownLag(context, context.memory.positions);
  const isLate = seconds !== null && seconds > WARN_LAG_SECONDS;
  const why = say('This server is {duration_ms} behind: writes are shut until it has caught up.', {
    duration_ms: Math.round(seconds ?? 0) * 1_000,
  });
  const warnings = [
    ...warnOfDamage(context, membership),
    ...(isLate ? [{ code: 'lag_over_5_s', ...why }] : []),
    ...warnOfTextOrder(context, membership),
  ];
  return planned(membership.node_id, membership.display_name, blockers, warnings);
}

function planned(
  nodeId: number | null,
  name: string | null,
  blockers: readonly Reason[],
  warnings: readonly Reason[],
): Promote {
  return {
    allowed: blockers.length === 0,
    node_id: nodeId,
    mode: 'switchover',
    reasons: withFixes(blockers),
    warnings: withFixes(warnings),
    confirm_name: warnings.length > 0 ? name : null,
    loss_forecast: null,
  };
}

/**
 * Returns whether main's panel answers and its database takes writes. A switchover can then stop main's writes first, so it
 * loses no data.
 */
export function mainDoesItsPart(context: StatusContext, membership: Membership): boolean {
  const main = mainPeer(membership);
  const probe = main === null ? undefined : context.memory.probes.get(main.node_id);
  if (probe?.reply == null || probe.lastFailure !== null || probe.lastGoodAtMs === null) return false;
  const ageMs = context.clock.nowMs() - probe.lastGoodAtMs;
  const { role, database_state: state } = probe.reply;
  return ageMs <= membership.settings.offline_after_ms && role === 'main' && state === 'writable';
}

function promoteSelf(context: StatusContext): Promote {
  const { membership } = context.nodeFile.get();
  const { blockers, warnings, confirmName, forecast, insteadNodeId } = evaluateOwnPromotion(context);
  return {
    allowed: blockers.length === 0,
    node_id: membership?.node_id ?? null,
    ...(insteadNodeId === null ? {} : { instead_node_id: insteadNodeId }),
    mode: 'emergency',
    reasons: withFixes(blockers),
    warnings: withFixes(warnings),
    confirm_name: confirmName,
    loss_forecast: {
      loss_bytes: forecast.lossBytes,
      wait_bytes: forecast.waitBytes,
      known_at: forecast.knownAt,
      knowledge_age_ms:
        forecast.knownAt === null ? null : Math.max(0, context.clock.nowMs() - Date.parse(forecast.knownAt)),
      ...inTurn(forecast),
    },
  };
}

/**
 * What an admin can do about a reason against the promotion, or about a warning. The page shows it under the reason. Key:
 * the code of the reason. A reason without an entry needs none: its sentence already says what to do, or the reason
 * disappears by itself.
 */
const FIXES: Readonly<Record<string, Sentence>> = {
  operation_running: say('Wait until it has ended. The Overview shows how far it is.'),
  handover_open: say(
    'It is settled once both servers answer. If the other one is lost for good, say “I am the only main”.',
  ),
  grant_open: say('It is settled once main answers, or after 12 s.'),
  promise_runs: say('It ends by itself within seconds.'),
  arbiter_away: say('Start the arbiter, or repair the way to it.'),
  candidate_silent: say('Start the panel on that server, and check that its port can be reached from main.'),
  versions_differ: say('Update both servers to the same version.'),
  version_unknown: say('Wait until main has answered once.'),
  versions_unknown: say('Compare the versions of both panels yourself.'),
  not_streaming: say('Look at that server’s PostgreSQL, its slot on main, and the link between the two.'),
  lag: say('Wait until it has caught up. If it does not, look at its disk and at the link.'),
  lag_over_5_s: say('Wait until it has caught up: then writes pause for a moment only.'),
  database_not_writable: say('Look at main’s PostgreSQL first.'),
  not_in_recovery: say('Start this server’s PostgreSQL as a standby.'),
  cloning: say('Wait until the copy is complete.'),
  fenced: say('Wait until it follows main again.'),
  diverged: say('Repair it first: open Repair on that server.'),
  unproved: say('It is compared with main as soon as main answers.'),
  text_order_differs: say('After the promotion, the page shows the command that makes the indexes again.'),
  slot_inactive: say('Look at the slot of this server on main.'),
};

function withFixes(reasons: readonly Reason[]): Obstacle[] {
  return reasons.map((reason) => {
    const fix = FIXES[reason.code];
    return { code: reason.code, ...inTurn(reason), ...(fix === undefined ? {} : inFields('fix', fix)) };
  });
}
