/**
 * Tests that requests from unauthenticated clients cannot delay main's lease (docs/safety.md#strangers).
 * `npm run bench:flood` tests the other cases.
 *
 * @module-tag long
 */
import { once } from 'node:events';
import { request, type IncomingMessage } from 'node:http';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { TestServer } from '@proxpanel/testbed/server';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { keysOf } from '@proxpanel/adapters/etcd/keys';
import { makePair, arbiterOf, type Pair } from '@proxpanel/testbed/pair';
import { readNodeFile, readStatus } from '../support/panel-status.ts';

const SIGN_INS = 400;

let pair: Pair;
let main: TestServer;
/** Reads the number of main's last renewal from the arbiter. Each renewal has a higher number. */
let lastRenewal: () => Promise<number>;

beforeAll(async () => {
  pair = await makePair({ arbiter: true, environment: { LEASE_TTL_MS: '3000' } });
  ({ one: main } = pair);
  const arbiter = arbiterOf(pair);
  const key = keysOf(readNodeFile(main).membership?.cluster_id ?? '').end;
  lastRenewal = async () => {
    const { kvs } = (await arbiter.client.call('/v3/kv/range', { key })) as { kvs?: { value: string }[] };
    const value = Buffer.from(kvs?.[0]?.value ?? '', 'base64').toString();
    return (JSON.parse(value) as { renewal: number }).renewal;
  };
}, 180_000);

afterAll(() => pair.testbed.dispose());

/** Signs in from the given address: all of 127.0.0.0/8 belongs to this machine. */
async function signIn(localAddress: string, password: string, cookie = ''): Promise<IncomingMessage> {
  const headers = { 'content-type': 'application/json', cookie };
  const call = request(`${main.url}/api/auth/login`, { method: 'POST', localAddress, headers, agent: false });
  call.end(JSON.stringify({ username: 'admin', password }));
  const [response] = (await once(call, 'response')) as [IncomingMessage];
  response.resume();
  return response;
}

test('safety.md#strangers: 400 sign-ins at once shut no main, and who signed in here before gets in meanwhile', async () => {
  const first = await signIn('127.0.0.1', main.adminPassword);
  const cookie = first.headers['set-cookie']?.map((each) => each.split(';', 1)[0]).join('; ');
  const promotions = readNodeFile(main).membership?.promotions;
  const unauthenticated = Array.from({ length: SIGN_INS }, (_, index) =>
    signIn(`127.0.1.${String(1 + (index % 200))}`, 'guess'),
  );
  const known = await signIn('127.0.0.1', main.adminPassword, cookie);
  expect(known.statusCode).toBe(200);
  const statuses = (await Promise.all(unauthenticated)).map(({ statusCode }) => statusCode);
  expect(new Set(statuses)).toEqual(new Set([401, 429]));
  const seen = await lastRenewal();
  await waitFor(lastRenewal, { describe: 'the next renewal', until: (renewal) => renewal > seen });
  // A main that was fenced promotes itself again, and this list would then have a new entry.
  expect(readNodeFile(main).membership?.promotions).toEqual(promotions);
  const { writes, events } = await readStatus(await main.panel().signIn());
  expect(writes.allowed).toBe(true);
  expect(events.map(({ type }) => type)).not.toContain('main_fenced');
}, 120_000);
