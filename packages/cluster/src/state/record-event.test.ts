import { eventTypeSchema, type EventType } from '@proxpanel/contracts/roles';
import { Fault } from '@proxpanel/contracts/fault';
import { inTurn, say } from '@proxpanel/contracts/messages/say';
import { expect, test } from 'vitest';
import type { ClusterContext } from '../loops/cluster-context.ts';
import { recordingLog, temporaryNodeFile } from '../testing/node-file.ts';
import { testClock, testRandom } from '../testing/test-clock.ts';
import { makeEvent, ONLY_IN_DATABASE, recordEvent } from './record-event.ts';

test('an event that the database refuses goes to the journal, unless an older panel does not know its type', async () => {
  await using temporary = await temporaryNodeFile();
  const context = {
    nodeFile: temporary.file,
    log: recordingLog(),
    clock: testClock(),
    random: { uuid: () => crypto.randomUUID() },
    database: { view: () => ({ state: 'writable' }) },
    rows: { appendEvents: () => Promise.reject(new Fault('DATABASE_DOWN', 'It has just stopped.')) },
  } as unknown as ClusterContext;
  const record = (type: EventType) => recordEvent(context, { type, message: 'x', actor: 'admin' });
  await record('rehearsed');
  await record('hold_set');
  await record('hook_ran');
  expect(temporary.file.get().journal.map(({ type }) => type)).toEqual(['hold_set', 'settings_changed']);
});

/** What every panel of version 2 can read in node.json. This list never grows. */
const TYPES_OF_JOURNALS = `main_configured node_joined node_left node_removed node_offline node_online promote_requested
  switchover_started switchover_completed failover_started failover_completed failover_blocked main_fenced main_demoted
  split_brain_detected rejoin_completed settings_changed secret_rotated cluster_disbanded redis_alert main_resumed
  switchover_failed node_diverged durability_degraded durability_restored hold_set hold_ended failover_acknowledged
  arbiter_lost arbiter_back`.split(/\s+/);

test('a new type of event is only in the database: an older panel could not read node.json with it', () => {
  expect(eventTypeSchema.options.filter((type) => !ONLY_IN_DATABASE.has(type))).toEqual(TYPES_OF_JOURNALS);
});

test('an event says what happened, without the command that helped then', () => {
  const message = inTurn(say('Redis has lost its data.'), say('Run: {command}', { command: 'redis-cli SET a b' }));
  const event = makeEvent(
    { clock: testClock(), random: testRandom },
    { type: 'redis_alert', message, actor: 'system' },
  );
  expect(event.message).toBe('Redis has lost its data.');
});
