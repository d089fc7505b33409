import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { expect, test } from 'vitest';
import type { OpenPanel } from './panel.ts';
import { runHold, type HoldOptions } from './hold.ts';
import type { Terminal } from '../terminal.ts';
import { wellMain } from '../testing/test-status.ts';

const NOW_MS = Date.parse(wellMain().as_of);
const inMinutes = (minutes: number) => new Date(NOW_MS + minutes * 60_000).toISOString();
const RESTART = 'A restart of PostgreSQL';

function held(reason: string, minutes: number, changes: Partial<ClusterStatus> = {}): ClusterStatus {
  const { failover, nodes } = wellMain();
  const hold = { set_at: inMinutes(-5), until: inMinutes(minutes), actor: 'karim', reason };
  const measured = nodes.map((node) => ({ ...node, wal: { ...node.wal, measured_at: inMinutes(0) } }));
  return wellMain({ failover: failover && { ...failover, hold }, nodes: measured, ...changes });
}

/** Runs `hold` beside a panel that answers with these statuses in turn. Returns the calls that change something. */
async function changesBy(options: HoldOptions, ...statuses: ClusterStatus[]): Promise<unknown[]> {
  const changes: unknown[] = [];
  const call = (name: string, { body }: { body?: unknown } = {}) => {
    if (name !== 'clusterStatus') changes.push(body ?? name);
    return Promise.resolve(statuses.length > 1 ? statuses.shift() : statuses[0]);
  };
  const pollUntil = async (isSo: () => Promise<boolean>) => (await isSo()) || (await isSo()) || isSo();
  const panel = { runs: true, api: { call }, clock: { nowMs: () => NOW_MS, steadyMs: () => 0 }, pollUntil };
  await runHold(panel as unknown as OpenPanel, { say: () => undefined } as unknown as Terminal, options);
  return changes;
}

test('before a restart a hold lasts for 15 minutes, and the hold of an admin never becomes shorter', async () => {
  const before = (status: ClusterStatus) => changesBy({ beforeRestart: true }, status);
  expect(await before(held('disks', -1))).toEqual([{ until: inMinutes(15), reason: RESTART }]);
  expect(await before(held('disks', 2))).toEqual([{ until: inMinutes(15), reason: 'disks' }]);
  expect(await before(held('disks', 120))).toEqual([]);
});

test('after a restart only its own hold ends, and only when main takes writes again', async () => {
  const after = (...statuses: ClusterStatus[]) => changesBy({ afterRestart: true }, ...statuses);
  const down = held(RESTART, 14, { writes: { allowed: false, sentence: 'PostgreSQL is down.' } });
  const unread = wellMain().nodes.map((node) => ({ ...node, wal: { ...node.wal, measured_at: null } }));
  expect(await after(down, held(RESTART, 14))).toEqual(['endHold']);
  expect(await after(held('disks', 14))).toEqual([]);
  await expect(after(down)).rejects.toThrow('The pause stays.');
  await expect(after(held(RESTART, 14, { nodes: unread }))).rejects.toThrow('The pause stays.');
});

test('the hold for a restart takes no time and no reason', async () => {
  await expect(changesBy({ beforeRestart: true, for: '2h' })).rejects.toMatchObject({ code: 'INVALID_REQUEST' });
});
