/** Turns one server's conditions into what it reports to the sender (docs/notifications.md#what-is-sent). */
import type { ReportedCondition, View } from '@proxpanel/contracts/cluster/notification-ledger';
import type { Condition } from '@proxpanel/contracts/health/conditions';
import { inTurn } from '@proxpanel/contracts/messages/say';
import { traitsOf } from '../health/conditions.ts';
import { consequenceOf } from '../health/rule.ts';
import { briefCondition } from './brief-condition.ts';

/** A good join, switchover or restart raises some conditions for a moment. */
const DELAY_MS = { critical: 10_000, warning: 30_000 };
/** After a start, the slowest checks need this long to find their conditions again. */
const WARM_UP_MS = 60_000;

/** @param code of a critical condition. */
export function isOutage(code: string): boolean {
  return traitsOf(code).isRisk !== true;
}

/** Returns what a condition shares with those into which it can turn. */
export function groupOf(condition: Pick<ReportedCondition, 'key' | 'code' | 'node_id'>): string {
  const { incident } = traitsOf(condition.code);
  if (incident === undefined) return condition.key;
  return incident === 'availability' ? incident : [incident, condition.node_id].join(':');
}

function keyOf({ code, node_id: nodeId, subject }: Condition): string {
  const { alertKey = code } = traitsOf(code);
  return alertKey === 'main_lost' ? alertKey : [alertKey, nodeId, subject].join(':');
}

function delayMsOf({ code, severity }: Condition): number {
  return traitsOf(code).alertAfterMs ?? (severity === 'critical' ? DELAY_MS.critical : DELAY_MS.warning);
}

function needsAlert({ code, severity, suppressed_by: cause }: Condition, isHeld: boolean): boolean {
  if (severity === 'info' || cause !== null) return false;
  return severity === 'critical' || !isHeld || traitsOf(code).ignoresPause === true;
}

export function reportCondition(condition: Condition): ReportedCondition {
  const { code, node_id: nodeId, subject, severity } = condition;
  // The command stays on the page, because it can contain a token.
  const text = consequenceOf(condition);
  const reported = { key: keyOf(condition), code, node_id: nodeId, subject, severity, title: inTurn(condition), text };
  return severity === 'info' ? reported : { ...reported, brief: briefCondition(condition) };
}

/** @param before the last result's `since`: the uptime at which each alert began. */
export function viewConditions(
  conditions: readonly Condition[],
  before: ReadonlyMap<string, number>,
  { uptimeMs, isHeld }: { readonly uptimeMs: number; readonly isHeld: boolean },
): { view: View; since: Map<string, number> } {
  const alerts = conditions.filter((condition) => needsAlert(condition, isHeld));
  const sinceMs = (condition: Condition): number => before.get(keyOf(condition)) ?? uptimeMs;
  const isDue = (condition: Condition): boolean =>
    alerts.includes(condition) && uptimeMs - sinceMs(condition) >= delayMsOf(condition);
  const pending = conditions.filter((condition) => needsAlert(condition, false) && !isDue(condition));
  return {
    since: new Map(alerts.map((alert) => [keyOf(alert), sinceMs(alert)])),
    view: {
      due: alerts.filter(isDue).map(reportCondition),
      pending: pending.map((condition) => groupOf({ ...condition, key: keyOf(condition) })),
      present: conditions.map(keyOf),
      is_complete: uptimeMs >= WARM_UP_MS && !conditions.some(({ code }) => traitsOf(code).hidesFacts),
    },
  };
}
