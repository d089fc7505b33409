/** Tests that an admin's demotion lasts, and that a failed one leaves a main that writes (docs/safety.md#demote). */
import { Fault } from '@proxpanel/contracts/fault';
import { expect, test } from 'vitest';
import { aServerInMemory } from '../testing/server-in-memory.ts';
import { demoteMain, endDemotion } from './demote-main.ts';

/** Creates a main that takes writes. `demote` puts its PostgreSQL into recovery, or fails. */
async function aMain(
  demote: () => void,
  refusals: readonly object[] = [],
  changes: Parameters<typeof aServerInMemory>[0] = {},
) {
  const checkForShutdown = () => ({ refusals });
  const main = await aServerInMemory(changes, { replication: { demote, checkForShutdown } });
  main.outside.seeDatabase('writable');
  return { main, run: (confirm = 'DC1 Primary') => demoteMain(main.context, { confirm }, 'admin') };
}

test('safety.md#demote: a demoted main stays read-only after a restart, until an admin ends that', async () => {
  const { main, run } = await aMain(() => main.outside.seeDatabase('recovery'));
  await using _ = main;
  await expect(run('DC2')).rejects.toMatchObject({ code: 'CONFIRMATION_NEEDED' });
  expect(main.context.roles.view().writesAllowed).toBe(true);
  await run();
  await main.restart('machine');
  expect(main.context.nodeFile.get().membership).toMatchObject({ main_node_id: 1, fence: { kind: 'ordered' } });
  await endDemotion(main.context);
  expect(main.context.nodeFile.get().membership?.fence).toBeNull();
  // The database is still read-only.
  expect(main.context.roles.view().writesAllowed).toBe(false);
});

test('safety.md#demote: a demotion that fails or is refused leaves a main that takes writes', async () => {
  const failed = await aMain(() => {
    throw new Fault('BUSY', 'Clients write.');
  });
  await using _failed = failed.main;
  await expect(failed.run()).rejects.toMatchObject({ code: 'HOST_FAULT' });
  const refused = await aMain(() => undefined, [{ code: 'BACKUP_RUNS', sentence: 'A backup runs.' }]);
  await using _refused = refused.main;
  await expect(refused.run()).rejects.toMatchObject({ code: 'PREFLIGHT_FAILED' });
  for (const { context } of [failed.main, refused.main]) {
    expect(context.roles.view().writesAllowed).toBe(true);
    expect(context.nodeFile.get().membership?.fence).toBeNull();
  }
});

test('safety.md#demote: a demotion whose answer was lost counts, if PostgreSQL is in recovery', async () => {
  const { main, run } = await aMain(() => {
    main.outside.seeDatabase('recovery');
    throw new Fault('DATABASE_DOWN', 'The connection was closed.');
  });
  await using _ = main;
  await run();
  expect(main.context.nodeFile.get().membership).toMatchObject({ fence: { kind: 'ordered' } });
});

test('safety.md#demote: the panel begins no write while the database is shut, and the event has the admin’s reason', async () => {
  let gate: unknown;
  const { main } = await aMain(() => {
    gate = main.context.roles.view().gateShutBy;
    main.outside.seeDatabase('recovery');
  });
  await using _ = main;
  const { context, calls } = main;
  await demoteMain(context, { confirm: 'DC1 Primary', reason: 'A new disk' }, 'rania');
  expect(gate).toBe('fence');
  const [event] = context.nodeFile.get().journal;
  expect(event).toMatchObject({ type: 'main_demoted', actor: 'rania', severity: 'critical', node_id: 1 });
  expect(event?.message).toBe('rania shut the writes of this main (A new disk).');
  // A database that is in recovery already needs no second demotion, only the record.
  calls.length = 0;
  await demoteMain(context, { confirm: 'DC1 Primary' }, 'rania');
  expect(calls).not.toContain('replication.demote');
  // Until the panel's loop has made this server main again, it must begin no write.
  await endDemotion(context);
  expect(context.roles.view().gateShutBy).toBe('asking');
});

const change = { operation_id: 'a3f0c1de-0000-4000-8000-000000000009', candidate_node_id: 2, term: 1 };
const way = { side: 'main', state: 'shutting', way: 'stop', own_timeline: 1, good_until: null } as const;
const handover = { ...change, ...way };

test.each([
  ['it is a secondary', 'NOT_MAIN', { main_node_id: 2 }, 'writable'],
  ['a role change is under way', 'BUSY', { handover }, 'writable'],
  ['its database is down', 'DATABASE_DOWN', {}, 'down'],
] as const)('safety.md#demote: a server is not demoted if %s', async (_, code, changes, state) => {
  const { main, run } = await aMain(() => undefined, [], changes);
  await using _main = main;
  main.outside.seeDatabase(state);
  await expect(run()).rejects.toMatchObject({ code });
  expect([main.calls, main.context.nodeFile.get().membership?.fence]).toEqual([[], null]);
});

test('safety.md#demote: a demotion that fails does not open a gate that something else had shut', async () => {
  const { main, run } = await aMain(() => {
    throw new Fault('BUSY', 'Clients write.');
  });
  await using _ = main;
  main.context.roles.shutGate('fence');
  await expect(run()).rejects.toMatchObject({ code: 'HOST_FAULT' });
  expect(main.context.roles.view().gateShutBy).toBe('fence');
});
