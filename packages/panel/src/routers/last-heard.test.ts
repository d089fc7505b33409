import { expect, test } from 'vitest';
import { lastHeard } from './last-heard.ts';

const at = (minute: number): string => `2026-11-28T01:0${String(minute)}:00.000Z`;
const routers = (...addresses: string[]) => addresses.map((address, id) => ({ id, address }));
const heard = (...addresses: string[]) => addresses.map((address, minute) => ({ address, at: at(minute) }));

test('a request counts only for the smallest network, which shows its newest one', () => {
  const times = lastHeard(
    routers('10.0.0.0/8', '10.1.0.0/24', '10.1.0.7'),
    heard('10.1.0.1', '10.1.0.2', '10.1.0.7', '192.0.2.1'),
  );
  expect(Object.fromEntries(times)).toEqual({ 1: at(1), 2: at(2) });
});

test('an address matches however it is spelled, and an unreadable one disturbs no other', () => {
  const times = lastHeard(routers('2001:DB8:0::1', '10.1.0.7', 'tower'), heard('2001:db8::1', '::ffff:10.1.0.7'));
  expect(Object.fromEntries(times)).toEqual({ 0: at(0), 1: at(1) });
});
