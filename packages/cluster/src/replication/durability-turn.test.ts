/** Two changes of the synchronous standbys meet, because the disk is slow (docs/safety.md#durability). */
import type { ActionKind, Decision } from '@proxpanel/failover/decision/decision';
import { expect, test, vi } from 'vitest';
import { aMain } from '../testing/main-with-standbys.ts';
import { performDecision, waitForStartedActions } from '../tick/perform-decision.ts';
import { degradeDurability, restoreDurability } from './change-durability.ts';
import { inDurabilityTurn } from './durability-turn.ts';

/** Node 2 is its standby, and streams. Its node.json is written only after `endHang`. */
async function aMainWhoseDiskHangs() {
  const made = await aMain([2], [2], 'sync');
  const { nodeFile } = made.context;
  const { promise: hasEnded, resolve: endHang } = Promise.withResolvers<void>();
  const update: typeof nodeFile.update = (change) => hasEnded.then(() => nodeFile.update(change));
  Object.assign(made.context, { nodeFile: { ...nodeFile, update } });
  return { ...made, endHang, [Symbol.asyncDispose]: () => made.main[Symbol.asyncDispose]() };
}

const decided = (kind: ActionKind) => ({ actions: [{ kind }], rules: [1] }) as unknown as Decision;

test('safety.md#durability: a change that waits for the disk does not remove the standby that a later one has recorded', async () => {
  await using main = await aMainWhoseDiskHangs();
  const { context, steps } = main;
  const degraded = degradeDurability(context, 1);
  await vi.waitFor(() => expect(steps).toEqual(['record async ']));
  const restored = restoreDurability(context, 1);
  main.endHang();
  await Promise.all([degraded, restored]);
  expect(steps.slice(0, 2)).toEqual(['record async ', 'names ']);
  expect(steps.slice(-2)).toEqual(['names 2', 'record sync 2']);
});

test.each([
  ['degrade_durability', 'restore_durability'],
  ['restore_durability', 'degrade_durability'],
] as const)(
  'while %s runs, the decision for %s is dropped, and counts again at once afterwards',
  async (first, second) => {
    await using main = await aMainWhoseDiskHangs();
    const { context } = main;
    performDecision(context, decided(first));
    performDecision(context, decided(second));
    expect([...context.memory.runningActions.keys()]).toEqual([first]);
    main.endHang();
    await waitForStartedActions(context);
    performDecision(context, decided(second));
    expect([...context.memory.runningActions.keys()]).toEqual([second]);
    await waitForStartedActions(context);
  },
);

test('other actions do not wait for a change of the standbys', async () => {
  await using main = await aMainWhoseDiskHangs();
  const { context } = main;
  performDecision(context, decided('degrade_durability'));
  performDecision(context, decided('keep_standby_signal'));
  expect(context.memory.runningActions.has('keep_standby_signal')).toBe(true);
  main.endHang();
  await waitForStartedActions(context);
});

test('changes that wait run one by one, also after one of them has failed', async () => {
  await using main = await aMainWhoseDiskHangs();
  const steps: string[] = [];
  const change = (name: string) =>
    inDurabilityTurn(main.context, async () => {
      steps.push(`${name} begins`);
      await new Promise((resolve) => setImmediate(resolve));
      steps.push(`${name} ends`);
      if (name === 'a') throw new Error('The disk is full.');
    });
  const results = await Promise.allSettled(['a', 'b', 'c'].map(change));
  expect(results.map(({ status }) => status)).toEqual(['rejected', 'fulfilled', 'fulfilled']);
  expect(steps).toEqual(['a begins', 'a ends', 'b begins', 'b ends', 'c begins', 'c ends']);
});

test('a change that waits for its turn ends with the panel, and does not run', async () => {
  await using main = await aMainWhoseDiskHangs();
  const panel = new AbortController();
  const context = { memory: main.context.memory, ending: panel.signal };
  const { promise: isWritten, resolve: endWrite } = Promise.withResolvers<void>();
  const older = inDurabilityTurn(context, () => isWritten);
  const change = vi.fn<() => Promise<void>>();
  const newer = inDurabilityTurn(context, change);
  panel.abort(new Error('The panel ends.'));
  endWrite();
  await expect(newer).rejects.toThrow('The panel ends.');
  await older;
  expect(change).not.toHaveBeenCalled();
});
