/** When a server that was shut down may take over by itself again (docs/safety.md#shutdown). */
import { expect, test } from 'vitest';
import { probePeer } from '../peers/probe-peers.ts';
import type { Membership } from '../ports/node-file.ts';
import { requireMembership } from '../state/membership.ts';
import { aFollower, second } from '../testing/follower-in-memory.ts';
import { peerOf } from '../testing/node-file.ts';
import { noteCaughtUp } from './note-caught-up.ts';

interface Given {
  readonly own?: Partial<Membership>;
  /** null: main was not heard. */
  readonly main?: object | null;
  readonly isShuttingDown?: boolean;
}

async function hasCaughtUp({ own, main = {}, isShuttingDown = false }: Given): Promise<boolean> {
  const membership = { attached: { main_node_id: 1, term: 2 }, must_catch_up: 'as_former_main', ...own } as const;
  await using copy = await aFollower({ membership, rows: [second], timeline: 2, end: 0x400_0000n });
  const { context } = copy;
  copy.mainAnswers({ write_lsn: '0/4000000', ...main });
  if (main !== null) await probePeer(context, requireMembership(context.nodeFile.get()), peerOf(1), context.ending);
  context.memory.positions = await context.replication.positions();
  if (isShuttingDown) context.memory.shutdown = { isDeparting: false, heardBy: new Set() };
  await noteCaughtUp(context);
  return copy.membership()?.must_catch_up === undefined;
}

test.each<[string, Given]>([
  ["has main's WAL", {}],
  ['has the WAL of a restarted main', { main: { database_state: 'recovery', end_after_restart: '0/4000000' } }],
  [
    'was a secondary, and knows what it lacks',
    { own: { must_catch_up: 'as_secondary' }, main: { write_lsn: '0/5000000' } },
  ],
])('a server has caught up if it %s', async (_, given) => {
  expect(await hasCaughtUp(given)).toBe(true);
});

test.each<[string, Given]>([
  ['it lacks a byte', { main: { write_lsn: '0/4000001' } }],
  ['it is not attached', { own: { attached: null } }],
  ['it is still shutting down', { isShuttingDown: true }],
  ['it has not heard main', { main: null }],
  ['it was a secondary, and has not heard main', { own: { must_catch_up: 'as_secondary' }, main: null }],
  ['main still counts it as off', { main: { promotions_whole: false } }],
  ['main still replays', { main: { database_state: 'recovery', end_after_restart: null } }],
  ['the reply is of another term', { main: { term: 1 } }],
  ['the reply is of a secondary', { main: { role: 'secondary' } }],
])('a server has not caught up if %s', async (_, given) => {
  expect(await hasCaughtUp(given)).toBe(false);
});
