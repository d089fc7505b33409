/** Which of main's calls prevent a failover (docs/safety.md#isolation). */
import type { ServingBody } from '@proxpanel/contracts/cluster/peer';
import { defaultClusterSettings } from '@proxpanel/contracts/cluster/settings';
import { expect, test } from 'vitest';
import { answersElsewhere, otherUrlsOf } from '../observing/isolation-facts.ts';
import { lastMainsPosition } from '../observing/note-mains-end.ts';
import { hostOf } from '../observing/witness-addresses.ts';
import type { VerifiedPeer } from '../ports/peer-ports.ts';
import { requireMembership } from '../state/membership.ts';
import { bootMs, recordNoAnswer } from '../state/peer-contact.ts';
import { twoServersInMemory } from '../testing/two-servers.ts';
import { acceptServingReport, noteMainsSource } from './hear-mains-calls.ts';

const MAIN = { nodeId: 1, usedPreviousSecret: false } as VerifiedPeer;
const REPORT = {
  term: 1,
  is_serving: true,
  timeline: 1,
  write_lsn: '0/5000000',
  write_lsn_age_ms: 0,
  end_after_restart: null,
};

async function aCutOffSecondary() {
  const two = await twoServersInMemory();
  const { context } = two.second;
  Object.assign(context.own, { startId: 'present', initialSettings: defaultClusterSettings });
  context.memory.positions = null;
  recordNoAnswer(context, 1, bootMs(context), null);
  const report = (changes: Partial<ServingBody> = {}, caller = MAIN) =>
    acceptServingReport(context, { ...REPORT, challenge: null, ...changes }, caller, '::ffff:192.0.2.9');
  return Object.assign(two, { context, report });
}

test("a report that repeats the challenge counts for some seconds, and moves main's end", async () => {
  await using cutOff = await aCutOffSecondary();
  const { context, report } = cutOff;
  const { challenge, heard_from: first } = report();
  expect([first, report({ challenge }).heard_from]).toEqual([null, '192.0.2.9']);
  expect([answersElsewhere(context, 1), lastMainsPosition(context)?.lsn]).toEqual(['192.0.2.9', 0x5000000n]);
  await cutOff.main.clock.runFor(13_000);
  expect(answersElsewhere(context, 1)).toBeNull();
});

test.each<[string, number, Partial<ServingBody>, Partial<VerifiedPeer>]>([
  ['it is late', 7_000, {}, {}],
  ['it repeats the challenge of an earlier panel', 0, { challenge: { start_id: 'earlier', boot_ms: Infinity } }, {}],
  ['main does not serve', 0, { is_serving: false }, {}],
  ['its term is over', 0, { term: 0 }, {}],
  ['another member sends it', 0, {}, { nodeId: 3 }],
  ['it is signed with a former secret', 0, {}, { usedPreviousSecret: true }],
])('a report does not count if %s', async (_, delayMs, changes, caller) => {
  await using cutOff = await aCutOffSecondary();
  const { challenge } = cutOff.report();
  await cutOff.main.clock.runFor(delayMs);
  expect(cutOff.report({ challenge, ...changes }, { ...MAIN, ...caller }).heard_from).toBeNull();
  expect(answersElsewhere(cutOff.context, 1)).toBeNull();
});

test.each(['192.0.2.9', '2001:db8::9'])("main's source address %s becomes a path to try", async (address) => {
  await using cutOff = await aCutOffSecondary();
  const { context } = cutOff;
  noteMainsSource(context, MAIN, address);
  expect(otherUrlsOf(context, requireMembership(context.nodeFile.get()), 1).map(hostOf)).toEqual([address]);
  expect(answersElsewhere(context, 1)).toBeNull();
});
