import { execFileSync } from 'node:child_process';
import { link, mkdtemp, rm, symlink, utimes, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pino } from 'pino';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { MAX_REJECTS, type FoundRejects, type RejectSearch } from '@proxpanel/contracts/radius/rejects';
import { writeRadiusRecord } from '../setup/installation.ts';
import { createLocalTimeReader } from './local-times.ts';
import { createRejectLogSearch, MAX_WAITING_SEARCHES } from './search-reject-log.ts';

const NOON_S = Date.parse('2027-01-05T12:00:00Z') / 1_000;
const ANNA: RejectSearch = { username: 'anna', is_exact: false, since: null };
const { signal } = new AbortController();
let spool: string;

beforeEach(async () => {
  spool = await mkdtemp(join(tmpdir(), 'rejects-'));
  await writeRadiusRecord(spool, {
    format: 1,
    directory: spool,
    spool_directory: spool,
    authentication_port: 1812,
    accounting_port: 1813,
    is_on: true,
    membership: 'none',
    problem: null,
  });
});
afterEach(() => rm(spool, { recursive: true }));

const createSearch = () => createRejectLogSearch({ log: pino({ enabled: false }), stateDir: spool });
const search = (changes: Partial<RejectSearch> = {}): Promise<FoundRejects> =>
  createSearch()({ ...ANNA, ...changes }, signal);
const namesOf = async (changes: Partial<RejectSearch> = {}): Promise<string[]> =>
  (await search(changes)).rejects.map(({ username }) => username);
const secondsOf = async (changes: Partial<RejectSearch> = {}): Promise<number[]> =>
  (await search(changes)).rejects.map(({ at }) => Date.parse(at) / 1_000 - NOON_S);
const write = (name: string, lines: readonly string[]): Promise<void> => writeFile(join(spool, name), lines.join(''));

const line = (name: string, second = 0, router = ''): string =>
  `2027-01-05 12:00:00 unknown name: User-Name = "${name}" from 10.0.0.1 ${router}  at ${String(NOON_S + second)}.000000\n`;
/** As release 2.2.0 wrote it. */
const oldLine = (localTime: string): string => `${localTime} expired: User-Name = "anna" from 10.0.0.1  \n`;

test('returns all parts of a line', async () => {
  await write('rejects.log', [
    `2027-01-05 14:00:00 wrong password (MS-CHAP): User-Name = "anna" from 2001:db8::1 NAS-Identifier = "a \\"b\\"" Calling-Station-Id = "4C:5E" at ${String(NOON_S)}.012345\n`,
  ]);
  const reject = {
    at: '2027-01-05T12:00:00.012Z',
    reason: 'wrong_password',
    username: 'anna',
    method: 'MS-CHAP',
    router_address: '2001:db8::1',
    nas_identifier: 'a "b"',
    calling_station_id: '4C:5E',
  };
  expect(await search()).toEqual({ state: 'read', rejects: [reject] });
});

test('finds another letter case and surrounding spaces, unless the search is exact', async () => {
  await write(
    'rejects.log',
    ['anna', 'ANNA', ' Anna ', 'annabel', 'joanna', 'an.a'].map((name) => line(name)),
  );
  expect(await namesOf()).toEqual([' Anna ', 'ANNA', 'anna']);
  expect(await namesOf({ is_exact: true })).toEqual(['anna']);
  expect(await namesOf({ username: 'an.a' })).toEqual(['an.a']);
});

test('does not take another part of a line for the name', async () => {
  await write('rejects.log', [
    line(String.raw`x: User-Name = \"anna\" from 10.0.0.1`),
    line('bob', 0, 'NAS-Identifier = "anna"'),
    line('x: User-Name = ', 0, 'NAS-Identifier = " from "'),
    line('0x61e280ae62'),
  ]);
  expect(await namesOf()).toEqual([]);
  expect(await namesOf({ username: ' from 10.0.0.1 NAS-Identifier = ' })).toEqual([]);
  expect(await namesOf({ username: '0x61e280ae62' })).toEqual([]);
  expect(await namesOf({ username: 'a\u202Eb' })).toEqual(['a\u202Eb']);
});

test('returns the newest lines of both files, and none from before `since`', async () => {
  const seconds = Array.from({ length: 30 }, (_, second) => second);
  const lines = seconds.map((second) => line('anna', second));
  await write('rejects.1.log', lines.slice(0, 25));
  await write('rejects.log', lines.slice(25));
  expect(await secondsOf()).toEqual(seconds.toReversed().slice(0, MAX_REJECTS));
  expect(await secondsOf({ since: '2027-01-05T12:00:23.001Z' })).toEqual([29, 28, 27, 26, 25, 24]);
});

test('finds each line once, wherever a piece of the file begins', async () => {
  const names = Array.from({ length: 300 }, (_, index) => `ليلى${String(index)}`);
  const router = `NAS-Identifier = "${'ب'.repeat(1_000)}"`;
  await write(
    'rejects.log',
    names.map((name) => line(name, 0, router)),
  );
  for (const username of names) expect(await namesOf({ username })).toEqual([username]);
});

test('counts a file once that was rotated during the search', async () => {
  await write('rejects.log', [line('anna')]);
  await link(join(spool, 'rejects.log'), join(spool, 'rejects.1.log'));
  expect(await namesOf()).toEqual(['anna']);
});

test('skips what a full disk or a power cut has damaged', async () => {
  const cut = line('anna', 2).slice(0, -30);
  await write('rejects.log', [line('anna', 1), cut, line('bob'), '\0'.repeat(600_000), line('anna', 3), cut]);
  expect(await secondsOf()).toEqual([3, 1]);
});

test("places old lines by the file's time, or by a new line, whatever zone FreeRADIUS has", async () => {
  await write('rejects.1.log', [oldLine('2027-01-05 17:45:00'), oldLine('2027-01-05 17:45:10')]);
  await utimes(join(spool, 'rejects.1.log'), NOON_S + 11, NOON_S + 11);
  await write('rejects.log', [oldLine('2027-01-05 02:30:20'), line('bob', 30).replace('12:00:00', '02:30:30')]);
  expect(await secondsOf()).toEqual([20, 10, 0]);
});

test.each([
  ['in summer', '2026-07-01T12:00:00', '2026-07-01T10:00:00Z'],
  ['in winter', '2026-10-25T03:30:00', '2026-10-25T02:30:00Z'],
  ['in the repeated hour', '2026-10-25T02:30:00', '2026-10-25T00:30:00Z'],
  ['after the skipped hour', '2026-03-29T03:30:00', '2026-03-29T01:30:00Z'],
])("places an old line %s by the host's zone", (_when, localTime, at) => {
  const agreeing = { localTime: '2027-01-05T13:00:00', atMs: NOON_S * 1_000 };
  const ofCopiedFile = { ...agreeing, atMs: agreeing.atMs + 400_000 };
  for (const known of [null, agreeing, ofCopiedFile]) {
    expect(createLocalTimeReader('Europe/Berlin', known)(localTime)).toBe(Date.parse(at));
  }
});

test('tells a server that has refused nobody from one without RADIUS', async () => {
  expect(await search()).toEqual({ state: 'read', rejects: [] });
  await rm(join(spool, 'radius.json'));
  expect(await search()).toEqual({ state: 'not_set_up', rejects: [] });
});

test.each<[string, (path: string) => unknown]>([
  ['a link', (path) => symlink('rejects.log', path)],
  ['a pipe', (path) => execFileSync('mkfifo', [path])],
  ['of another format', (path) => writeFile(path, 'anna was refused\n')],
])('reports an older file that is %s, and keeps the lines of the newer one', async (_kind, make) => {
  await write('rejects.log', [line('anna')]);
  await make(join(spool, 'rejects.1.log'));
  expect(await search()).toMatchObject({ state: 'unreadable', rejects: [{ username: 'anna' }] });
});

test('gives no answer after the time-out, or if too many searches wait', async () => {
  const searchLog = createSearch();
  expect((await searchLog(ANNA, AbortSignal.abort())).state).toBe('no_answer');
  const searches = Array.from({ length: 100 }, () => searchLog(ANNA, new AbortController().signal));
  const read = (await Promise.all(searches)).filter(({ state }) => state === 'read');
  expect(read.length).toBeGreaterThanOrEqual(MAX_WAITING_SEARCHES);
  expect(read.length).toBeLessThanOrEqual(MAX_WAITING_SEARCHES + 1);
  expect((await searchLog(ANNA, signal)).state).toBe('read');
});
