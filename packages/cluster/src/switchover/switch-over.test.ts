/** Tests when main begins a planned change, and when it refuses one before it changes anything (docs/failover.md#switchover). */
import { Fault } from '@proxpanel/contracts/fault';
import { expect, test } from 'vitest';
import { twoServersInMemory } from '../testing/two-servers.ts';
import { checkSwitchover, switchOver } from './switch-over.ts';

type Choices = NonNullable<Parameters<typeof twoServersInMemory>[0]>;

const wish = { mode: 'switchover' } as const;
const archiver = { waiting: 1, oldestMs: 20_000, lastSuccessMs: null, lastFailureMs: 1_000 };
const backup = { name: 'pg_basebackup', address: null, state: 'backup', sinceMs: 1_000, behindBytes: null };
const checks = { refusals: [], warnings: [] };

/** Creates main, in whose way these things are. */
function aMain(found: object, control: Choices['control'] = 'pg_ctl') {
  const checkForShutdown = () => ({ ...checks, hindrances: { archiver: null, senders: [] }, ...found });
  return twoServersInMemory({ control, main: { checkForShutdown } });
}

test('safety.md#limits: main does not stop its PostgreSQL during a backup, but it may put it into recovery', async () => {
  const hindrances = { archiver, senders: [backup] };
  await using stops = await aMain({ hindrances });
  const refused = switchOver(stops.main.context, wish, 'rania');
  await expect(refused).rejects.toMatchObject({ code: 'BLOCKED', details: { reasons: [{ code: 'BACKUP_RUNS' }] } });
  expect([stops.main.operations.size, stops.copied.events]).toEqual([0, []]);
  const request = { nodeId: undefined, actor: 'rania', reason: null };
  const { shutdown } = await checkSwitchover(stops.main.context, request);
  expect(shutdown?.warnings).toMatchObject([{ code: 'ARCHIVER_FAILS' }]);
  await using demotes = await aMain({ hindrances }, null);
  expect(await switchOver(demotes.main.context, wish, 'rania')).toMatchObject({ state: 'running' });
});

test('safety.md#preflight: all reasons of PostgreSQL and of the candidate are told at once', async () => {
  const refusals = [{ code: 'PREPARED', sentence: 'A transaction is prepared.' }];
  await using two = await aMain({ refusals });
  const { main, second } = two;
  Object.assign(main.members.get(2)?.answers ?? {}, {
    prepare: () => ({ ready: false, reasons: ['Its disk is full.'] }),
  });
  await expect(switchOver(main.context, wish, 'rania')).rejects.toMatchObject({
    code: 'BLOCKED',
    message: 'A transaction is prepared.',
    details: { reasons: [...refusals, { code: 'candidate_not_ready', sentence: 'Its disk is full.' }] },
  });
  expect(second.calls).toEqual([]);
});

test('a candidate that does not say whether it is ready is not waited for longer than 15 s', async () => {
  await using two = await twoServersInMemory();
  const { main, outside } = { ...two, outside: two.main.outside };
  const prepare = () => new Promise(() => undefined);
  Object.assign(main.members.get(2)?.answers ?? {}, { prepare });
  const fromMs = outside.bootMs;
  const refused = switchOver(main.context, wish, 'rania');
  await expect(refused).rejects.toMatchObject({ details: { reasons: [{ code: 'candidate_not_ready' }] } });
  expect(outside.bootMs - fromMs).toBeLessThan(16_000);
  expect(main.calls).not.toContain('node.json');
});

test('a reason that main knows by itself is told without a question to the candidate', async () => {
  await using two = await twoServersInMemory();
  const { main } = two;
  main.outside.positions = { ...main.outside.positions, senders: [] };
  const refused = switchOver(main.context, wish, 'rania');
  await expect(refused).rejects.toMatchObject({ code: 'BLOCKED', details: { reasons: [{ code: 'not_streaming' }] } });
  expect(main.calls).toEqual(['peerStatus 2', 'replication.positions']);
});

test('an admin confirms a warning with the name of the candidate', async () => {
  await using two = await twoServersInMemory();
  const { main, second } = two;
  Object.assign(second.context.own, { version: '1.4.0' });
  for (const confirm of [{}, { confirm: 'Node 1' }]) {
    await expect(switchOver(main.context, { ...wish, ...confirm }, 'rania')).rejects.toMatchObject({
      code: 'CONFIRMATION_NEEDED',
      details: { field: 'confirm', reasons: [{ code: 'versions_differ' }] },
    });
  }
  expect(main.operations.size).toBe(0);
  expect(await switchOver(main.context, { ...wish, confirm: 'Node 2' }, 'rania')).toMatchObject({ to_node_id: 2 });
});

test('a second role change is refused while one runs, and names the first', async () => {
  await using two = await twoServersInMemory();
  const { main } = two;
  const { id } = await switchOver(main.context, wish, 'rania');
  const asked = main.calls.length;
  const second = switchOver(main.context, wish, 'omar');
  await expect(second).rejects.toMatchObject({ code: 'BUSY', details: { operationId: id } });
  expect(main.calls.slice(asked)).not.toContain('peerStatus 2');
});

test('the admin chooses who takes over', async () => {
  await using two = await twoServersInMemory();
  const refused = switchOver(two.main.context, { ...wish, node_id: 3 }, 'rania');
  await expect(refused).rejects.toMatchObject({ code: 'BLOCKED', details: { reasons: [{ code: 'no_such_node' }] } });
});

test('a fault of the program is not told as a fault of the candidate', async () => {
  await using two = await twoServersInMemory();
  const { main } = two;
  const answerWith = (error: Error) =>
    Object.assign(main.members.get(2)?.answers ?? {}, { prepare: () => Promise.reject(error) });
  answerWith(new TypeError('It is undefined.'));
  await expect(switchOver(main.context, wish, 'rania')).rejects.toBeInstanceOf(TypeError);
  answerWith(new Fault('MAIN_UNREACHABLE', 'It is away.'));
  await expect(switchOver(main.context, wish, 'rania')).rejects.toMatchObject({ code: 'BLOCKED' });
});

test('a fault of the candidate blocks until its remedy, not until the next poll', async () => {
  await using two = await twoServersInMemory();
  const { main, second } = two;
  const { positions: healthy } = second.outside;
  second.outside.positions = { ...healthy, replay: { state: 'paused_by_hand', lowerSettings: [] } };
  second.context.memory.positions = second.outside.positions;
  const refused = switchOver(main.context, wish, 'rania');
  await expect(refused).rejects.toMatchObject({ code: 'BLOCKED', details: { reasons: [{ code: 'replay_paused' }] } });
  second.outside.positions = healthy;
  expect(await switchOver(main.context, wish, 'rania')).toMatchObject({ state: 'running' });
});
