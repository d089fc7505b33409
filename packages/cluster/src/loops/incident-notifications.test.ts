/** What people get in an incident. The conditions come from the real table. */
import { randomUUID } from 'node:crypto';
import { expect, test } from 'vitest';
import type { ClusterEvent } from '@proxpanel/contracts/cluster/events';
import type { Condition } from '@proxpanel/contracts/health/conditions';
import { evaluateConditions } from '@proxpanel/failover/health/conditions';
import type { CopyFacts, VerdictFacts } from '@proxpanel/failover/health/facts';
import {
  AT,
  checklistFacts,
  copyFacts,
  lossFacts,
  mainFacts,
  secondaryFacts,
} from '@proxpanel/failover/testing/test-verdict-facts';
import { DOWN, MINUTE, notifyingPair, TELEGRAM, UP, WEBHOOK } from '../testing/notifying-pair.ts';

const NAMES = ['', 'Beirut', 'Tripoli'];
const { takeOver, standing } = mainFacts();
const PAUSED = {
  takeOver: { ...takeOver, isFlapping: true, resumesAt: AT, blockers: [{ code: 'flapping', sentence: 'No.' }] },
};
const AWAY = { answers: false, streams: false, silentMs: 20_000 };

async function aCluster() {
  const pair = await notifyingPair([TELEGRAM, WEBHOOK]);
  const servers = [pair.one, pair.two];
  const events: Awaited<ReturnType<typeof pair.notificationsIn>> = [];
  /** Server `self` sees these facts, while it takes `main` for main. */
  const see = (self: number, main: number, facts: Partial<VerdictFacts> = {}, copy: Partial<CopyFacts> = {}) => {
    const copies = [copyFacts({ nodeId: 3 - main, name: NAMES[3 - main] ?? '', ...copy })];
    const names = { self: NAMES[self] ?? '', main: NAMES[main] ?? '', nodeIds: { self, main }, copies };
    const all = (self === main ? mainFacts : secondaryFacts)({ ...names, ...facts });
    servers[self - 1]?.see(...evaluateConditions(all, () => null));
  };
  const bothSee = (main: number, facts: Partial<VerdictFacts> = {}, copy: Partial<CopyFacts> = {}) => {
    for (const self of [1, 2]) see(self, main, facts, copy);
  };
  const diverge = (main: number, subscribers: number) => {
    const missing = { node_id: 3 - main, fork_lsn: '0/1', subscribers, payments: 0, changes: 0, others: 0 };
    see(main, main, PAUSED, { standing: 'diverged', streams: false, missing });
    see(3 - main, main, {
      ...PAUSED,
      standing: { ...standing, divergence: { at: AT, bytes: 1, waits: null, missing } },
    });
  };
  const promote = (main: number, type: ClusterEvent['type'], more = {}) => {
    const server = servers[main - 1] ?? pair.one;
    const term = Math.max(...servers.map(({ membership }) => membership.term)) + 1;
    const details = { term, promotion_id: randomUUID(), ...more };
    const at = new Date(pair.clock.nowMs()).toISOString();
    server.events.push({
      id: randomUUID(),
      type,
      at,
      message: `${NAMES[main] ?? ''} is main.`,
      details,
    } as unknown as ClusterEvent);
    Object.assign(server.membership, { term, promotions: [details] });
  };
  const setLink = (works: boolean) => {
    const term = Math.max(...servers.map(({ membership }) => membership.term));
    for (const { outside, membership } of servers) {
      outside.answers = works;
      if (works) Object.assign(membership, { term });
    }
  };
  const told = async (ms: number) => {
    const notifications = await pair.notificationsIn(ms);
    events.push(...notifications.filter(({ channelId }) => channelId === WEBHOOK.id));
    return notifications.filter(({ channelId }) => channelId === TELEGRAM.id);
  };
  const titles = async (ms: number) => (await told(ms)).map(({ title }) => title);
  bothSee(1);
  return { ...pair, see, bothSee, diverge, promote, setLink, told, titles, events };
}

const LOST = { loss: lossFacts({ takesOverAt: AT }) };
const TOOK_OVER = { ...PAUSED, checklist: checklistFacts({ awaitedNodeId: 1 }) };
const FAILOVER = expect.stringMatching(/^Failover: Tripoli is main. Make sure that the old main is off/);
const MAIN_SILENT = expect.stringMatching(/^Perhaps nobody can save: Beirut is silent/);

test('a hand-over names its cause, and nobody is told to switch the old main off', async () => {
  const { see, promote, told } = await aCluster();
  promote(2, 'failover_completed', { was_handed_over: true, reason: "Beirut's disk is full." });
  see(2, 2, TOOK_OVER, AWAY);
  const [failover] = await told(MINUTE);
  expect(failover).toMatchObject({
    title: expect.stringMatching(/^Failover: Tripoli is main. Check DNS/),
    text: expect.stringContaining("has handed over: Beirut's disk is full."),
  });
});

test('a failover and a harmless return are four notifications, and the last two tell of the pause and its end', async () => {
  const { one, two, clock, see, bothSee, promote, setLink, told, titles, events } = await aCluster();
  await one.stop();
  see(2, 1, LOST);
  expect(await titles(2 * MINUTE)).toEqual([MAIN_SILENT]);
  Object.assign(two.context, { lock: { running: () => 'a failover' } });
  promote(2, 'failover_completed');
  see(2, 2, TOOK_OVER, AWAY);
  await titles(3_000);
  Object.assign(two.membership, { last_failover: { at: new Date(clock.nowMs()).toISOString(), acknowledged: false } });
  Object.assign(two.context, { lock: { running: () => null } });
  expect(await told(5 * MINUTE)).toMatchObject([{ title: FAILOVER, text: expect.stringContaining('paused until') }]);
  see(2, 2, PAUSED, { ...AWAY, silentMs: 10 * MINUTE });
  expect(await titles(5 * MINUTE)).toEqual([]);
  one.start();
  setLink(true);
  bothSee(2, PAUSED, { isRejoining: true, streams: false });
  expect(await titles(5 * MINUTE)).toEqual([]);
  bothSee(2, PAUSED);
  expect(await told(30 * MINUTE)).toMatchObject([
    { title: 'The spare is back: Beirut follows Tripoli.', text: expect.stringContaining(`paused until ${AT}`) },
  ]);
  bothSee(2);
  expect(await titles(30 * MINUTE)).toEqual(['Protected again: Beirut follows Tripoli.']);

  const keysOf = (type: string) => events.filter((event) => event.type === type).map(({ data }) => data['key']);
  expect(keysOf('condition.began')).toEqual(['main_lost', 'secondary_lost:1:']);
  expect(keysOf('condition.ended')).toEqual(keysOf('condition.began'));
  expect(events.filter(({ title }) => title.startsWith('Resolved'))).toEqual([]);
  expect([...new Set(events.map(({ data }) => data['incident_id']))]).toEqual([expect.any(String)]);
});

test.each([
  ['stays', 2],
  ['goes back', 1],
])('a split brain after which the new main %s is six notifications of one incident', async (_, main) => {
  const { see, bothSee, diverge, promote, setLink, titles, events } = await aCluster();
  setLink(false);
  see(1, 1, {}, AWAY);
  see(2, 1, LOST);
  expect(await titles(2 * MINUTE)).toEqual([
    MAIN_SILENT,
    expect.stringMatching(/^Beirut has no spare: Tripoli is silent/),
  ]);
  promote(2, 'failover_completed');
  see(2, 2, TOOK_OVER, AWAY);
  expect(await titles(2 * MINUTE)).toEqual([FAILOVER]);
  setLink(true);
  // The old main learns the new term a moment before its conditions change.
  expect(await titles(7_000)).toEqual([]);
  diverge(2, 3);
  expect(await titles(10 * MINUTE)).toEqual(['3 new subscribers exist only on Beirut. Press “Repair”.']);
  if (main === 1) {
    promote(1, 'switchover_completed');
    setLink(true);
    diverge(1, 1);
    expect(await titles(30_000)).toEqual([]);
  }
  diverge(main, 0);
  expect(await titles(20_000)).toEqual([]);
  bothSee(main, PAUSED);
  expect(await titles(MINUTE)).toEqual([expect.stringMatching(/^The spare is back/)]);
  bothSee(main);
  expect(await titles(30 * MINUTE)).toEqual([expect.stringMatching(/^Protected again/)]);
  expect(new Set(events.map(({ data }) => data['incident_id'])).size).toBe(1);
});

test('a failover is told although its operation does not end', async () => {
  const { two, promote, titles } = await aCluster();
  Object.assign(two.context, { lock: { running: () => 'a failover' } });
  promote(2, 'failover_completed');
  expect(await titles(MINUTE)).toEqual([FAILOVER]);
});

test('a repair that is left half done is told', async () => {
  const { diverge, titles } = await aCluster();
  diverge(1, 3);
  await titles(MINUTE);
  diverge(1, 0);
  expect(await titles(10 * MINUTE)).toEqual(['Tripoli must rejoin Beirut. Nothing was lost. Press “Repair”.']);
});

test('"Protected again" waits until every server that answers says so', async () => {
  const { see, titles } = await aCluster();
  see(1, 1, {}, AWAY);
  await titles(MINUTE);
  see(1, 1);
  see(2, 1, { isStarting: true });
  expect(await titles(5 * MINUTE)).toEqual([]);
  see(2, 1);
  expect(await titles(MINUTE)).toEqual(['Protected again: Tripoli follows Beirut.']);
});

test('each outage is told, also while the good news of a flapping one waits', async () => {
  const { see, titles } = await aCluster();
  const ends: number[] = [];
  for (let round = 0; round < 5; round += 1) {
    see(2, 1, LOST);
    expect(await titles(MINUTE)).toEqual([MAIN_SILENT]);
    see(2, 1);
    ends.push((await titles(MINUTE)).length);
  }
  expect(ends).toEqual([1, 1, 0, 0, 0]);
  expect(await titles(15 * MINUTE)).toEqual(['Protected again: Tripoli follows Beirut.']);
});

test('a warning that gets worse is told again, and not as resolved', async () => {
  const { bothSee, see, told, titles } = await aCluster();
  bothSee(1, {}, { lagSeconds: 9 });
  expect(await titles(2 * MINUTE)).toEqual(['A failover now could lose data. Check Tripoli.']);
  bothSee(1, {}, { streams: false });
  expect(await told(2 * MINUTE)).toMatchObject([{ text: expect.stringMatching(/^Tripoli receives nothing/) }]);
  see(1, 1, { mainsDatabase: 'down' });
  expect(await titles(15_000)).toEqual([expect.stringMatching(/^Nobody can save on Beirut. Start PostgreSQL/)]);
});

test('a fault of a component that turns into another has one "Resolved"', async () => {
  const { two, told, titles, events } = await aCluster();
  const radius = (code: Condition['code']) =>
    ({
      code,
      sentence: code,
      consequence: '',
      params: {},
      severity: 'warning',
      node_id: 2,
      subject: null,
      suppressed_by: null,
    }) as Condition;
  for (const code of ['radius_off', 'radius_outdated'] as const) {
    two.see(radius(code));
    expect((await told(2 * MINUTE)).map(({ title, text }) => title + text)).toEqual([expect.stringContaining(code)]);
  }
  two.see();
  expect(await titles(MINUTE)).toEqual(['Resolved: radius_outdated']);
  expect(events.map(({ type, data }) => `${type} ${String(data['code'])}`)).toEqual([
    ...['condition.began radius_off', 'condition.began radius_outdated'],
    ...['condition.ended radius_off', 'condition.ended radius_outdated'],
  ]);
  expect(new Set(events.map(({ data }) => data['incident_id'])).size).toBe(1);
});

test('the removal of a lost secondary is the last notification of its incident', async () => {
  const { one, two, see, told, titles } = await aCluster();
  await two.stop();
  see(1, 1, {}, AWAY);
  await titles(MINUTE);
  Object.assign(one.membership, { peers: one.membership.peers.slice(0, 1) });
  see(1, 1, { copies: [] });
  expect(await told(30 * MINUTE)).toMatchObject([
    { title: expect.stringContaining('nobody can take over'), text: expect.stringMatching(/^Node 2 is no longer in/) },
  ]);
  expect(one.context.memory.outbox.ledger.incident?.ended_ms).toEqual(expect.any(Number));
});

test.each([
  ['main', 1, { durability: 'stalled' }],
  ['the spare', 2, { databaseState: 'down' }],
] as const)('no all-clear follows when %s dies with the fault that only it saw', async (_, self, facts) => {
  const { one, two, see, titles } = await aCluster();
  see(self, 1, facts);
  expect(await titles(MINUTE)).toHaveLength(1);
  await (self === 1 ? one : two).stop();
  expect(await titles(MINUTE)).toEqual([]);
});

test.each([true, false])('"Main takes writes" needs main to say so: %s', async (isBack) => {
  const { one, see, told, events } = await aCluster();
  await one.stop();
  see(2, 1, LOST);
  await told(MINUTE);
  if (isBack) one.start();
  see(2, 1, {}, { lagSeconds: 9 });
  expect((await told(2 * MINUTE)).map(({ title }) => title.startsWith('Main takes writes'))).toEqual([isBack]);
  expect(events.filter(({ type }) => type === 'condition.ended')).toMatchObject([{ data: { key: 'main_lost' } }]);
});

test.each([
  ['a cut link', 2, LOST, 'Main takes writes'],
  ['commits that waited', 1, { durability: 'stalled' }, 'The outage is over'],
] as const)('only a certain outage is called over: %s', async (_, self, facts, words) => {
  const { see, bothSee, titles } = await aCluster();
  see(self, 1, facts);
  await titles(MINUTE);
  bothSee(1, {}, { lagSeconds: 9 });
  expect(await titles(2 * MINUTE)).toEqual([expect.stringMatching(`^${words}`)]);
});

test.each([
  [[2], true],
  [[2, 1], false],
])('after failovers to %j, a proof about the last one gives "Nothing was lost": %s', async (mains, isSaid) => {
  const { one, clock, bothSee, promote, setLink, told } = await aCluster();
  for (const main of mains) {
    const takeover = { proved_lost_bytes: 0, writing_at: new Date(clock.nowMs()).toISOString() };
    Object.assign(one.context.memory, { newestChecklist: { takeover } });
    promote(main, 'failover_completed');
    setLink(true);
    bothSee(main, TOOK_OVER, AWAY);
    await told(MINUTE);
  }
  bothSee(mains.at(-1) ?? 1);
  expect((await told(MINUTE)).map(({ text }) => text.includes('Nothing was lost'))).toEqual([isSaid]);
});

/** The spare has had no network for 3 min, and its verdict follows 6 s after that ends. */
async function afterUnpluggedSpare() {
  const cluster = await aCluster();
  const { two, see, bothSee, setLink, titles } = cluster;
  setLink(false);
  two.outside.result = DOWN;
  see(1, 1, {}, AWAY);
  see(2, 1, LOST);
  await titles(MINUTE);
  see(2, 1, { loss: lossFacts({ blockers: [{ code: 'isolated', sentence: 'No network.' }] }) });
  await titles(2 * MINUTE);
  setLink(true);
  two.outside.result = UP;
  expect(await titles(6_000)).toEqual([]);
  bothSee(1);
  return cluster;
}

test('what ended before its delivery is one message for people, and each event once for programs', async () => {
  const { told, events } = await afterUnpluggedSpare();
  expect(await told(10 * MINUTE)).toMatchObject([
    {
      title: 'Protected again: Tripoli follows Beirut.',
      text: expect.stringMatching(/message was: “Critical: Is Beirut.*message was: “Critical: Perhaps nobody/),
    },
  ]);
  expect(events.filter(({ data }) => data['key'] === 'main_lost').map(({ type }) => type)).toEqual([
    ...['condition.began', 'condition.began', 'condition.ended'],
  ]);
});

test('a loss of main soon after a split is told at once, without the outdated all-clear', async () => {
  const { one, see, titles } = await afterUnpluggedSpare();
  expect(await titles(20_000)).toEqual([]);
  await one.stop();
  see(2, 1, LOST);
  expect(await titles(3_000)).toEqual([expect.stringMatching(/^Earlier:/), MAIN_SILENT]);
});

test('a late alert is still sent while its end is unknown', async () => {
  const { one, see, titles } = await aCluster();
  one.outside.result = DOWN;
  see(1, 1, { mainsDatabase: 'down' });
  await titles(20_000);
  await one.stop();
  expect(await titles(MINUTE)).toEqual([expect.stringMatching(/^Nobody can save on Beirut. Start PostgreSQL/)]);
});

test.each([
  ['the server with the button', 2, LOST],
  ['a server whose database runs', 1, { mainsDatabase: 'down' }],
] as const)('people get a link to %s, and programs one to the sender', async (_, self, facts) => {
  const { one, see, told, events } = await aCluster();
  see(self, 1, facts);
  const link = `${one.membership.peers[1]?.api_url ?? ''}/settings/cluster`;
  expect(await told(MINUTE)).toMatchObject([{ nodeId: 1, link }]);
  expect(events).toMatchObject([
    { title: expect.stringMatching(/^Critical: /), link: 'http://127.0.0.1/settings/cluster' },
  ]);
});

test("only an alert's mail subject begins with its severity, and the title stays without it", async () => {
  const { see, bothSee, told } = await aCluster();
  see(2, 1, LOST);
  const [alert] = await told(MINUTE);
  expect(alert).toMatchObject({ title: MAIN_SILENT, subject: `Critical: ${alert?.title ?? ''}` });
  bothSee(1);
  expect((await told(30 * MINUTE)).map(({ title, subject }) => subject ?? title)).toEqual([
    'Protected again: Tripoli follows Beirut.',
  ]);
  bothSee(1, {}, { ...AWAY, silentMs: 10 * MINUTE });
  const [warning] = await told(10 * MINUTE);
  expect(warning?.subject).toBe(`Warning: ${warning?.title ?? ''}`);
  expect(warning?.title).not.toContain('Warning');
});

test('a late alert neither links to a dead server nor names its button', async () => {
  const { one, two, see, told } = await aCluster();
  one.outside.result = DOWN;
  see(2, 1, { loss: lossFacts({ blockers: [{ code: 'switched_off', sentence: 'Off.' }] }) });
  await told(10_000);
  await two.stop();
  one.outside.result = UP;
  expect(await told(MINUTE)).toMatchObject([
    { title: expect.stringMatching(/silent. Check the present state.$/), link: 'http://127.0.0.1/settings/cluster' },
  ]);
});
