import { expect, test } from 'vitest';
import type { Membership } from '../ports/node-file.ts';
import { membershipOf, peerOf } from '../testing/node-file.ts';
import { writeRouteOf } from './write-route.ts';

const settings = { ...membershipOf().settings, forward_writes: true, tls: 'on' } as const;
const member = membershipOf({ settings, node_id: 2, main_node_id: 1, peers: [peerOf(1), peerOf(2)] });
const httpsPeers = [{ ...peerOf(1), api_url: 'https://main.example' }];
const twin = { kind: 'equal_term', is_told: true, at: '2026-01-01T00:00:00Z', reason: '', term: 1 } as const;

test.for<[string, Partial<Omit<Membership, 'divergence' | 'unproved'>>, string]>([
  ['with TLS', {}, 'main'],
  ['with https alone', { settings: { ...settings, tls: 'off' }, peers: httpsPeers }, 'main'],
  ['while TLS starts', { settings: { ...settings, tls: 'starting' } }, 'off'],
  ['with the setting off', { settings: { ...settings, forward_writes: false } }, 'off'],
  ['before its copy', { awaits_copy: true }, 'off'],
  ['beside another main of its term', { fence: twin }, 'off'],
  ['after a disbanding', { is_active: false }, 'off'],
])('the route of a secondary %s', ([, changes, route]) => {
  expect(writeRouteOf({ ...member, ...changes }, { configured: 'secondary', writesAllowed: false }, false)).toBe(route);
});

test('a read-only main holds writes only during a switchover', () => {
  const role = { configured: 'main', writesAllowed: false } as const;
  expect([true, false].map((isSwitching) => writeRouteOf(member, role, isSwitching))).toEqual(['wait', 'off']);
});
