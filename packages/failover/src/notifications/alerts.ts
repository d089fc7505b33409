/** Decides when an alert begins and ends, from the views of all servers that answer (docs/notifications.md#what-is-sent). */
import { inTurn, say, type Sentence } from '@proxpanel/contracts/messages/say';
import type { Alert, Brief, ReportedCondition, View } from '@proxpanel/contracts/cluster/notification-ledger';
import { extendBrief } from './extend-brief.ts';
import { FLAP_WINDOW_MS, flapsAfter, isFlapping, sayFlapping } from './flapping.ts';
import { groupOf, isOutage } from './report-conditions.ts';

export interface AlertFacts {
  readonly nowMs: number;
  readonly views: readonly (View & { readonly nodeId: number; readonly name: string })[];
  readonly memberIds: readonly number[];
  readonly silentIds: readonly number[];
}

/** An alert has begun, has become critical, or has ended. */
export interface AlertChange {
  readonly type: 'condition.began' | 'condition.ended';
  readonly alert: Alert;
  readonly title: Sentence;
  readonly text: Sentence;
  readonly brief?: Brief;
}

interface Step {
  readonly alert: Alert;
  readonly change?: Omit<AlertChange, 'alert'>;
}

const END_AFTER_MS = 10_000;
const MAX_ENDED_ALERTS = 200;

export function decideAlerts(before: readonly Alert[], facts: AlertFacts): { alerts: Alert[]; changes: AlertChange[] } {
  const alerts = new Map(before.map((alert) => [alert.sighting.key, alert]));
  const changes: AlertChange[] = [];
  const apply = (step: Step | null): void => {
    if (step === null) return;
    alerts.set(step.alert.sighting.key, { ...step.alert, version: step.alert.version + 1 });
    if (step.change !== undefined) changes.push({ ...step.change, alert: step.alert });
  };
  for (const view of facts.views) {
    for (const condition of view.due) apply(begin(alerts.get(condition.key), condition, view, facts.nowMs));
  }
  for (const step of [rearm, rearmCountdown, follow]) {
    for (const alert of alerts.values()) if (alert.ended_ms === null) apply(step(alert, facts));
  }
  return { alerts: mergeAlerts([...alerts.values()], []), changes };
}

function begin(
  known: Alert | undefined,
  condition: ReportedCondition,
  by: AlertFacts['views'][number],
  nowMs: number,
): Step | null {
  const open = known?.ended_ms === null ? known : reopen(known, condition, nowMs);
  const isWorse = condition.severity === 'critical' && !open.announced.includes(condition.code);
  if (open === known && !isWorse) return null;
  const alert = { ...open, sighting: condition, announced: isWorse ? [...open.announced, condition.code] : [] };
  const title = sayAlert({ title: condition.title, severity: isWorse ? 'critical' : 'warning' });
  const details = inTurn(sayFlapping(alert), say('Reported by {name}.', by));
  const words = { title, text: inTurn(condition.text, details), ...extendBrief(condition.brief, details, by.nodeId) };
  return { alert, change: { type: 'condition.began', ...words } };
}

export function sayAlert({ title, severity }: Pick<ReportedCondition, 'title' | 'severity'>): Sentence {
  return say(severity === 'critical' ? 'Critical: {title}' : 'Warning: {title}', { title });
}

/** Returns the severity with which `sayAlert` has begun this title. */
export function severityInTitle({ sentence }: Sentence): ReportedCondition['severity'] | undefined {
  const severities = ['critical', 'warning'] as const;
  return severities.find((severity) => sentence.startsWith(sayAlert({ title: inTurn(), severity }).sentence));
}

function reopen(known: Alert | undefined, condition: ReportedCondition, nowMs: number): Alert {
  return {
    sighting: condition,
    version: known?.version ?? 0,
    began_ms: nowMs,
    absent_since_ms: null,
    ended_ms: null,
    flaps: flapsAfter(known, nowMs),
    witnesses: [],
    announced: [],
  };
}

/** The end of an alert waits for certainty and for quiet. The next outage must not wait for that end. */
function rearm(alert: Alert, facts: AlertFacts): Step | null {
  const isCritical = ({ key, severity }: ReportedCondition): boolean =>
    key === alert.sighting.key && severity === 'critical';
  if (!alert.announced.some(isOutage) || facts.views.some(({ due }) => due.some(isCritical))) return null;
  return viewsOfObservers(alert, facts).length === 0 ? null : { alert: { ...alert, announced: [] } };
}

/** The countdown restarts when a pause ends, and people must hear its new time at once. */
function rearmCountdown(alert: Alert, { views }: AlertFacts): Step | null {
  const codes = views.flatMap(({ due }) => due.map(({ code }) => code));
  const isPaused = codes.includes('main_lost_by_hand') && !codes.includes('main_lost_counting');
  if (!isPaused || !alert.announced.includes('main_lost_counting')) return null;
  return { alert: { ...alert, announced: alert.announced.filter((code) => code !== 'main_lost_counting') } };
}

function follow(alert: Alert, facts: AlertFacts): Step | null {
  const { nowMs, views } = facts;
  const { sighting: condition, absent_since_ms: absentMs } = alert;
  const seenBy = views.filter(({ present }) => present.includes(condition.key)).map(({ nodeId }) => nodeId);
  if (seenBy.length > 0 || !isAbsenceKnown(alert, facts)) {
    const witnesses = [...new Set([...alert.witnesses, ...seenBy])];
    const isSame = absentMs === null && witnesses.length === alert.witnesses.length;
    return isSame ? null : { alert: { ...alert, witnesses, absent_since_ms: null } };
  }
  if (absentMs === null || absentMs > nowMs) return { alert: { ...alert, absent_since_ms: nowMs } };
  if (nowMs - absentMs < (isFlapping(alert) ? FLAP_WINDOW_MS : END_AFTER_MS)) return null;
  const title = say('Resolved: {title}', { title: endTitleOf(condition) });
  const text = say('It ended {lasted_ms} after the first message.', {
    lasted_ms: Math.max(0, absentMs - alert.began_ms),
  });
  return { alert: { ...alert, ended_ms: absentMs }, change: { type: 'condition.ended', title, text } };
}

/** After a takeover, the first title would suggest that the old main is back. */
function endTitleOf({ key, title }: ReportedCondition): ReportedCondition['title'] {
  return key === 'main_lost' ? say('The cluster has a main server again.') : title;
}

function isAbsenceKnown(alert: Alert, facts: AlertFacts): boolean {
  const { key, node_id: nodeId } = alert.sighting;
  // A takeover ends the loss of main, although the old main stays silent.
  if (key !== 'main_lost' && facts.silentIds.some((id) => id === nodeId)) return false;
  // It may be turning into another condition. An incident about writes has its own end.
  const group = groupOf(alert.sighting);
  if (group !== 'availability' && facts.views.some(({ pending }) => pending?.includes(group))) return false;
  return viewsOfObservers(alert, facts).some((view) => view.is_complete);
}

/** If all servers that saw the alert have left the cluster, every view counts. */
function viewsOfObservers({ witnesses }: Alert, { views, memberIds }: AlertFacts): AlertFacts['views'] {
  const members = witnesses.filter((id) => memberIds.includes(id));
  return views.filter((view) => members.length === 0 || members.includes(view.nodeId));
}

/** Ended alerts are kept, so that a returning server does not open them again. */
export function mergeAlerts(own: readonly Alert[], others: readonly Alert[]): Alert[] {
  const oldestFirst = [...others, ...own].toSorted((a, b) => a.version - b.version || a.began_ms - b.began_ms);
  const all = [...new Map(oldestFirst.map((alert) => [alert.sighting.key, alert])).values()].toSorted(
    (a, b) => a.began_ms - b.began_ms || (a.sighting.key < b.sighting.key ? -1 : 1),
  );
  const ended = all.filter((alert) => alert.ended_ms !== null);
  return [...ended.slice(-MAX_ENDED_ALERTS), ...all.filter((alert) => alert.ended_ms === null)];
}
