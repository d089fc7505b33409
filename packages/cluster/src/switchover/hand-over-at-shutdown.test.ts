import { expect, test } from 'vitest';
import { probePeers } from '../peers/probe-peers.ts';
import type { Membership } from '../ports/node-file.ts';
import { twoServersInMemory } from '../testing/two-servers.ts';
import { handOverAtShutdown } from './hand-over-at-shutdown.ts';

type Change = (membership: Membership, now: string) => Partial<Pick<Membership, 'settings' | 'hold' | 'last_failover'>>;

const HOLD = { until: '2999-01-01T00:00:00.000Z', actor: 'ann', reason: 'work' };

test.each<[string, Change, string | null]>([
  ['nothing', () => ({}), null],
  [
    'that failover is off',
    ({ settings }) => ({ settings: { ...settings, auto_failover: false } }),
    'Automatic failover is switched off.',
  ],
  ["an admin's pause", (_, now) => ({ hold: { ...HOLD, set_at: now } }), 'Automatic failover is paused.'],
  ['the pause after a failover', (_, at) => ({ last_failover: { at, term: 1, acknowledged: false } }), null],
])('the hand-over when only main knows %s', async (_, change, obstacle) => {
  await using two = await twoServersInMemory();
  const { context, operations } = two.main;
  await probePeers(context, context.ending);
  const now = new Date(context.clock.nowMs()).toISOString();
  await context.nodeFile.update(({ membership, ...file }) => {
    const armed = membership && { ...membership, settings: { ...membership.settings, auto_failover: true } };
    return { ...file, membership: armed && { ...armed, ...change(armed, now) } };
  });
  const shutdown = { isDeparting: false, heardBy: new Set<number>() };
  const found = await handOverAtShutdown(context, shutdown, () => null, context.ending);
  expect(found?.sentence ?? null).toBe(obstacle);
  expect(operations.size).toBe(obstacle === null ? 1 : 0);
});
