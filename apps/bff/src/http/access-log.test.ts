import { expect, test } from 'vitest';
import { createRefusalLog } from './access-log.ts';
import { startTestApp } from './testing/test-app.ts';

test('of ten thousand refusals a hundred are logged, then one a second, and none on a full disk', () => {
  const state = { nowMs: 0, hasSpace: true, said: [] as unknown[] };
  const log = { info: (fields: unknown) => void state.said.push(fields) };
  const mayLog = createRefusalLog(
    log,
    () => state.hasSpace,
    () => state.nowMs,
  );
  const logged = (count: number) => Array.from({ length: count }, mayLog).filter(Boolean).length;
  expect(logged(10_000)).toBe(100);
  state.nowMs += 3_500;
  expect(logged(1_000)).toBe(3);
  expect(state.said).toEqual([{ count: 9_900 }]);
  state.nowMs += 3_600_000;
  state.hasSpace = false;
  expect(logged(1_000)).toBe(0);
  state.hasSpace = true;
  expect(logged(1_000)).toBe(100);
});

test('a flood of unknown paths and wrong bodies leaves a short log', async () => {
  const testApp = await startTestApp();
  for (let round = 0; round < 300; round += 1) await testApp.ask('POST', `/api/no-such-route-${String(round)}`);
  const lines = testApp.logLines.join('').split('\n');
  expect(lines.filter((line) => line.includes('no-such-route')).length).toBeGreaterThanOrEqual(100);
  // One a second is added, on however slow a machine.
  expect(lines.filter((line) => line.includes('no-such-route')).length).toBeLessThan(290);
});
