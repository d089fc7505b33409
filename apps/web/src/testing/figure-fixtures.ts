/** Test data: the last hour of a calm cluster, and the paths between its two servers. */
import type { FiguresReply } from '@proxpanel/contracts/health/metrics';
import type { ClusterPath, PathEnd } from '@proxpanel/contracts/health/paths';
import { agoIso } from './node-fixtures.ts';

export function pathEnd(changes: Partial<PathEnd> = {}): PathEnd {
  return { works: true, heard_at: null, as_of: agoIso(0), ...changes };
}

export function goodPaths(): ClusterPath[] {
  const heard = (ms: number): PathEnd => pathEnd({ heard_at: agoIso(ms) });
  return [
    { kind: 'api', node_id: 2, state: 'ok', rtt_ms: null, main: heard(4_000), secondary: heard(9_000) },
    { kind: 'wal', node_id: 2, state: 'ok', rtt_ms: null, main: pathEnd(), secondary: pathEnd() },
    { kind: 'redis', node_id: 2, state: 'ok', rtt_ms: null, main: pathEnd(), secondary: pathEnd() },
  ];
}

/** An hour in which the secondary was once behind, and was away for five minutes. */
export function figures(changes: Partial<FiguresReply> = {}): FiguresReply {
  const points = Array.from({ length: 360 }, (_none, index) => {
    const isAway = index >= 200 && index < 230;
    const burst = Math.max(0, 30 - Math.abs(index - 100)) / 10;
    return {
      at: agoIso((360 - index) * 10_000),
      wal_bytes_per_s: 180_000 + 40_000 * Math.sin(index / 7) + burst * 600_000,
      secondaries: [
        {
          node_id: 2,
          lag_seconds: isAway ? null : burst,
          heartbeat_gap_seconds: isAway ? (index - 197) * 10 : 30,
          kept_wal_bytes: 64e6 + (isAway ? (index - 200) * 2e6 : 0),
        },
      ],
    };
  });
  const beats = Array.from({ length: 48 }, (_none, index) => (index === 20 ? 'late' : 'ok'));
  return {
    as_of: agoIso(0),
    points,
    heartbeats: [{ node_id: 2, interval_ms: 30_000, last_at: agoIso(2_000), beats }],
    kept_wal: [
      {
        node_id: 2,
        slot_name: 'replica_2',
        kept_bytes: 64e6,
        limit_bytes: null,
        free_bytes: 212e9,
        disk_lasts_ms: 9 * 86_400_000,
      },
    ],
    ...changes,
  };
}
