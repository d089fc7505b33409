import { startHttpReceiver } from '../../receivers.ts';
import { makePair } from '../../pair.ts';
import { waitFor } from '../../wait-for.ts';
import { monotonicMs } from '../monotonic.ts';
import type { Scenario } from '../scenario.ts';

export const firstMessage: Scenario = {
  name: 'first-message',
  measures: {
    delay: {
      what: 'main killed: from the verdict to the first notification',
      unit: 's',
      goal: 'each within 5 s',
      isMet: ({ max }) => max <= 5,
    },
  },
  async run({ rounds, record, signal }) {
    for (let round = 0; round < rounds && !signal.aborted; round += 1) record('delay', await measureSeconds());
  },
};

async function measureSeconds(): Promise<number> {
  await using receiver = await startHttpReceiver();
  await using pair = await makePair({ timers: 'product' });
  const { one: main, onePanel: mains, otherPanel: panel } = pair;
  const path = '/api/cluster/notifications';
  await mains.expectOk(mains.post(`${path}/channels`, { kind: 'webhook', name: 'Bench', url: receiver.url }));
  const timeOf = async (describe: string, isTrue: () => boolean | Promise<boolean>): Promise<number> => {
    await waitFor(async () => isTrue(), { describe, deadlineMs: 180_000, intervalMs: 100 });
    return monotonicMs();
  };
  await timeOf('the channel on the secondary', async () => {
    const { channels } = await panel.expectOk(panel.get<{ channels: unknown[] }>(path));
    return channels.length > 0;
  });
  await main.kill();
  const [shownMs, sentMs] = await Promise.all([
    timeOf('the verdict', async () => {
      const { verdict } = await panel.expectOk(panel.get<{ verdict: { code: string } }>('/api/cluster/status'));
      return verdict.code.startsWith('main_lost');
    }),
    timeOf('the message', () => receiver.requests.some(({ body }) => body.includes('main_lost'))),
  ]);
  return (sentMs - shownMs) / 1_000;
}
