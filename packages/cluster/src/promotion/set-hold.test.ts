/** Tests that a hold reaches all servers, and that an admin's word about a failover is kept (docs/safety.md#becoming-main). */
import type { Hold } from '@proxpanel/contracts/cluster/role-change';
import { expect, test } from 'vitest';
import { changeMembership } from '../state/change-membership.ts';
import { reasonsInLog } from '../testing/node-file.ts';
import { aServerInMemory } from '../testing/server-in-memory.ts';
import { acceptHold, acknowledgeFailover, endHold, setHold } from './set-hold.ts';

const HOUR_MS = 3_600_000;

/** Creates main, node 1. Only node 2 answers. `told` gets what node 2 hears. */
async function aMain(changes: Parameters<typeof aServerInMemory>[0] = {}) {
  const main = await aServerInMemory(changes);
  const { context, outside, members } = main;
  const told: unknown[] = [];
  const noteHold = (body: unknown) => void told.push(body, context.nodeFile.get().membership?.hold);
  Object.assign(members.get(2)?.answers ?? {}, { noteHold });
  const inMs = (ms: number) => new Date(outside.wallMs + ms).toISOString();
  return {
    ...main,
    context,
    told,
    inMs,
    hold: () => context.nodeFile.get().membership?.hold,
    events: () => context.nodeFile.get().journal,
  };
}

test('a hold is on this server’s disk before the others hear of it, and one that is away stops nothing', async () => {
  await using main = await aMain();
  const { context, told, calls, inMs } = main;
  const until = inMs(HOUR_MS);
  const hold = await setHold(context, { until, reason: 'New disks.' }, 'rania');
  expect(hold).toMatchObject({ until, actor: 'rania', reason: 'New disks.' });
  expect(told).toEqual([{ hold }, hold]);
  expect(calls.filter((call) => call.startsWith('noteHold'))).toEqual(['noteHold 2', 'noteHold 3']);
  expect(reasonsInLog(context)).toEqual(['Nothing answers to noteHold.']);
  expect(main.events()).toMatchObject([
    { type: 'hold_set', actor: 'rania', severity: 'warning', node_id: 1, details: { until, reason: 'New disks.' } },
  ]);
});

test('a hold ends in the future, and after a week at the latest', async () => {
  await using main = await aMain();
  const { context, inMs } = main;
  const set = (ms: number) => setHold(context, { until: inMs(ms), reason: 'Work.' }, 'rania');
  const refused = { code: 'INVALID_REQUEST', details: { field: 'until' } };
  await expect(set(0)).rejects.toMatchObject(refused);
  await expect(set(7 * 24 * HOUR_MS + 1)).rejects.toMatchObject(refused);
  expect([main.hold(), main.events()]).toEqual([null, []]);
  await expect(set(7 * 24 * HOUR_MS)).resolves.toMatchObject({ reason: 'Work.' });
});

test('the end of a hold reaches the others as a newer hold that is over, and is told once', async () => {
  await using main = await aMain();
  const { context, told, inMs, clock } = main;
  expect(await endHold(context, 'omar')).toBeNull();
  const set = await setHold(context, { until: inMs(HOUR_MS), reason: 'Work.' }, 'rania');
  clock.pass(60_000);
  told.length = 0;
  const now = inMs(0);
  const ended = await endHold(context, 'omar');
  expect(ended).toMatchObject({ until: now, actor: 'omar', reason: 'Work.' });
  expect(Date.parse(ended?.set_at ?? '')).toBeGreaterThan(Date.parse(set.set_at));
  expect(told).toEqual([{ hold: ended }, ended]);
  expect(main.events().at(-1)).toMatchObject({ type: 'hold_ended', actor: 'omar', node_id: 1 });
  expect(await endHold(context, 'omar')).toEqual(ended);
  expect([told.length, main.events().length]).toEqual([2, 2]);
});

test('a hold that was set on another server counts here, unless a newer one is known', async () => {
  await using main = await aMain();
  const { context } = main;
  const setIn = (year: number): Hold => ({
    set_at: `${String(year)}-01-01T00:00:00.000Z`,
    until: '2030-01-01T00:00:00.000Z',
    actor: 'omar',
    reason: `Set in ${String(year)}.`,
  });
  await acceptHold(context, setIn(2026));
  await acceptHold(context, setIn(2025));
  expect(main.hold()).toEqual(setIn(2026));
  await context.nodeFile.update((file) => ({ ...file, membership: null }));
  await expect(acceptHold(context, setIn(2027))).rejects.toMatchObject({ code: 'NOT_CONFIGURED' });
});

test('safety.md#becoming-main: an admin who has seen the last automatic failover allows the next one, and says so once', async () => {
  await using none = await aMain();
  await expect(acknowledgeFailover(none.context, 'rania')).rejects.toMatchObject({ code: 'BLOCKED' });
  const last = { at: '2025-12-31T23:50:00.000Z', term: 1, acknowledged: false };
  await using main = await aMain({ last_failover: last });
  const { context } = main;
  await acknowledgeFailover(context, 'rania');
  await acknowledgeFailover(context, 'omar');
  expect(context.nodeFile.get().membership?.last_failover).toEqual({ ...last, acknowledged: true });
  expect(main.events()).toMatchObject([
    { type: 'failover_acknowledged', actor: 'rania', node_id: 1, details: { at: last.at, term: 1 } },
  ]);
});

test('a hold that ends by itself at this moment is not ended by an admin too', async () => {
  await using main = await aMain();
  const { until } = await setHold(main.context, { until: main.inMs(HOUR_MS), reason: 'Work.' }, 'rania');
  main.outside.wallMs = Date.parse(until);
  expect(await endHold(main.context, 'omar')).toMatchObject({ actor: 'rania' });
});

test('a cluster that is disbanded while the admin’s word waits for the disk keeps nothing of it', async () => {
  const last = { at: '2025-12-31T23:50:00.000Z', term: 1, acknowledged: false };
  await using main = await aMain({ last_failover: last });
  const { context, inMs } = main;
  await Promise.allSettled([
    changeMembership(context, (now) => ({ ...now, is_active: false })),
    setHold(context, { until: inMs(HOUR_MS), reason: 'Work.' }, 'rania'),
    acknowledgeFailover(context, 'rania'),
  ]);
  expect(context.nodeFile.get().membership).toMatchObject({ hold: null, last_failover: last });
});

test.each([
  ['New disks.', /until \S+: New disks\.$/],
  ['', /until \S+\.$/],
])('the event of a hold with the reason "%s" is a whole sentence', async (reason, ending) => {
  await using main = await aMain();
  await setHold(main.context, { until: main.inMs(HOUR_MS), reason }, 'rania');
  expect(main.events()[0]?.message).toMatch(ending);
});
