/** Tests the last check before a main resumes without anybody's word (docs/safety.md#backend-crash). */
import { Fault } from '@proxpanel/contracts/fault';
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import { expect, test } from 'vitest';
import { askConfirmation } from '../lease/ask-confirmation.ts';
import { startLoops } from '../testing/start-loops.ts';
import { observeReplication } from '../observing/observe-replication.ts';
import type { Membership } from '../ports/node-file.ts';
import { changeMembership, withDemotion } from '../state/change-membership.ts';
import { aServerInMemory } from '../testing/server-in-memory.ts';
import { resumeRun } from './resume-main.ts';

type Server = Awaited<ReturnType<typeof aServerInMemory>>;

function see({ outside }: Server, inRecovery: boolean, postmasterStart = 'first'): void {
  outside.seeDatabase(inRecovery ? 'recovery' : 'writable');
  outside.positions = { ...outside.positions, inRecovery, postmasterStart };
}

async function confirmAfter(meanwhile: (main: Server) => unknown, changes: Partial<Membership> = {}) {
  await using main = await aServerInMemory(changes);
  const services = startLoops(main.context, ['database since']);
  see(main, false);
  await observeReplication(main.context);
  see(main, true);
  await meanwhile(main);
  await services.stop();
  return await resumeRun(false).steps.confirm_main?.(main.context, {} as Operation, main.clock.timeout(10_000));
}

const answersOnce = (confirmMain: () => unknown) => async (main: Server) => {
  Object.assign(main.members.get(2) ?? {}, { answers: { confirmMain } });
  await askConfirmation(main.context);
  Object.assign(main.members.get(2) ?? {}, { askMs: Infinity });
};

test('safety.md#backend-crash: silence is enough', async () => {
  expect(JSON.stringify(await confirmAfter(() => undefined))).toContain('Only one process of PostgreSQL crashed');
});

test.each<[string, (main: Server) => unknown]>([
  ['PostgreSQL was started again', (main) => see(main, true, 'second')],
  ['the panel was started again', (main) => main.restart('panel')],
  ['the machine slept', (main) => main.clock.runFor(30_000)],
  [
    'an admin has demoted main',
    ({ context }) => changeMembership(context, (now) => withDemotion(now, '2026-01-01T00:00:00.000Z', 'So.')),
  ],
  ['a member denied it, and fell silent', answersOnce(() => ({ still_main: false, reason: 'It is being promoted.' }))],
  [
    'a member called it removed, and fell silent',
    answersOnce(() => Promise.reject(new Fault('NODE_REMOVED', 'Gone.'))),
  ],
  [
    'the panel caused the crash, even if the gate is open again',
    async (main) => {
      main.context.roles.shutGate('handover');
      see(main, false);
      await observeReplication(main.context);
      see(main, true);
      main.context.roles.openGate('handover');
    },
  ],
])('safety.md#backend-crash: silence is not enough if %s', async (_, meanwhile) => {
  await expect(confirmAfter(meanwhile)).rejects.toThrow('No other server answered');
});

test('safety.md#backend-crash: nor if the guard of a former arbiter may have caused the crash', async () => {
  await expect(confirmAfter(() => undefined, { lease: { lease_id: '1', term: 1 } })).rejects.toThrow(
    'No other server answered',
  );
});
