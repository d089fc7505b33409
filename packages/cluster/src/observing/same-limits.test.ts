/** `packages/failover` imports only `say`, so it has its own copy of two rules that the page and the contracts use too. */
import { isInForce, WAITS_FOR_ADMIN_MS } from '@proxpanel/contracts/cluster/role-change';
import { isFlapping, isOnHold } from '@proxpanel/failover/blockers/own-blockers';
import { expect, test } from 'vitest';

const at = '2026-11-22T03:00:00.000Z';
const wallAtMs = Date.parse(at);

test('the page and the decisions wait for an admin equally long after a failover', () => {
  const isRefused = (afterMs: number) => isFlapping({ wallAtMs, acknowledged: false }, wallAtMs + afterMs);
  expect([WAITS_FOR_ADMIN_MS - 1, WAITS_FOR_ADMIN_MS].map(isRefused)).toEqual([true, false]);
});

test('the page and the decisions see the same end of a hold', () => {
  const hold = { wallUntilMs: wallAtMs, actor: 'ann', reason: 'update' };
  for (const nowMs of [wallAtMs - 1, wallAtMs, wallAtMs + 1]) {
    expect(isOnHold(hold, nowMs)).toBe(isInForce({ until: at }, nowMs));
  }
});
