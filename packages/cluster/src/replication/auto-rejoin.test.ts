/** Tests when an old main that has diverged repairs itself (docs/failover.md#automatic-rejoin). */
import { Fault } from '@proxpanel/contracts/fault';
import type { ScriptPhaseBody } from '@proxpanel/contracts/cluster/script';
import { defaultClusterSettings } from '@proxpanel/contracts/cluster/settings';
import { say } from '@proxpanel/contracts/messages/say';
import { expect, test } from 'vitest';
import type { JoinScript, Membership } from '../ports/node-file.ts';
import { withMembership } from '../state/membership.ts';
import { rejoinScriptOf, type recordingLog } from '../testing/node-file.ts';
import { AT, anOldMain, divergence, promotion } from '../testing/old-main-in-memory.ts';
import { autoRejoin, isAutoRejoining } from './auto-rejoin.ts';

const noLimit = new AbortController().signal;
const always = { ...defaultClusterSettings, auto_rejoin: 'always' as const };

const attempt = ({ context }: Awaited<ReturnType<typeof anOldMain>>) => context.nodeFile.get().join_script?.attempt;

test('an old main keeps its rows, and then begins its repair once', async () => {
  await using old = await anOldMain();
  await autoRejoin(old.context, noLimit);
  expect(old.world.lists).toHaveLength(1);
  expect(old.world.scripts).toEqual(['/scripts/rejoin.sh']);
  expect(attempt(old)).toBe(1);
  expect(isAutoRejoining(old.context)).toBe(true);
  await autoRejoin(old.context, noLimit);
  expect(old.world.scripts).toHaveLength(1);
});

test('it is never touched while its rows cannot be put into a list, or something is missing there', async () => {
  await using old = await anOldMain();
  old.world.fault = new Fault('HOST_FAULT', 'pg_waldump is missing.');
  await expect(autoRejoin(old.context, noLimit)).rejects.toMatchObject({ code: 'HOST_FAULT' });
  expect(old.context.memory.autoRejoin).toMatchObject({ state: 'waits', code: 'no_list' });
  old.world.fault = null;
  old.world.missing = { ...old.world.missing, unreadable: 'a record is damaged' };
  await autoRejoin(old.context, noLimit);
  expect(old.context.memory.autoRejoin).toMatchObject({ state: 'waits', code: 'list_incomplete' });
  expect(old.world.scripts).toEqual([]);
});

test('with async, the rows in the list were acknowledged, so an admin decides', async () => {
  await using old = await anOldMain({ durability: { state: 'async', node_ids: [], since: AT } });
  await autoRejoin(old.context, noLimit);
  expect(old.world.lists).toHaveLength(1);
  expect(old.context.memory.autoRejoin).toMatchObject({ state: 'waits', code: 'acknowledged' });
  expect(isAutoRejoining(old.context)).toBe(false);
  expect(old.world.scripts).toEqual([]);
});

test('a server that only followed the lost main may hold its acknowledged rows, whatever it has written down as main long ago', async () => {
  await using old = await anOldMain();
  await old.context.nodeFile.update((file) => ({
    ...file,
    membership: file.membership && { ...file.membership, fence: null },
  }));
  await autoRejoin(old.context, noLimit);
  expect(old.context.memory.autoRejoin).toMatchObject({ state: 'waits', code: 'acknowledged' });
});

test('while an admin holds automatic failover, nothing touches the old main, but its rows are kept', async () => {
  await using old = await anOldMain();
  const { context, server, world } = old;
  const until = new Date(context.clock.nowMs() + 60_000).toISOString();
  const hold = { set_at: AT, until, actor: 'karim', reason: 'I look at the old data.' };
  await context.nodeFile.update((file) => ({ ...file, membership: file.membership && { ...file.membership, hold } }));
  await autoRejoin(context, noLimit);
  expect(world.lists).toHaveLength(1);
  expect(context.memory.autoRejoin).toMatchObject({ state: 'waits', code: 'held' });
  await server.clock.runFor(61_000);
  await autoRejoin(context, noLimit);
  expect(world.scripts).toHaveLength(1);
});

test('a repair that fails is tried again after a minute, and three times at most', async () => {
  await using old = await anOldMain();
  const { context, server, world } = old;
  for (const count of [1, 2, 3]) {
    await autoRejoin(context, noLimit);
    expect(world.scripts).toHaveLength(count);
    expect(attempt(old)).toBe(count);
    expect(isAutoRejoining(context)).toBe(true);
    const at = new Date(context.clock.nowMs()).toISOString();
    await context.nodeFile.update((file) => ({
      ...file,
      join_script: file.join_script && {
        ...file.join_script,
        phases: [{ phase: 'rolled_back', state: 'completed', detail: '', at }],
      },
    }));
    world.endScript(1);
    await Promise.resolve();
    await autoRejoin(context, noLimit);
    expect(world.scripts).toHaveLength(count);
    expect(isAutoRejoining(context)).toBe(false);
    await server.clock.runFor(61_000);
  }
  await autoRejoin(context, noLimit);
  expect(world.scripts).toHaveLength(3);
  expect(context.memory.autoRejoin).toMatchObject({ state: 'waits', code: 'failed' });
});

test('a server that was just repaired waits for the last rows of main, and copies nothing again', async () => {
  await using old = await anOldMain();
  const { context, server, world } = old;
  await autoRejoin(context, noLimit);
  const at = new Date(context.clock.nowMs()).toISOString();
  await context.nodeFile.update((file) => ({
    ...file,
    join_script: file.join_script && {
      ...file.join_script,
      finished: true,
      phases: [{ phase: 'done', state: 'completed', detail: '', at }],
    },
  }));
  world.endScript(0);
  await server.clock.runFor(1_000);
  expect(context.memory.isScriptRunning).toBe(false);
  await autoRejoin(context, noLimit);
  expect(world.scripts).toHaveLength(1);
  await server.clock.runFor(61_000);
  await autoRejoin(context, noLimit);
  expect(world.scripts).toHaveLength(2);
});

test('a power cut in the middle of the repair: the same script puts the old data back', async () => {
  await using old = await anOldMain();
  const { context, server, world } = old;
  await autoRejoin(context, noLimit);
  const at = new Date(context.clock.nowMs()).toISOString();
  await context.nodeFile.update((file) => ({
    ...file,
    join_script: file.join_script && {
      ...file.join_script,
      phases: [{ phase: 'copy', state: 'running', detail: '', at }],
    },
  }));
  context.memory.isScriptRunning = false;
  server.outside.seeDatabase('down');
  await autoRejoin(context, noLimit);
  expect(world.scripts, 'the script may still run in another process').toHaveLength(1);
  await server.clock.runFor(61_000);
  await autoRejoin(context, noLimit);
  expect(world.scripts).toEqual(['/scripts/rejoin.sh', '/scripts/rejoin.sh']);
  expect(attempt(old)).toBe(1);
});

type OldMain = Awaited<ReturnType<typeof anOldMain>>;

/** Puts a script into node.json that has reported this phase at this time. `attempt`: the panel itself has begun it. */
async function withScript(
  { context }: OldMain,
  changes: Partial<JoinScript> & { readonly phase?: ScriptPhaseBody['phase']; readonly atMs?: number },
): Promise<void> {
  const { phase, atMs = 0, ...script } = changes;
  const report = { state: 'running', detail: '', at: new Date(atMs).toISOString() } as const;
  const phases = phase === undefined ? [] : [{ ...report, phase }];
  const join_script = rejoinScriptOf({ phases, ...script });
  await context.nodeFile.update((file) => ({ ...file, join_script }));
}

const changed = ({ context }: OldMain, changes: Partial<Membership>) =>
  context.nodeFile.update((file) => withMembership(file, (now) => ({ ...now, ...changes }) as Membership));

test.each([
  ['the arbiter does not answer', 'main_unsure', ({ context }) => void (context.memory.arbiter.silent = true)],
  ['another server has the lease', 'main_unsure', (old) => changed(old, { main_node_id: 3 })],
  ['main’s lease is of another term', 'main_unsure', (old) => changed(old, { term: 3 })],
  ['main has not said its promotions', 'acknowledged', ({ context }) => void (context.memory.mainsPromotions = null)],
  [
    'its commits may have waited for another server alone',
    'acknowledged',
    (old) => changed(old, { durability: { state: 'sync', node_ids: [1, 3], since: AT } }),
  ],
  [
    'nobody knows for whom its commits waited',
    'acknowledged',
    async (old) => {
      old.context.memory.promotionRows = [promotion];
      await changed(old, { durability: { state: 'sync', node_ids: [], since: AT } });
    },
  ],
  ['an admin repairs it', 'begun_by_admin', (old) => withScript(old, {})],
] satisfies [string, string, (old: OldMain) => unknown][])('an old main waits while %s', async (_, code, change) => {
  await using old = await anOldMain(code === 'main_unsure' ? { settings: always } : {});
  await change(old);
  await autoRejoin(old.context, noLimit);
  expect(old.context.memory.autoRejoin).toMatchObject({ state: 'waits', code });
  expect(old.world.lists).toHaveLength(1);
  expect(old.world.scripts).toEqual([]);
  // The log says it once, not each second.
  const { lines } = old.context.log as ReturnType<typeof recordingLog>;
  const said = () => lines.filter(({ fields }) => 'code' in fields && fields.code === code);
  expect(said()).toHaveLength(1);
  await autoRejoin(old.context, noLimit);
  expect(said()).toHaveLength(1);
});

test('the script with which it joined long ago does not keep an old main from its repair', async () => {
  await using old = await anOldMain();
  await withScript(old, { finished: true, script_path: '/scripts/setup_replica.sh' });
  await autoRejoin(old.context, noLimit);
  expect(old.world.scripts).toHaveLength(1);
  expect(attempt(old)).toBe(1);
});

test('a hold ends with its last moment', async () => {
  await using old = await anOldMain();
  const until = new Date(old.context.clock.nowMs()).toISOString();
  await changed(old, { hold: { set_at: AT, until, actor: 'karim', reason: 'I look.' } });
  old.server.outside.wallMs = Date.parse(until);
  const ended = autoRejoin(old.context, noLimit);
  expect(old.context.memory.autoRejoin).toMatchObject({ code: 'no_list' });
  await ended;
});

test('why it waits stays on the page, even if its rows cannot be listed', async () => {
  await using old = await anOldMain();
  await changed(old, { divergence: { ...divergence, code: 'records_disagree' } });
  old.world.fault = new Fault('HOST_FAULT', 'pg_waldump is missing.');
  await expect(autoRejoin(old.context, noLimit)).rejects.toThrow('pg_waldump');
  expect(old.context.memory.autoRejoin).toMatchObject({ state: 'waits', code: 'other_history' });
  await changed(old, { divergence });
  old.world.fault = new TypeError('A bug in the program.');
  await expect(autoRejoin(old.context, noLimit)).rejects.toThrow('A bug');
  expect(old.context.memory.autoRejoin).toMatchObject({ state: 'lists' });
});

test('nothing begins while another operation or its script runs, or on a server that has not diverged', async () => {
  await using old = await anOldMain();
  const { context, world } = old;
  await context.lock.run(say('a join'), () => autoRejoin(context, noLimit));
  context.memory.isScriptRunning = true;
  await autoRejoin(context, noLimit);
  context.memory.isScriptRunning = false;
  expect(context.memory.autoRejoin).toBeNull();
  expect(isAutoRejoining(context)).toBe(false);
  const decided = { state: 'repairs', code: 'repairs', sentence: 'It rejoins.' } as const;
  for (const change of [() => changed(old, { divergence: null }), leave]) {
    Object.assign(context.memory, { autoRejoin: decided, autoRejoinLogged: 'repairs' });
    await change();
    expect(isAutoRejoining(context)).toBe(false);
    await autoRejoin(context, noLimit);
    expect(context.memory).toMatchObject({ autoRejoin: null, autoRejoinLogged: null });
  }
  expect([world.sent, world.scripts]).toEqual([[], []]);

  async function leave() {
    await context.nodeFile.update((file) => ({ ...file, membership: null }));
  }
});

test.each([
  ['a minute after its last word', { attempt: 1, phase: 'copy' }, 60_000, 'down', true],
  ['not sooner', { attempt: 1, phase: 'copy' }, 59_999, 'down', false],
  ['not if it has ended', { attempt: 1, phase: 'rolled_back' }, 60_000, 'down', false],
  ['not if an admin has started it', { phase: 'copy' }, 60_000, 'down', false],
  ['not if PostgreSQL runs', { attempt: 1, phase: 'copy' }, 60_000, 'writable', false],
  ['not if there is none', null, 60_000, 'down', false],
] as const)('an interrupted repair runs again: %s', async (_, script, afterMs, state, isRun) => {
  await using old = await anOldMain();
  const { context, server, world } = old;
  const nowMs = context.clock.nowMs() + 1_000_000;
  if (script !== null) await withScript(old, { ...script, atMs: nowMs - afterMs });
  server.outside.seeDatabase(state);
  server.outside.wallMs = nowMs;
  await autoRejoin(context, noLimit);
  expect(world.scripts).toHaveLength(isRun ? 1 : 0);
});
