/** Decides when an alarm begins and ends, from the views of all servers that answer (docs/notifications.md#messages). */
import { inTurn, say, type Sentence } from '@proxpanel/contracts/messages/say';
import type { Alarm, ReportedCondition, View } from '@proxpanel/contracts/cluster/notification-ledger';
import { FLAP_WINDOW_MS, flapsAfter, isFlapping, sayFlapping } from './flapping.ts';
import { groupOf, isOutage } from './report-conditions.ts';

export interface AlarmFacts {
  readonly nowMs: number;
  readonly views: readonly (View & { readonly nodeId: number; readonly name: string })[];
  readonly memberIds: readonly number[];
  readonly silentIds: readonly number[];
}

/** An alarm has begun, has become critical, or has ended. */
export interface AlarmChange {
  readonly type: 'condition.began' | 'condition.ended';
  readonly alarm: Alarm;
  readonly title: Sentence;
  readonly text: Sentence;
}

interface Step {
  readonly alarm: Alarm;
  readonly change?: Omit<AlarmChange, 'alarm'>;
}

const END_AFTER_MS = 10_000;
const MAX_ENDED_ALARMS = 200;

export function decideAlarms(before: readonly Alarm[], facts: AlarmFacts): { alarms: Alarm[]; changes: AlarmChange[] } {
  const alarms = new Map(before.map((alarm) => [alarm.sighting.key, alarm]));
  const changes: AlarmChange[] = [];
  const apply = (step: Step | null): void => {
    if (step === null) return;
    alarms.set(step.alarm.sighting.key, { ...step.alarm, version: step.alarm.version + 1 });
    if (step.change !== undefined) changes.push({ ...step.change, alarm: step.alarm });
  };
  for (const { due, name } of facts.views) {
    for (const condition of due) apply(begin(alarms.get(condition.key), condition, name, facts.nowMs));
  }
  for (const step of [rearm, follow]) {
    for (const alarm of alarms.values()) if (alarm.ended_ms === null) apply(step(alarm, facts));
  }
  return { alarms: mergeAlarms([...alarms.values()], []), changes };
}

function begin(known: Alarm | undefined, condition: ReportedCondition, name: string, nowMs: number): Step | null {
  const open = known?.ended_ms === null ? known : reopen(known, condition, nowMs);
  const isWorse = condition.severity === 'critical' && !open.announced.includes(condition.code);
  if (open === known && !isWorse) return null;
  const alarm = { ...open, sighting: condition, announced: isWorse ? [...open.announced, condition.code] : [] };
  const title = sayAlert({ title: condition.title, severity: isWorse ? 'critical' : 'warning' });
  const text = inTurn(condition.text, sayFlapping(alarm), say('Reported by {name}.', { name }));
  return { alarm, change: { type: 'condition.began', title, text } };
}

export function sayAlert({ title, severity }: Pick<ReportedCondition, 'title' | 'severity'>): Sentence {
  return say(severity === 'critical' ? 'Critical: {title}' : 'Warning: {title}', { title });
}

function reopen(known: Alarm | undefined, condition: ReportedCondition, nowMs: number): Alarm {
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

/** The end of an alarm waits for certainty and for quiet. The next outage must not wait for that end. */
function rearm(alarm: Alarm, facts: AlarmFacts): Step | null {
  const isCritical = ({ key, severity }: ReportedCondition): boolean =>
    key === alarm.sighting.key && severity === 'critical';
  if (!alarm.announced.some(isOutage) || facts.views.some(({ due }) => due.some(isCritical))) return null;
  return viewsOfObservers(alarm, facts).length === 0 ? null : { alarm: { ...alarm, announced: [] } };
}

function follow(alarm: Alarm, facts: AlarmFacts): Step | null {
  const { nowMs, views } = facts;
  const { sighting: condition, absent_since_ms: absentMs } = alarm;
  const seenBy = views.filter(({ present }) => present.includes(condition.key)).map(({ nodeId }) => nodeId);
  if (seenBy.length > 0 || !isAbsenceKnown(alarm, facts)) {
    const witnesses = [...new Set([...alarm.witnesses, ...seenBy])];
    const isSame = absentMs === null && witnesses.length === alarm.witnesses.length;
    return isSame ? null : { alarm: { ...alarm, witnesses, absent_since_ms: null } };
  }
  if (absentMs === null || absentMs > nowMs) return { alarm: { ...alarm, absent_since_ms: nowMs } };
  if (nowMs - absentMs < (isFlapping(alarm) ? FLAP_WINDOW_MS : END_AFTER_MS)) return null;
  const title = say('Resolved: {title}', { title: endTitleOf(condition) });
  const text = say('It ended {lasted_ms} after the first message.', {
    lasted_ms: Math.max(0, absentMs - alarm.began_ms),
  });
  return { alarm: { ...alarm, ended_ms: absentMs }, change: { type: 'condition.ended', title, text } };
}

/** After a takeover, the first title would suggest that the old main is back. */
function endTitleOf({ key, title }: ReportedCondition): ReportedCondition['title'] {
  return key === 'main_lost' ? say('The cluster has a main server again.') : title;
}

function isAbsenceKnown(alarm: Alarm, facts: AlarmFacts): boolean {
  const { key, node_id: nodeId } = alarm.sighting;
  // A takeover ends the loss of main, although the old main stays silent.
  if (key !== 'main_lost' && facts.silentIds.some((id) => id === nodeId)) return false;
  // It may be turning into another condition. An incident about writes has its own end.
  const group = groupOf(alarm.sighting);
  if (group !== 'availability' && facts.views.some(({ pending }) => pending?.includes(group))) return false;
  return viewsOfObservers(alarm, facts).some((view) => view.is_complete);
}

/** If all servers that saw the alarm have left the cluster, every view counts. */
function viewsOfObservers({ witnesses }: Alarm, { views, memberIds }: AlarmFacts): AlarmFacts['views'] {
  const members = witnesses.filter((id) => memberIds.includes(id));
  return views.filter((view) => members.length === 0 || members.includes(view.nodeId));
}

/** Ended alarms are kept, so that a returning server does not open them again. */
export function mergeAlarms(own: readonly Alarm[], others: readonly Alarm[]): Alarm[] {
  const oldestFirst = [...others, ...own].toSorted((a, b) => a.version - b.version || a.began_ms - b.began_ms);
  const all = [...new Map(oldestFirst.map((alarm) => [alarm.sighting.key, alarm])).values()].toSorted(
    (a, b) => a.began_ms - b.began_ms || (a.sighting.key < b.sighting.key ? -1 : 1),
  );
  const ended = all.filter((alarm) => alarm.ended_ms !== null);
  return [...ended.slice(-MAX_ENDED_ALARMS), ...all.filter((alarm) => alarm.ended_ms === null)];
}
