/** Makes the notifications of one moment: events for programs, and few notifications for people (docs/notifications.md#what-is-sent). */
import type {
  Alert,
  Incident,
  Ledger,
  Notification,
  ReportedCondition,
  Situation,
} from '@proxpanel/contracts/cluster/notification-ledger';
import { inTurn, say, type Sentence } from '@proxpanel/contracts/messages/say';
import { compareRanks } from '../health/harm.ts';
import { decideAlerts, sayAlert, type AlertChange, type AlertFacts } from './alerts.ts';
import { extendBrief } from './extend-brief.ts';
import { sayFlapping } from './flapping.ts';
import { decideIncident } from './incident.ts';
import { groupOf, isOutage } from './report-conditions.ts';
import { commonSituation } from './situation.ts';

/** `programs` are standard webhooks. `people` are all other channels. */
export type Audience = 'people' | 'programs' | 'all';
export type PlannedNotification = Omit<Notification, 'id'> & { readonly audience: Audience };

export interface NotificationFacts extends AlertFacts {
  /** Begins the id of a new incident. The same on all members. */
  readonly scope: string;
  /** When the last failover was made, if the old main has proved to have no row that main lacks. */
  readonly losslessFailoverMs: number | null;
  /** Main has just said so. */
  readonly mainTakesWrites: boolean;
}

type Plan = Pick<Ledger, 'alarms' | 'incident'> & { readonly notifications: PlannedNotification[] };

const isAboutWrites = (condition: ReportedCondition): boolean => groupOf(condition) === 'availability';

/** The end of a bad condition proves nothing: the server that saw it may have died. So good news needs main and a spare. */
export function provenSituation(
  facts: NotificationFacts,
): ReturnType<typeof commonSituation<AlertFacts['views'][number]>> {
  const situation = commonSituation(facts.views);
  if (situation === null || !hasSpare(situation)) return situation;
  return facts.mainTakesWrites && facts.memberIds.length - facts.silentIds.length > 1 ? situation : null;
}

function hasSpare({ state, level }: Situation): boolean {
  return state === 'paused' || (state === 'calm' && level !== 'unprotected');
}

export function planNotifications(ledger: Pick<Ledger, 'alarms' | 'incident'>, facts: NotificationFacts): Plan {
  const { nowMs, scope, views } = facts;
  const { changes, ...decided } = decideAlerts(ledger.alarms, facts);
  const situation = provenSituation(facts);
  const due = views.flatMap((view) => view.due);
  const isOwn = ({ key, code }: ReportedCondition): boolean => key === situation?.key && code === situation.code;
  const { incident, tells } = decideIncident(ledger.incident, {
    ...{ nowMs, scope, situation },
    hasAlert: due.some(isAboutWrites),
    isDue: due.some(isOwn),
    isNewOutage: changes.some(
      ({ type, alert: { sighting: condition } }) =>
        type === 'condition.began' && isOwn(condition) && condition.severity === 'critical' && isOutage(condition.code),
    ),
  });
  const idOf = (alert: Alert): string => alert.incident_id ?? newIdOf(alert, decided.alerts, incident);
  const alerts = decided.alerts.map((alert) =>
    alert.ended_ms === null ? { ...alert, incident_id: idOf(alert) } : alert,
  );
  const notifications = changes.map((change): PlannedNotification => {
    const { key, code, node_id: nodeId, subject, severity } = change.alert.sighting;
    const data = { key, code, node_id: nodeId, subject, severity, incident_id: idOf(change.alert) };
    const words = isAboutWrites(change.alert.sighting)
      ? eventAboutWrites(change, situation)
      : eventOfComponent(change, alerts);
    return { type: change.type, at_ms: nowMs, data, ...words };
  });
  if (tells && incident !== undefined && situation !== null) {
    const words = tell(
      situation,
      { ...incident, told: ledger.incident?.id === incident.id ? ledger.incident.told : null },
      facts,
    );
    const source = say('Reported by {name}.', situation.by);
    notifications.push({
      audience: 'people',
      type: 'incident.changed',
      at_ms: nowMs,
      title: words.title,
      text: inTurn(words.text, source),
      ...extendBrief(words.brief, source, situation.by.nodeId),
      // No channel for people shows these. They tell whether the notification is urgent, and whether it is still true.
      data: {
        incident_id: incident.id,
        key: situation.key,
        severity: situation.severity,
        good_stage: words.isGood ? situation.stage : null,
      },
    });
  }
  return { alarms: alerts, incident, notifications };
}

/** An alert of a component joins the incident of its oldest open relative. */
function newIdOf(alert: Alert, alerts: readonly Alert[], incident: Incident | undefined): string {
  if (isAboutWrites(alert.sighting) && incident !== undefined) return incident.id;
  const [first = alert] = relativesOf(alert, alerts).filter(({ began_ms: beganMs }) => beganMs <= alert.began_ms);
  return first.incident_id ?? `${groupOf(first.sighting)}-${String(Math.floor(first.began_ms))}`;
}

/** Returns the other open alerts into which this one can turn, the oldest first. */
function relativesOf({ sighting: condition }: Alert, alerts: readonly Alert[]): Alert[] {
  return alerts.filter(
    (other) =>
      other.ended_ms === null && other.sighting.key !== condition.key && groupOf(other.sighting) === groupOf(condition),
  );
}

type Words = Pick<PlannedNotification, 'audience' | 'title' | 'text' | 'brief'>;

/** An end says "Resolved" only if the cluster is well. Otherwise it says what holds now. */
function eventAboutWrites({ type, title, text, alert }: AlertChange, situation: Situation | null): Words {
  if (type === 'condition.began' || situation?.level === 'protected') return { audience: 'programs', title, text };
  const now = situation?.title ?? say('The state is changing.');
  return { audience: 'programs', ...turnedInto(now, alert) };
}

function eventOfComponent({ type, alert, ...words }: AlertChange, alerts: readonly Alert[]): Words {
  const { title, text } = words;
  const newest = relativesOf(alert, alerts).at(-1);
  if (type === 'condition.began' || newest === undefined) return { audience: 'all', ...words };
  if (newest.began_ms > alert.began_ms) return { audience: 'programs', ...turnedInto(newest.sighting.title, alert) };
  return { audience: 'all', title, text: inTurn(text, say('Still open: {title}', newest.sighting)) };
}

function turnedInto(title: Sentence, { sighting: condition }: Alert): Omit<Words, 'audience'> {
  return { title: say('Update: {title}', { title }), text: say('The earlier alert said: {title}', condition) };
}

/** @param incident with what was told before. */
function tell(
  situation: Situation,
  incident: Incident,
  { losslessFailoverMs, mainTakesWrites }: NotificationFacts,
): Omit<Words, 'audience'> & { readonly isGood: boolean } {
  const { state, level, title, text } = situation;
  const { told } = incident;
  const isBetter = told !== null && compareRanks(situation, told) > 0;
  if (state === 'paused' || level === 'protected') {
    // The proof is about the last failover. An earlier one of this incident may have lost rows.
    const isLossless = losslessFailoverMs === incident.first_failover_ms && told?.rank !== 'paused';
    return { title, text: inTurn(isLossless ? say('Nothing was lost.') : null, text), isGood: true };
  }
  if (state === 'trouble' && (!isBetter || level === 'act_now')) {
    const flaps = sayFlapping(incident);
    return {
      title: sayAlert(situation),
      text: inTurn(text, flaps),
      ...extendBrief(situation.brief, flaps),
      isGood: false,
    };
  }
  const isWritable = mainTakesWrites && isBetter && told.rank === 'no_writer';
  const relief = isWritable ? sayRelief(told.stage) : null;
  const { brief = { effect: title, action: inTurn(), text } } = situation;
  return {
    title: say('Update: {title}', { title }),
    text: inTurn(relief, text),
    brief: { ...brief, effect: inTurn(relief, brief.effect) },
    isGood: isWritable || hasSpare(situation),
  };
}

/** These alerts only suspect an outage: main may have taken writes all the time. */
const SUSPICIONS = / (main_lost_\w+|promote_offered|takeover_failing|fenced|main_not_connectable|switching) /;

function sayRelief(toldStage: string): Sentence {
  return SUSPICIONS.test(toldStage) ? say('Main takes writes.') : say('The outage is over.');
}
