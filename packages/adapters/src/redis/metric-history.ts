/**
 * Keeps the measured values of each node (CPU, memory, disk, lag) for the small charts on the page
 * (docs/architecture.md#what-lives-where). Each node has a list of limited length, in Redis and in memory.
 */
import { metricPointSchema, type MetricPoint } from '@proxpanel/contracts/cluster/membership';
import type { LogPort } from '@proxpanel/cluster/ports/ports';
import { Fault } from '@proxpanel/contracts/fault';
import { parseJson } from '@proxpanel/cluster/ports/shared/parse-json';
import pTimeout from 'p-timeout';
import type { RedisConnection } from './redis-connection.ts';

/** Six hours of heartbeats at the default interval. */
const KEPT_POINTS = 720;
/**
 * Limits the memory. A node id is never used again, so the values of a removed node would otherwise stay for ever. No
 * cluster has this many nodes at one time.
 */
const KEPT_NODES = 64;
/** The reply to a heartbeat waits for this, and must not be late because Redis hangs. */
const PUSH_WAIT_MS = 1_000;

export function createMetricHistory(connection: RedisConnection, log: LogPort) {
  const own = new Map<number, MetricPoint[]>();
  return {
    push: async (nodeId: number, point: MetricPoint, mayWrite: boolean): Promise<void> => {
      keep(own, nodeId, point);
      // A secondary's Redis is read-only. So the values that a secondary measures itself stay only in the memory of this
      // process.
      if (!mayWrite) return;
      const key = keyOf(nodeId);
      const storing = orElse(undefined, log, async () => {
        await connection.send('LPUSH', key, JSON.stringify(point));
        await connection.send('LTRIM', key, 0, KEPT_POINTS - 1);
      });
      await pTimeout(storing, { milliseconds: PUSH_WAIT_MS, fallback: () => undefined });
    },
    read: async (nodeId: number): Promise<MetricPoint[]> => {
      const stored = await orElse([], log, () => connection.send('LRANGE', keyOf(nodeId), 0, KEPT_POINTS - 1));
      const byTime = new Map<string, MetricPoint>();
      for (const point of [...parsePoints(stored), ...(own.get(nodeId) ?? [])]) byTime.set(point.at, point);
      return [...byTime.values()].sort((a, b) => Date.parse(a.at) - Date.parse(b.at)).slice(-KEPT_POINTS);
    },
  };
}

function keep(own: Map<number, MetricPoint[]>, nodeId: number, point: MetricPoint): void {
  const points = own.get(nodeId) ?? [];
  points.push(point);
  if (points.length > KEPT_POINTS) points.shift();
  // Delete the node and insert it again. So the first key in the map is always the node without new values for the longest
  // time.
  own.delete(nodeId);
  own.set(nodeId, points);
  const oldest = own.keys().next();
  if (own.size > KEPT_NODES && !oldest.done) own.delete(oldest.value);
}

/**
 * Returns `fallback` when Redis fails. A heartbeat must not fail because of these values, and this process also has them in
 * memory.
 */
async function orElse<Value>(fallback: Value, log: LogPort, work: () => Promise<Value>): Promise<Value> {
  try {
    return await work();
  } catch (error) {
    if (!(error instanceof Fault)) throw error;
    // The connection already logs when Redis cannot be reached. So log only when Redis refuses a command, for example
    // because its memory is full.
    if (error.code !== 'REDIS_DOWN')
      log.warn({ reason: error.message }, 'Redis refused a metric history command; using the history in memory');
    return fallback;
  }
}

/**
 * Returns the points in the order of the reply, newest first. Leaves out points that another version wrote in another form.
 */
function parsePoints(stored: unknown): MetricPoint[] {
  if (!Array.isArray(stored)) return [];
  return stored.flatMap((text) => metricPointSchema.safeParse(parseJson(String(text))).data ?? []);
}

function keyOf(nodeId: number): string {
  return `cluster:metrics:${nodeId}`;
}
