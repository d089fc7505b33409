/** `packages/failover` imports only `say`, so it has its own copy of two rules that the page and the contracts use too. */
import { isInForce, WAITS_FOR_ADMIN_MS } from '@proxpanel/contracts/cluster/role-change';
import { FLAP_WINDOW_MS, whyOffOrPaused } from '@proxpanel/failover/blockers/off-or-paused';
import { expect, test } from 'vitest';

const at = '2026-11-22T03:00:00.000Z';
const wallAtMs = Date.parse(at);

test('the page and the decisions wait for an admin equally long after a failover', () => {
  expect(FLAP_WINDOW_MS).toBe(WAITS_FOR_ADMIN_MS);
});

test('the page and the decisions see the same end of a hold', () => {
  const hold = { wallUntilMs: wallAtMs, actor: 'ann', reason: 'update' };
  for (const nowMs of [wallAtMs - 1, wallAtMs, wallAtMs + 1]) {
    const reasons = whyOffOrPaused({
      policy: { autoFailover: true },
      self: { hold, lastFailover: null },
      wallMs: nowMs,
    });
    expect(reasons.length > 0).toBe(isInForce({ until: at }, nowMs));
  }
});
