import { expect, onTestFinished, test } from 'vitest';
import { Fault } from '@proxpanel/contracts/fault';
import { beginOperation, setPhase } from '../operations/operation-record.ts';
import { probePeers } from '../peers/probe-peers.ts';
import type { ReadinessPort } from '../ports/readiness-ports.ts';
import { failOver } from '../promotion/fail-over.ts';
import { twoServersInMemory } from '../testing/two-servers.ts';
import { whyTakeoverFails } from './failing-takeover.ts';
import { ownReadiness, reportOf, stateOf } from './read-readiness.ts';
import { checkReadiness, fetchReadiness } from './watch-readiness.ts';

async function serverOf(role: 'main' | 'second') {
  const pair = await twoServersInMemory();
  onTestFinished(() => pair[Symbol.asyncDispose]());
  return pair[role];
}

test.each([true, false])('only repeated time-outs count as a hang (time-out: %s)', async (isTimeout) => {
  const { context, clock } = await serverOf('main');
  const port: ReadinessPort = {
    postgres: () => Promise.resolve({ error: 'No connection.', isTimeout }),
    redis: () => Promise.resolve({ deniedCommands: [], refusingSettings: [] }),
    stateDirectory: () => Promise.resolve('writable'),
    disk: () => Promise.resolve('answered'),
    arbiter: null,
  };
  const seen: boolean[] = [];
  for (const pauseMs of [0, 250, 2_000, 2_000]) {
    clock.pass(pauseMs);
    await checkReadiness(context, port, context.ending);
    seen.push(ownReadiness(context).connections_time_out);
  }
  expect(seen).toEqual([false, false, false, isTimeout]);
  expect(stateOf(ownReadiness(context))).toBe('not_ready');

  await context.lock.run({ sentence: 'a promotion' }, () => checkReadiness(context, port, context.ending));
  expect(ownReadiness(context).connections_time_out).toBe(false);
});

test.each([
  ['MAIN_UNREACHABLE', 'unknown'],
  ['BAD_REPLY', 'unsupported'],
] as const)('after %s, a good report expires and becomes %s', async (code, state) => {
  const { context, clock, members } = await serverOf('main');
  let isBroken = false;
  for (const { answers } of members.values()) {
    answers['readinessReport'] = () => {
      if (isBroken) throw new Fault(code, 'No report.');
      return { ...ownReadiness(context), checks: [{ name: 'redis', ok: true, sentence: 'Good.' }] };
    };
  }
  await probePeers(context, context.ending);
  const states: string[] = [];
  for (let round = 0; round < 3; round += 1) {
    await fetchReadiness(context, context.ending);
    states.push(stateOf(reportOf(context, 2)));
    isBroken = true;
    clock.pass(11_000);
  }
  expect(states).toEqual(['ready', 'ready', state]);
});

test('failovers that cannot even be recorded count as failing, until the attempts end', async () => {
  const { context, clock } = await serverOf('second');
  const save = () => Promise.reject(new Fault('HOST_FAULT', 'The disk is read-only.'));
  const broken = { ...context, operationFiles: { ...context.operationFiles, save } };
  for (const expected of [undefined, 'The disk is read-only.']) {
    await expect(failOver(broken, { sentence: 'Main is lost.' }, 1)).rejects.toThrow('read-only');
    expect(whyTakeoverFails(context)?.sentence).toBe(expected);
  }
  clock.pass(11_000);
  expect(whyTakeoverFails(context)).toBeNull();
});

test.each([
  ['record_promotion', 'Tried again: no space.', 5_000, 'no space'],
  ['promote_database', null, 30_000, 'recovery_end_command'],
])('a takeover that is stuck in %s says why', async (step, detail, afterMs, cause) => {
  const { context, clock } = await serverOf('second');
  const begun = await beginOperation(context, { kind: 'automatic_failover', actor: 'a', reason: null, phases: [step] });
  await setPhase(context, begun, step, 'running', detail);
  expect(whyTakeoverFails(context)).toBeNull();
  clock.pass(afterMs);
  expect(whyTakeoverFails(context)?.sentence).toContain(cause);
});
