import type { ClusterEvent } from '@proxpanel/contracts/cluster/events';
import { Fault } from '@proxpanel/contracts/fault';
import { expect, test } from 'vitest';
import type { ClusterContext } from '../loops/cluster-context.ts';
import { recordingLog } from '../testing/node-file.ts';
import { mainsPositions, seenByMain } from '../testing/seen-cluster.ts';
import { twoServersInMemory } from '../testing/two-servers.ts';
import { readLastRehearsal, rehearseSwitchover } from './rehearse-switchover.ts';

/** A main with one good secondary. */
function aMain(appendEvents: (events: ClusterEvent[]) => Promise<void>) {
  const { context: seen, membership } = seenByMain();
  let file = { membership, journal: [] as ClusterEvent[] };
  const keep = (change: (before: typeof file) => typeof file) => {
    file = change(file);
    return Promise.resolve(file);
  };
  const view = seen.database.view();
  const checks = { refusals: [], warnings: [] };
  const context = Object.assign(seen, {
    log: recordingLog(),
    // The probes have no time, so what the memory knows of the secondary stays.
    clock: Object.assign(seen.clock, { timeout: () => AbortSignal.abort() }),
    nodeFile: { get: () => file, update: keep, updateOrRemember: keep },
    database: { view: () => view, look: () => Promise.resolve(view) },
    postgresControl: { kind: null },
    replication: {
      positions: () => Promise.resolve(mainsPositions()),
      checkForShutdown: () => Promise.resolve(checks),
    },
    peers: {
      call: (name: string) =>
        name === 'prepare' ? Promise.resolve({ body: { ready: true, reasons: [] } }) : Promise.reject(new Error(name)),
    },
    portProbes: { postgresHandshake: () => Promise.resolve() },
    rows: { appendEvents },
  }) as unknown as ClusterContext;
  return { context, journal: () => file.journal };
}

test('a rehearsal is an event in the database', async () => {
  const events: ClusterEvent[] = [];
  const { context } = aMain((added) => Promise.resolve(void events.push(...added)));
  expect(await rehearseSwitchover(context, 'rania')).toMatchObject({ ok: true });
  expect(events).toMatchObject([{ type: 'rehearsed', actor: 'rania', details: { ok: true, gap_ms: null } }]);
});

test("warns if main cannot reach the candidate's PostgreSQL, and still passes", async () => {
  const { context } = aMain(() => Promise.resolve());
  const postgresHandshake = () => Promise.reject(new Fault('MAIN_UNRESOLVABLE', 'No such name.'));
  Object.assign(context.portProbes, { postgresHandshake });
  const { ok, checks } = await rehearseSwitchover(context, 'rania');
  expect([ok, checks.at(-1)]).toMatchObject([true, { name: 'way_back', ok: true, warning: true }]);
  expect(checks.at(-1)?.detail).toMatch(/could not follow .* No such name\. The name look-up fails/);
});

test('a rehearsal that the database does not take never waits in node.json, which an older panel must read', async () => {
  const { context, journal } = aMain(() => Promise.reject(new Fault('BUSY', 'Try again.')));
  expect(await rehearseSwitchover(context, 'rania')).toMatchObject({ ok: true });
  expect(journal()).toEqual([]);
});

const hindrances = { archiver: null, senders: [] };
const nothingFound = { refusals: [], warnings: [], hindrances };

test.each([
  [null, /"Node 2"\.$/],
  [2_500, /Writes would pause for about 2\.50? s\.$/],
])('a rehearsal predicts the last measured pause, or none (%s)', async (ms, message) => {
  await using two = await twoServersInMemory();
  expect(await rehearseSwitchover(two.main.context, 'rania', ms)).toMatchObject({ ok: true, estimated_gap_ms: ms });
  expect(two.copied.events[0]?.message).toMatch(message);
});

const namesOf = ({ checks }: Awaited<ReturnType<typeof rehearseSwitchover>>) =>
  checks.map(({ name, ok, warning }) => `${name}: ${ok ? 'fine' : 'refused'}${warning ? ', with a warning' : ''}`);

test('a rehearsal says of each check whether it is fine, and its event how long it took', async () => {
  await using two = await twoServersInMemory();
  const { context, outside } = two.main;
  const fromMs = outside.bootMs;
  const reply = await rehearseSwitchover(context, 'rania');
  expect(namesOf(reply)).toEqual(['way: fine', 'state: fine', 'settings: fine', 'candidate: fine', 'way_back: fine']);
  // The event itself takes 10 ms.
  const details = { ok: true, gap_ms: null, total_ms: outside.bootMs - fromMs - 10 };
  expect(two.copied.events).toMatchObject([{ type: 'rehearsed', severity: 'info', details }]);
  expect(two.copied.events[0]?.message).toContain('a switchover to "Node 2"');
});

test('a rehearsal tells every warning and every refusal, and does not warn of what every switchover does', async () => {
  const found = (code: string) => ({ code, sentence: `It is ${code}.` });
  const checkForShutdown = () => ({
    ...nothingFound,
    refusals: [found('bad')],
    warnings: [found('odd'), found('STATISTICS_RESET')],
  });
  await using two = await twoServersInMemory({ main: { checkForShutdown } });
  const { main, second } = two;
  Object.assign(second.context.own, { version: '1.4.0' });
  const prepare = () => ({ ready: false, reasons: ['Its disk is full.', 'Its replay is paused.'] });
  Object.assign(main.members.get(2)?.answers ?? {}, { prepare });
  const reply = await rehearseSwitchover(main.context, 'rania');
  expect(reply.ok).toBe(false);
  const refused = [
    'settings: refused',
    'settings: fine, with a warning',
    'settings: fine',
    'candidate: refused',
    'candidate: refused',
  ];
  expect(namesOf(reply)).toEqual(['way: fine', 'state: fine', 'lag: fine, with a warning', ...refused]);
  expect(two.copied.events).toMatchObject([{ severity: 'warning', details: { ok: false, gap_ms: null } }]);
});

test('a rehearsal that ends before the candidate was asked is no rehearsal', async () => {
  await using two = await twoServersInMemory();
  const { main } = two;
  main.outside.positions = { ...main.outside.positions, senders: [] };
  const reply = await rehearseSwitchover(main.context, 'rania');
  expect(reply).toMatchObject({ ok: false, estimated_gap_ms: null });
  expect(namesOf(reply)).toEqual(['way: fine', 'state: refused']);
  expect(two.copied.events).toEqual([]);
});

test('the last rehearsal is read from the events, and an odd event is none', async () => {
  const details = { ok: true, gap_ms: 130, total_ms: 90 };
  const event = { at: '2026-01-01T00:00:00.000Z', actor: 'rania', details };
  const asked: object[] = [];
  const read = (events: object[]) => {
    const listEvents = (query: object) => (asked.push(query), Promise.resolve({ events }));
    return readLastRehearsal({ rows: { listEvents } } as unknown as ClusterContext);
  };
  expect(await read([event])).toEqual({ at: event.at, by: 'rania', ...details });
  expect(asked).toEqual([{ type: 'rehearsed', limit: 1 }]);
  expect([await read([]), await read([{ ...event, details: {} }])]).toEqual([null, null]);
});

test('a fault of the program is not hidden by a rehearsal', async () => {
  const { context } = aMain(() => Promise.reject(new TypeError('It is undefined.')));
  await expect(rehearseSwitchover(context, 'rania')).rejects.toBeInstanceOf(TypeError);
});

test.each([
  ['pg_ctl', 'is stopped in order'],
  [null, 'without being stopped'],
] as const)('a rehearsal tells the admin whether PostgreSQL would be stopped (%s)', async (control, words) => {
  await using two = await twoServersInMemory({ control });
  expect((await rehearseSwitchover(two.main.context, 'rania')).checks[0]?.detail).toContain(words);
});
