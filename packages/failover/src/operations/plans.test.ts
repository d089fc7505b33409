import { expect, test } from 'vitest';
import { afterFailure, nextStep, PLANS } from './plans.ts';

test('the next step is the first one that has neither been completed nor skipped', () => {
  const plan = PLANS.resume_main;
  const phase = (name: string, state: string) => ({ name, state });
  const next = (...phases: ReturnType<typeof phase>[]) => nextStep(plan, { phases, granted: false })?.name ?? null;
  expect(next()).toBe('confirm_main');
  expect(next(phase('confirm_main', 'skipped'))).toBe('promote_database');
  expect(next(phase('confirm_main', 'completed'), phase('promote_database', 'failed'))).toBe('promote_database');
  expect(next(...plan.steps.map(({ name }) => phase(name, 'completed')))).toBeNull();
});

test('safety.md#grant: after the grant nothing is rolled back, and a step that only has to be noted stays so', () => {
  const after = (granted: boolean) =>
    PLANS.switchover_main.steps.map((step) => afterFailure(step, { phases: [], granted }));
  expect(after(false)).toEqual([
    ...['give_up', 'roll_back', 'roll_back', 'roll_back', 'roll_back'],
    ...['repeat', 'note'],
  ]);
  expect(after(true)).toEqual(['give_up', 'repeat', 'repeat', 'repeat', 'repeat', 'repeat', 'note']);
});
