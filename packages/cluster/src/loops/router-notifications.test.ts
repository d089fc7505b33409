/** What people hear of waiting disconnects and silent routers (docs/notifications.md#routers). */
import { expect, test } from 'vitest';
import type { RouterProblems } from '@proxpanel/contracts/radius/coa';
import { MINUTE, notifyingPair, TELEGRAM } from '../testing/notifying-pair.ts';

type Server = Awaited<ReturnType<typeof notifyingPair>>['one'];

const BURST = { hold: 'too_many', count: 120, isLasting: true } as const;
const WAIT = 'Disconnects wait for an admin, because there are too many at once.';
const STILL_OPEN = '1 Sessions that should have ended are still open: 120. Send or discard the disconnects.';
const stayOnline = (where: string): string => `1 Disabled subscribers stay online on ${where}. Press “Test”.`;
const MANY = 'More than 3 routers do not answer Disconnect and CoA.';
const silence = (id: number) => `The router "tower ${String(id)}" does not answer Disconnect and CoA.`;
const towers = (length: number, isLasting = true): RouterProblems['silent'] =>
  Array.from({ length }, (_, id) => ({
    routerId: id,
    name: `tower ${String(id)}`,
    address: '10.0.0.1',
    port: 3799,
    isLasting,
  }));

function reads({ context }: Server, problems: Partial<RouterProblems>, writesAllowed = true): void {
  Object.assign(context, {
    roles: { view: () => ({ writesAllowed }) },
    database: { view: () => ({ state: 'writable' }) },
  });
  context.memory.routerProblems = { held: [], silent: [], ...problems };
}

async function afterWarning(main: 'one' | 'two') {
  const pair = await notifyingPair([TELEGRAM]);
  reads(pair[main], { held: [BURST] });
  expect(await pair.sentIn(MINUTE)).toEqual([STILL_OPEN]);
  return { ...pair, main: pair[main], other: main === 'one' ? pair.two : pair.one };
}

test('a billing run gives one message with its count and the page, also while another disconnect waits', async () => {
  const { one, sentIn, notificationsIn } = await notifyingPair([TELEGRAM]);
  const refused = { ...BURST, hold: 'refused', count: 1 } as const;
  reads(one, { held: [refused, { ...BURST, isLasting: false }] });
  expect(await sentIn(MINUTE)).toEqual([expect.stringContaining('still open: 1.')]);
  reads(one, { held: [refused, BURST] });
  const [message, ...more] = await notificationsIn(MINUTE);
  expect([message?.title, message?.link, more]).toEqual([
    expect.stringContaining(': 120.'),
    expect.stringMatching(/\/routers$/),
    [],
  ]);
  reads(one, { held: [refused, { ...BURST, count: 80 }] });
  expect(await sentIn(MINUTE)).toEqual([]);
});

test.each(['one', 'two'] as const)(
  'a restart of main %s that cannot read for minutes repeats and ends nothing',
  async (name) => {
    const { main, sentIn } = await afterWarning(name);
    await main.stop();
    expect(await sentIn(MINUTE)).toEqual([]);
    main.start();
    expect(await sentIn(3 * MINUTE)).toEqual([]);
    reads(main, { held: [BURST] });
    expect(await sentIn(MINUTE)).toEqual([]);
    reads(main, {});
    expect(await sentIn(MINUTE)).toEqual([`1 Resolved: ${WAIT}`]);
  },
);

test.each(['one', 'two'] as const)(
  'after the loss of main %s, the new main repeats nothing and gives the all-clear',
  async (name) => {
    const { main, other, sentIn } = await afterWarning(name);
    await main.stop();
    expect(await sentIn(3 * MINUTE)).toEqual([]);
    reads(other, { held: [BURST] });
    expect(await sentIn(MINUTE)).toEqual([]);
    reads(other, {});
    expect(await sentIn(MINUTE)).toEqual([expect.stringContaining(`Resolved: ${WAIT}`)]);
    main.start();
    expect(await sentIn(3 * MINUTE)).toEqual([]);
  },
);

test('after a switchover, the alert stays until the new main reports on routers, which an older panel never does', async () => {
  const { main, other, sentIn } = await afterWarning('one');
  reads(main, {}, false);
  expect(await sentIn(3 * MINUTE)).toEqual([]);
  reads(other, {});
  expect(await sentIn(MINUTE)).toEqual([`1 Resolved: ${WAIT}`]);
});

test('a standalone server warns and gives the all-clear', async () => {
  const { one, two, sentIn } = await notifyingPair([TELEGRAM]);
  await two.stop();
  const file = { ...one.context.nodeFile.get(), membership: null };
  Object.assign(one.context, { nodeFile: { get: () => file } });
  reads(one, { held: [BURST] });
  expect(await sentIn(MINUTE)).toEqual([STILL_OPEN]);
  reads(one, {});
  expect(await sentIn(MINUTE)).toEqual([`1 Resolved: ${WAIT}`]);
});

test('each silent router has its alert, and many share one', async () => {
  const { one, sentIn } = await notifyingPair([TELEGRAM]);
  const after = async (silent: RouterProblems['silent']): Promise<string[]> => {
    reads(one, { silent });
    return (await sentIn(MINUTE)).toSorted();
  };
  expect(await after(towers(200, false))).toEqual([]);
  expect(await after(towers(1))).toEqual([stayOnline('"tower 0"')]);
  expect(await after(towers(200))).toEqual([stayOnline('several routers')]);
  expect(await after(towers(2))).toEqual([stayOnline('"tower 1"'), `1 Resolved: ${MANY}`]);
  expect(await after([])).toEqual([`1 Resolved: ${silence(0)}`, `1 Resolved: ${silence(1)}`]);
});
