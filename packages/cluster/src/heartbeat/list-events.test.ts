import { randomUUID } from 'node:crypto';
import { expect, test } from 'vitest';
import type { ClusterEvent, ListEventsQuery } from '@proxpanel/contracts/cluster/events';
import { Fault } from '@proxpanel/contracts/fault';
import { cursorOf, newestFirst, placeOfCursor } from '../ports/shared/event-cursor.ts';
import type { ClusterRowsPort, DatabaseWatchPort } from '../ports/ports.ts';
import { temporaryNodeFile } from '../testing/node-file.ts';
import { listEvents, listJournal, readAllEvents } from './list-events.ts';

const eventAt = (minute: number, changes: Partial<ClusterEvent> = {}): ClusterEvent => ({
  id: randomUUID(),
  at: new Date(Date.UTC(2026, 0, 1, 0, minute)).toISOString(),
  type: 'node_online',
  node_id: 2,
  actor: 'system',
  severity: 'info',
  message: `Minute ${String(minute)}.`,
  rule: null,
  details: {},
  ...changes,
});

/** A server whose database has some events and whose journal has others. */
async function serverWith(
  journal: readonly ClusterEvent[],
  stored: readonly ClusterEvent[],
  answer: () => 'writable' | 'recovery' | 'down' = () => 'recovery',
) {
  const { file: nodeFile } = await temporaryNodeFile();
  await nodeFile.update((file) => ({ ...file, journal: [...journal] }));
  const page = ({ before, limit }: ListEventsQuery) => {
    const end = before === undefined ? null : placeOfCursor(before);
    const older = stored.filter((event) => end === null || newestFirst(end, event) < 0).sort(newestFirst);
    const events = older.slice(0, limit);
    const last = events.at(-1);
    return { events, next_before: older.length > limit && last !== undefined ? cursorOf(last) : null };
  };
  return {
    nodeFile,
    rows: { listEvents: (query: ListEventsQuery) => Promise.resolve(page(query)) } as ClusterRowsPort,
    database: { view: () => ({ state: answer() }) } as DatabaseWatchPort,
  };
}

const minutesOf = (events: readonly ClusterEvent[]): string[] => events.map(({ message }) => message);

test('the journal’s events stand between those of the database, each once, on whichever page they belong', async () => {
  const both = eventAt(5);
  const context = await serverWith(
    [eventAt(2), both, eventAt(9)],
    [1, 3, 4, 6, 7, 8].map((at) => eventAt(at)).concat(both),
  );
  const seen: string[] = [];
  let before: string | undefined;
  do {
    const page = await listEvents(context, { limit: 2, ...(before === undefined ? {} : { before }) });
    expect(page.events.length).toBeLessThanOrEqual(2);
    expect(page.complete).toBe(true);
    seen.push(...minutesOf(page.events));
    before = page.next_before ?? undefined;
  } while (before !== undefined);
  expect(seen).toEqual([9, 8, 7, 6, 5, 4, 3, 2, 1].map((minute) => `Minute ${String(minute)}.`));
});

test('without its database a server still tells what it noted itself, with the same filters, and says that more is missing', async () => {
  const journal = [eventAt(1), eventAt(2, { severity: 'critical' }), eventAt(3, { severity: 'critical', node_id: 1 })];
  const context = await serverWith(journal, [eventAt(4)], () => 'down');
  const page = await listEvents(context, { limit: 50, severity: 'critical', node: 2, q: 'MINUTE' });
  expect([minutesOf(page.events), page.complete]).toEqual([['Minute 2.'], false]);
});

test('a file of events is refused when the database goes away while it is read', async () => {
  let state: 'recovery' | 'down' = 'recovery';
  const stored = Array.from({ length: 501 }, (_none, minute) => eventAt(minute));
  const context = await serverWith([], stored, () => state);
  const batches = readAllEvents(context, {});
  expect((await batches.next()).value).toHaveLength(500);
  state = 'down';
  await expect(batches.next()).rejects.toMatchObject({ code: 'DATABASE_DOWN' });
});

test('a database that needs too long for a search is like one that is away; a bug is not', async () => {
  const context = await serverWith([eventAt(1)], []);
  const failing = (fault: Error) => ({ ...context, rows: { listEvents: () => Promise.reject(fault) } as never });
  const page = await listEvents(failing(new Fault('DATABASE_DOWN', 'It did not answer in time.')), { limit: 5 });
  expect([minutesOf(page.events), page.complete, page.next_before]).toEqual([['Minute 1.'], false, null]);
  for (const fault of [new TypeError('A bug.'), new Fault('INVALID_REQUEST', 'A bug.')]) {
    await expect(listEvents(failing(fault), { limit: 5 })).rejects.toThrow('A bug.');
  }
});

test('a file of events contains each event once, from the first batch to the last', async () => {
  const stored = Array.from({ length: 1_001 }, (_none, minute) => eventAt(minute));
  const context = await serverWith([], stored);
  const seen: string[] = [];
  for await (const batch of readAllEvents(context, {})) seen.push(...minutesOf(batch));
  expect(seen).toEqual(minutesOf(stored).reverse());
});

test('a cursor that no server made is refused, and not taken for a database that is away', async () => {
  const context = await serverWith([], []);
  await expect(listEvents(context, { limit: 5, before: "'; DROP TABLE users" })).rejects.toThrow(Fault);
});

test('main shows the events of its database too', async () => {
  const context = await serverWith([], [eventAt(1)], () => 'writable');
  expect(minutesOf((await listEvents(context, { limit: 50 })).events)).toEqual(['Minute 1.']);
});

test('the journal alone gives its newest events first', async () => {
  const context = await serverWith([eventAt(2), eventAt(9), eventAt(5)], [eventAt(7)]);
  expect(minutesOf(listJournal(context, 2))).toEqual(['Minute 9.', 'Minute 5.']);
});
