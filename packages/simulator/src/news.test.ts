/** What people's phones get, from the real panels at the default timers and without an arbiter. */
import { defaultClusterSettings } from '@proxpanel/contracts/cluster/settings';
import { expect, test } from 'vitest';
import { at, HOUR_MS } from './schedule/example.ts';
import type { PlannedFault } from './schedule/fault.ts';
import { runFaults } from './simulate.ts';
import type { Trace } from './world/world.ts';
import { configOf } from './write-transcript.ts';

interface Message {
  readonly seconds: number;
  readonly text: string;
}

async function messagesUntil(seconds: number, faults: PlannedFault[]): Promise<Message[]> {
  const messages: Message[] = [];
  const trace: Trace = (atMs, _, what) => {
    if (what.startsWith('sends: ')) messages.push({ seconds: atMs / 1_000, text: what.slice('sends: '.length) });
  };
  const pair = configOf({
    nodes: 2,
    hasArbiter: false,
    isolation: { hasOtherPath: false },
    settings: defaultClusterSettings,
  });
  const config = { ...pair, exchangesState: true, runsScripts: true, traffic: 'idle' } as const;
  const world = await runFaults(1, { config, faults, peaceMs: seconds * 1_000 }, trace);
  expect(world.violation).toBeNull();
  return messages;
}

const saying = (...patterns: RegExp[]): object[] => patterns.map((each) => ({ text: expect.stringMatching(each) }));
const COUNTDOWN = /^Perhaps nobody can save: Beirut is silent. Tripoli takes over in/;

test('a main that boots without its panel is critical until the panel starts', async () => {
  const messages = await messagesUntil(400, [
    at(70, { kind: 'power_cut', node: 1, forMs: 30_000 }),
    at(101.001, { kind: 'panel_killed', node: 1, forMs: 220_000 }),
  ]);
  expect(messages).toMatchObject(saying(COUNTDOWN, /^Nobody can save on Beirut. Start its panel/, /^Protected again/));
  expect(messages[1]?.seconds).toBeLessThan(145);
  expect(messages[2]?.seconds).toBeGreaterThan(321);
});

const UNPLUGGED = at(70, { kind: 'unplugged', node: 2, keepsOtherPath: false, forMs: 180_000 });

test('the outdated alerts of an unplugged spare come with the one all-clear', async () => {
  expect(await messagesUntil(400, [UNPLUGGED])).toMatchObject(
    saying(/^Beirut has no spare/, /^Protected again.*Earlier:/),
  );
});

test('the death of main is told within 20 s, also just after the spare was unplugged', async () => {
  const messages = await messagesUntil(300, [UNPLUGGED, at(280, { kind: 'power_cut', node: 1, forMs: HOUR_MS })]);
  expect(messages).toMatchObject(saying(/^Beirut has no spare/, /^Earlier:/, COUNTDOWN));
});

test('"Nothing was lost" follows the return of an old main without rows of its own', async () => {
  const messages = await messagesUntil(350, [at(70, { kind: 'power_cut', node: 1, forMs: 180_000 })]);
  expect(messages).toMatchObject(saying(COUNTDOWN, /^Failover/, /^The spare is back.*Nothing was lost/));
});
