/** Turns one server's conditions into what it reports to the sender (docs/notifications.md#messages). */
import type { Sighting, View } from '@proxpanel/contracts/cluster/notification-ledger';
import type { Condition } from '@proxpanel/contracts/health/conditions';
import { inTurn } from '@proxpanel/contracts/messages/say';
import { consequenceOf } from '../health/rule.ts';

/** A good join, switchover or restart raises some conditions for a moment. */
const DELAY_MS = { critical: 10_000, warning: 30_000, update: 1_800_000 };
/** After a start, the slowest checks need this long to find their conditions again. */
const WARM_UP_MS = 60_000;

const SECONDARY_LOST = new Set(['main_alone_cut_off', 'nobody_can_take_over', 'copy_away', 'node_offline']);
const IN_FAILOVER_MESSAGE = new Set(['took_over', 'failover_unseen']);
const HIDES_FACTS =
  /^(starting|switching|taking_over|resuming|commits_hang|database_down|copy_down|main_lost_|readiness_unknown)/;
/** Warnings that the maintenance of a server does not explain. */
const DESPITE_HOLD = /disk|slot|diverged|certificate|promoted_outside|channel|hook/;

/** Critical conditions that stop nothing yet. Some waver around a limit, and all outlast a restart. */
const RISKS = new Set([
  'disk_full',
  'diverged_here',
  'foreign_slot',
  'recovery_setting',
  'rotation_blocked',
  'setting_lowered',
  'text_order',
  'wal_fills_disk',
]);
/** On the page, these outrank the loss of main. They do not explain it, and the lost main cannot report itself. */
const OWN_STANDING = new Set<string | null>(['diverged_here', 'promoted_outside']);

/** @param code of a critical condition. */
export function isOutage(code: string): boolean {
  return !RISKS.has(code);
}

function keyOf({ code, node_id: nodeId, subject }: Condition): string {
  if (code.startsWith('main_lost_')) return 'main_lost';
  return [SECONDARY_LOST.has(code) ? 'secondary_lost' : code, nodeId, subject].join(':');
}

function delayMsOf({ code, severity }: Condition): number {
  if (code.startsWith('main_lost_') || code === 'split_brain') return 0;
  if (code === 'versions_differ') return DELAY_MS.update;
  return severity === 'critical' ? DELAY_MS.critical : DELAY_MS.warning;
}

function isAlarm({ code, severity, suppressed_by: cause }: Condition, isHeld: boolean): boolean {
  if (severity === 'info' || cause !== null || IN_FAILOVER_MESSAGE.has(code)) return false;
  return severity === 'critical' || !isHeld || DESPITE_HOLD.test(code);
}

function sightingOf(condition: Condition): Sighting {
  const { code, node_id: nodeId, subject, severity } = condition;
  // The command stays on the page, because it can contain a token.
  const text = consequenceOf(condition);
  return { key: keyOf(condition), code, node_id: nodeId, subject, severity, title: inTurn(condition), text };
}

/** @param before the last result's `since`: the uptime at which each alarm began. */
export function viewConditions(
  conditions: readonly Condition[],
  before: ReadonlyMap<string, number>,
  { uptimeMs, isHeld }: { readonly uptimeMs: number; readonly isHeld: boolean },
): { view: View; since: Map<string, number> } {
  const loss = conditions.find((condition) => keyOf(condition) === 'main_lost');
  const alarms = conditions
    .map((each) => (each === loss && OWN_STANDING.has(each.suppressed_by) ? { ...each, suppressed_by: null } : each))
    .filter((condition) => isAlarm(condition, isHeld));
  const sinceMs = (condition: Condition): number => before.get(keyOf(condition)) ?? uptimeMs;
  return {
    since: new Map(alarms.map((alarm) => [keyOf(alarm), sinceMs(alarm)])),
    view: {
      due: alarms.filter((alarm) => uptimeMs - sinceMs(alarm) >= delayMsOf(alarm)).map(sightingOf),
      present: conditions.map(keyOf),
      is_complete: uptimeMs >= WARM_UP_MS && !conditions.some(({ code }) => HIDES_FACTS.test(code)),
    },
  };
}
