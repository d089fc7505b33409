import ipaddr from 'ipaddr.js';
import { expect, onTestFinished, test, vi } from 'vitest';
import { countTurns } from '../testing/turns.ts';
import { lastHeard } from './last-heard.ts';

const at = (minute: number): string => `2026-11-28T01:0${String(minute)}:00.000Z`;
const routers = (...addresses: string[]) => addresses.map((address, id) => ({ id, address }));
const heard = (...addresses: string[]) => addresses.map((address, minute) => ({ address, at: at(minute) }));

test('a request counts only for the smallest network, which shows its newest one', async () => {
  const times = await lastHeard(
    routers('10.0.0.0/8', '10.1.0.0/24', '10.1.0.7'),
    heard('10.1.0.1', '10.1.0.2', '10.1.0.7', '192.0.2.1'),
  );
  expect(Object.fromEntries(times)).toEqual({ 1: at(1), 2: at(2) });
});

test('an address matches however it is spelled, and an unreadable one disturbs no other', async () => {
  const times = await lastHeard(routers('2001:DB8:0::1', '10.1.0.7', 'tower'), heard('2001:db8::1', '::ffff:10.1.0.7'));
  expect(Object.fromEntries(times)).toEqual({ 0: at(0), 1: at(1) });
});

test('a network of one family holds no address of the other', async () => {
  const times = await lastHeard(
    routers('::/0', '0.0.0.0/0', '10.1.0.9/30'),
    heard('10.1.0.10', '10.1.0.12', '2001:db8::1'),
  );
  expect(Object.fromEntries(times)).toEqual({ 0: at(2), 1: at(1), 2: at(0) });
});

test('the work grows with routers plus addresses, not with their product, and has breaks', async () => {
  const addresses = Array.from({ length: 1_000 }, (_, index) => `10.0.${String(index >> 8)}.${String(index & 255)}`);
  const looks = vi.spyOn(ipaddr.IPv4.prototype, 'kind');
  onTestFinished(() => looks.mockRestore());
  const all = addresses.map((address) => ({ address, at: at(0) }));
  const turns = countTurns();
  expect((await lastHeard(routers(...addresses), all)).size).toBe(1_000);
  expect(turns()).toBeGreaterThanOrEqual(4);
  expect(looks.mock.calls.length).toBeLessThan(10_000);
});
