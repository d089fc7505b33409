/** Test data: a history with a planned change, an automatic failover, and daily work. */
import { matchesFilters, exportEventsQuerySchema, type ClusterEvent } from '@proxpanel/contracts/cluster/events';
import { agoIso } from './node-fixtures.ts';

const MINUTE_MS = 60_000;
const hourMs = 60 * MINUTE_MS;
const dayMs = 24 * hourMs;

let count = 0;

/** Returns an event that happened `agoMs` before `nowMs`. */
export function event(
  agoMs: number,
  changes: Partial<ClusterEvent> & Pick<ClusterEvent, 'type' | 'message'>,
  nowMs = Date.now(),
): ClusterEvent {
  count += 1;
  return {
    id: `00000000-0000-4000-8000-${String(count).padStart(12, '0')}`,
    at: agoIso(agoMs, nowMs),
    node_id: 1,
    actor: 'system',
    severity: 'info',
    rule: null,
    details: {},
    ...changes,
  };
}

const failover = { node_id: 2, actor: 'automatic failover', details: { operation_id: 'failover', term: 3 } };
const switchover = { node_id: 1, actor: 'rania', details: { operation_id: 'switchover', term: 2, reason: 'New UPS' } };

/** Newest first, as the server sends them. */
export function history(): ClusterEvent[] {
  // One clock reading for all events, because the page shows the time between the steps of a change.
  const nowMs = Date.now();
  // Each call gives the same events the same ids: the page knows an event by its id.
  return [...lastHours(nowMs), ...lastDays(nowMs)].map((each, index) => ({
    ...each,
    id: `11111111-0000-4000-8000-${String(index).padStart(12, '0')}`,
  }));
}

function lastHours(nowMs: number): ClusterEvent[] {
  const past: typeof event = (agoMs, changes) => event(agoMs, changes, nowMs);
  const failoverMs = 3 * hourMs;
  return [
    past(40 * MINUTE_MS, {
      type: 'hold_set',
      actor: 'karim',
      severity: 'warning',
      message: `karim paused automatic failover until ${agoIso(-hourMs, nowMs)}: The link is repaired tonight.`,
      details: { until: agoIso(-hourMs, nowMs), reason: 'The link is repaired tonight.' },
    }),
    past(2 * hourMs, { type: 'node_online', message: '"DC1 Primary" was heard again.' }),
    past(failoverMs, {
      ...failover,
      type: 'failover_completed',
      severity: 'warning',
      message: '"DC2 Secondary" became the main server. Missing for certain: 184 kB.',
      details: {
        ...failover.details,
        timeline: 3,
        fork_lsn: '0/5A44C58',
        reason: 'Main has been silent for too long.',
      },
    }),
    past(failoverMs + 2_400, {
      ...failover,
      type: 'failover_started',
      severity: 'critical',
      rule: 61,
      message: '"DC2 Secondary" takes over: Main has been silent by every path for too long.',
    }),
    past(failoverMs + 2 * MINUTE_MS, {
      type: 'arbiter_lost',
      node_id: null,
      severity: 'warning',
      message: 'The arbiter does not answer: it refuses connections.',
    }),
  ];
}

function lastDays(nowMs: number): ClusterEvent[] {
  const past: typeof event = (agoMs, changes) => event(agoMs, changes, nowMs);
  const switchoverMs = 26 * hourMs;
  return [
    past(switchoverMs, {
      ...switchover,
      type: 'switchover_completed',
      message: '"DC1 Primary" became the main server.',
    }),
    past(switchoverMs + 320, {
      ...switchover,
      type: 'switchover_started',
      message: 'The promotion of "DC1 Primary" began.',
    }),
    past(switchoverMs + 2_100, {
      ...switchover,
      type: 'promote_requested',
      message: 'rania asked to make "DC1 Primary" the main server.',
    }),
    past(3 * dayMs, {
      type: 'settings_changed',
      node_id: null,
      actor: 'admin',
      message: 'admin changed the failover timeout to 2 min 30 s.',
      details: { failover_after_ms: 150_000 },
    }),
    past(3 * dayMs + hourMs, {
      type: 'node_diverged',
      node_id: 2,
      severity: 'critical',
      message: '"DC2 Secondary" does not follow main: it wrote 4.2 MB after "DC1 Primary" had become main.',
      details: { bytes_past_fork: 4_193_976, rows_since_fork: [{ table: 'subscribers', rows: 12 }] },
    }),
    past(9 * dayMs, {
      type: 'node_joined',
      node_id: 2,
      actor: 'DC2 Secondary',
      message: '"DC2 Secondary" (10.0.0.2) joined.',
    }),
    past(9 * dayMs + hourMs, {
      type: 'main_configured',
      actor: 'admin',
      message: 'admin configured "DC1 Primary" as the main server.',
    }),
  ];
}

/** Answers a request for events as the server does: with the filters of its address, on one page. */
export function eventReply(events: readonly ClusterEvent[], address: string) {
  const query = Object.fromEntries(new URL(address, 'http://panel').searchParams);
  const filters = exportEventsQuerySchema.parse(query);
  return { events: events.filter((each) => matchesFilters(each, filters)), next_before: null, complete: true };
}
