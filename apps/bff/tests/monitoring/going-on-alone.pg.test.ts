/** The headline, History and the metric while main loses its secondary and gets it back (docs/verdict.md#confirmed-sales). */
import { expect, test } from 'vitest';
import type { PanelClient } from '@proxpanel/testbed/panel-client';
import { addSubscriber, readNodeFile, waitForStatus } from '../support/panel-status.ts';
import { sharedPair, sharePair } from '../support/shared-pair.ts';

sharePair({ environment: { AUTO_FAILOVER: 'true' }, timers: 'long' });

const PROMISE = 'with all confirmed sales';

async function metricOf(panel: PanelClient): Promise<string | undefined> {
  const text = await panel.expectOk(panel.get<string>('/metrics'));
  return /^proxpanel_confirmed_writes_safe (\d)$/m.exec(text)?.[1];
}

test('both servers promise confirmed sales only while main waits, and History has the time between', async () => {
  const { one: main, other: secondary, onePanel, otherPanel } = await sharedPair();
  const expectPromise = async (): Promise<void> => {
    for (const panel of [onePanel, otherPanel]) {
      await waitForStatus(panel, 'the promise', ({ verdict }) => verdict.sentence.includes(PROMISE));
      expect(await metricOf(panel)).toBe('1');
    }
  };
  await expectPromise();

  await secondary.postgres.kill();
  await addSubscriber(onePanel, 'on-main-alone');
  const alone = await waitForStatus(onePanel, 'the start in History', ({ events }) =>
    events.some(({ type }) => type === 'main_went_on_alone'),
  );
  expect(alone.verdict.sentence).not.toContain(PROMISE);
  expect(await metricOf(onePanel)).toBe('0');
  await waitForStatus(otherPanel, 'main’s word', ({ durability }) => durability?.confirmed_writes_safe === false);

  await secondary.postgres.start();
  await expectPromise();
  const { events } = await waitForStatus(otherPanel, 'the end in History', (status) =>
    status.events.some(({ type }) => type === 'main_no_longer_alone'),
  );
  const types = events.map(({ type }) => type).filter((type) => type.endsWith('_alone'));
  expect(types).toEqual(['main_no_longer_alone', 'main_went_on_alone']);
  expect(JSON.stringify([main, secondary].map(readNodeFile))).not.toMatch(/main_(went_on|no_longer)_alone/);
});
