/** The most expensive requests that are known for each path whose work grows with its input or with the data. */
import { endpoints } from '@proxpanel/contracts/api/endpoints';
import { BULK_BODY_LIMITS, MAX_BULK_IDS } from '@proxpanel/contracts/panel/bulk-actions';
import { MAX_IMPORT_BYTES } from '@proxpanel/contracts/panel/subscriber-import';
import { noisePng } from '@proxpanel/panel/testing/png';
import { LIST_ID } from './large-data.ts';

export interface WorstRequest {
  readonly method: string;
  readonly path: string;
  readonly body?: () => string | Buffer;
  readonly headers?: Readonly<Record<string, string>>;
  /** `member`: signed by the secondary. `forwarded`: sent to the secondary, which passes it on. */
  readonly via?: 'member' | 'forwarded';
  /** What the end of the reply must have, to show that the request has reached its work. Default: any success. */
  readonly reply?: RegExp;
}

/** Nearly all that a JSON body may have. */
const BODY_BYTES = 255_000;
const IMAGE_BYTES = endpoints.putUpload.bytes.limitBytes;
const LIST = `/api/cluster/lost-rows/${LIST_ID}`;
const REFUSED = /"INVALID_REQUEST"/;

/** Repeats `unit` after `head`, up to `bytes`. */
function filled(head: Buffer, unit: Buffer, bytes: number): Buffer {
  const rest = bytes - head.length;
  return Buffer.concat([head, Buffer.alloc(rest - (rest % unit.length), unit)]);
}

const csv = (head: string, unit: string, bytes: number, reply: RegExp): WorstRequest => ({
  method: 'POST',
  path: '/api/subscribers/import?dry_run=true',
  headers: { 'content-type': 'text/csv' },
  body: () => filled(Buffer.from(head), Buffer.from(unit), bytes),
  reply,
});

const image = (type: string, head: string, unit: string): WorstRequest => ({
  method: 'PUT',
  path: '/api/uploads/logo',
  headers: { 'content-type': `image/${type}` },
  body: () => filled(Buffer.from(head, 'hex'), Buffer.from(unit, 'hex'), IMAGE_BYTES),
  reply: /"NOT_AN_IMAGE"|"sha256"/,
});

const json = (path: string, body: unknown, reply = REFUSED): WorstRequest => ({
  method: 'POST',
  path,
  headers: { 'content-type': 'application/json' },
  body: () => JSON.stringify(body),
  reply,
});

const get = (path: string): WorstRequest => ({ method: 'GET', path });
const times = <Value>(length: number, value: Value): Value[] => Array.from({ length }, () => value);
const fields = (length: number) => Object.fromEntries(Array.from({ length }, (_, index) => [index.toString(36), 0]));
/** Sorting these accents takes quadratic time. */
const accents = (bytes: number): string => '\u0301\u0323'.repeat(bytes / 4);
const channel = (rest: object): WorstRequest => json('/api/cluster/notifications/channels', { name: 'a', ...rest });
const bulk = (body: unknown, reply = REFUSED): WorstRequest => json(endpoints.bulkAction.path, body, reply);
const lostRows = (rest: object): WorstRequest => ({ ...json('/api/cluster/lost-rows', rest), via: 'member' });

/** All reads without a parameter, but for those with a row of their own, and the one that asks another host. */
function otherReads(known: readonly WorstRequest[]): WorstRequest[] {
  return Object.values(endpoints)
    .filter(
      ({ method, access, path }) => method === 'GET' && !['server', 'script'].includes(access) && !path.includes(':'),
    )
    .filter(({ path }) => path !== endpoints.checkForUpdates.path && !known.some((each) => each.path === path))
    .map(({ path }) => ({ ...get(path), reply: /^/ }));
}

const named: Readonly<Record<string, readonly WorstRequest[]>> = {
  'import: 300 000 blank lines': [csv('username,note\nanna,x\n', '\n', 300_021, /"checked"/)],
  'import: 64 MB of blank lines': [csv('username,note\nanna,x\n', '\n', MAX_IMPORT_BYTES, /more than 1048576 rows/)],
  'import: one row of 64 MB': [
    csv(`username,note\n${'\n'.repeat(70_000)}`, `${','.repeat(4_000)}"\n"`, MAX_IMPORT_BYTES, REFUSED),
  ],
  'import: cells of 15 000 accents': [csv('username,service\n', `anna,a${accents(30_000)}\n`, 200_000, /"invalid"/)],
  'import: 64 MB, forwarded': [{ ...csv('PK\x03\x04', 'a', MAX_IMPORT_BYTES, /workbook/), via: 'forwarded' }],
  'image: 5 MB of empty parts': [
    image('png', noisePng(1, 1).subarray(0, 33).toString('hex'), '000000007445587400000000'),
    image('jpeg', 'ffd8ffe0', '00'),
    image('jpeg', 'ffd8ffe1', '0010457869660000' + '4d4d002a00000008' + 'ffe1'),
    image('webp', '52494646f8ff4f0057454250', '00'),
  ],
  'image: 5 MB of another format': [
    // Empty ID3 tags, entries of a ZIP archive, and elements of Matroska.
    image('png', '', '49443303000000000000'),
    image('png', '', `504b0304${'00'.repeat(22)}0100000061`),
    image('png', '1a45dfa301000000004ffff0', 'ec80'),
  ],
  'JSON: one long text': [
    channel({ kind: 'email', host: `${':'.repeat(BODY_BYTES)}!` }),
    channel({ kind: 'webhook', url: `http://a${accents(BODY_BYTES)}` }),
    json('/api/subscribers', { username: '\u0660'.repeat(BODY_BYTES / 2) }),
    { ...json('/api/cluster/announce', { main: { api_url: `http://a${accents(BODY_BYTES)}` } }), via: 'member' },
  ],
  'JSON: many wrong values': [24_900, BODY_BYTES / 3].flatMap((length) => [
    json('/api/cluster/tokens', { scopes: times(length, 0) }),
    json('/api/auth/login', fields(Math.min(length, 30_000))),
    lostRows({ list: { tables: times(length, {}) } }),
    lostRows({ rows: [{ old: fields(Math.min(length, 30_000)) }] }),
  ]),
  'JSON: 127 000 levels': [
    { ...json('/api/auth/login', null), body: () => '['.repeat(BODY_BYTES / 2) + ']'.repeat(BODY_BYTES / 2) },
  ],
  'bulk action: 100 000 ids, and 2 MB of other values': [
    bulk(
      { action: 'renew', preview: true, ids: Array.from({ length: MAX_BULK_IDS }, (_, index) => index + 1) },
      /"counts"/,
    ),
    bulk({ action: 'renew', ids: times(MAX_BULK_IDS, 0) }),
    bulk({ action: 'renew', ids: times(BULK_BODY_LIMITS.bytes / 4, {}) }),
    bulk({ action: 'renew', ...fields(MAX_BULK_IDS) }),
    bulk(fields(220_000)),
    { ...bulk(null), body: () => '['.repeat(BULK_BODY_LIMITS.bytes / 2) + ']'.repeat(BULK_BODY_LIMITS.bytes / 2) },
  ],
  'headers and query of 15 kB': [
    ...['accept-encoding', 'cookie', 'if-none-match', 'x-forwarded-for'].map((name) => ({
      ...get('/api/cluster/status'),
      headers: { [name]: 'a;a=a,'.repeat(2_500) },
    })),
    { ...get(`/api/subscribers?${'search=1&'.repeat(1_600)}`), reply: REFUSED },
  ],
  'export: 5 000 subscribers with long notes': [get('/api/subscribers.csv')],
  'export: 5 000 long events': [get('/api/cluster/events.csv'), get('/api/cluster/events.json')],
  '200 000 lost rows: last page, CSV, SQL': ['rows?after=199900', 'rows.csv', 'rows.sql'].map((end) =>
    get(`${LIST}/${end}`),
  ),
  '200 000 lost rows: which are added': [get(`${LIST}/added`)],
  '200 000 lost rows: add all': [json(`${LIST}/add-all`, { preview: true }, /"skipped_count"/)],
  '5 000 routers: when each was heard': [get('/api/nas/heard')],
  "the API's description": [get('/api/openapi.json'), get('/api/docs')],
};

export const WORST_REQUESTS: typeof named = {
  ...named,
  'every other read, with 5 000 routers, services and resellers': otherReads(Object.values(named).flat()),
};
