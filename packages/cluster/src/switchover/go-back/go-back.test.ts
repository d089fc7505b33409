/** Going back between two servers in memory (docs/safety.md#going-back). The simulator adds a kill at each step. */
import { expect, test } from 'vitest';
import { isInForce } from '@proxpanel/contracts/cluster/role-change';
import { Fault } from '@proxpanel/contracts/fault';
import { probePeers } from '../../peers/probe-peers.ts';
import { endHold, setHold } from '../../promotion/set-hold.ts';
import { requireMembership } from '../../state/membership.ts';
import { aDivergedPair, type DivergedPair } from '../../testing/diverged-pair.ts';
import { lastOperation, type Server } from '../../testing/two-servers.ts';
import { cancelGoBack } from './go-back-main.ts';
import { findGap } from './check-go-back.ts';

const MINUTE_MS = 60_000;
const membershipOf = ({ context }: Server) => requireMembership(context.nodeFile.get());

function stateOf({ main, old, everBothWrote }: DivergedPair) {
  const both = [main, old];
  return {
    everBothWrote,
    databases: both.map(({ outside }) => outside.database.state),
    takesWrites: both.map(({ context }) => context.roles.view().writesAllowed),
    lostRowsOf: both.map(({ context }) => context.lostRowFiles.list().map((list) => list.node_id)),
    isPaused: both.map((server) => isInForce(membershipOf(server).hold, server.clock.nowMs())),
    reserved: old.context.memory.handover.reserved,
  };
}
const unchanged = {
  everBothWrote: false,
  databases: ['writable', 'recovery'],
  takesWrites: [true, false],
  lostRowsOf: [[2], [2]],
  isPaused: [false, false],
  reserved: null,
};
const wentBack = {
  ...unchanged,
  databases: ['recovery', 'writable'],
  takesWrites: [false, true],
  lostRowsOf: [[1], [1]],
  isPaused: [true, true],
};

test("promotes the old main, fences main, and keeps main's rows on both servers", async () => {
  await using pair = await aDivergedPair();
  const { main, old } = pair;
  const operation = await pair.goBack();
  expect(operation?.phases.filter(({ state }) => state !== 'completed')).toEqual([]);
  expect(stateOf(pair)).toEqual(wentBack);
  expect(membershipOf(main)).toMatchObject({ fence: { kind: 'superseded' }, divergence: { main_node_id: 2 } });
  for (const server of [main, old]) {
    expect(lastOperation(server)).toMatchObject({ state: 'completed', goes_back: true });
    expect(server.context.lostRowFiles.list()).toMatchObject([{ id: operation?.id, tables: [{ created: 1 }] }]);
  }
  expect(old.calls).toContain('replication.prepareCandidate');
});

test("needs the old main's name as confirmation", async () => {
  await using pair = await aDivergedPair();
  await expect(pair.begin('Node 1')).rejects.toMatchObject({ code: 'CONFIRMATION_NEEDED' });
  expect(pair.main.operations.size).toBe(0);
});

test.each([
  ['trial', { structure: 1 }, 'failed', unchanged],
  ['trial', { vanished: 1 }, 'completed', wentBack],
  ['trial', { accountingLeftOut: 1 }, 'completed', wentBack],
  ['last', { accountingLeftOut: 1 }, 'completed', wentBack],
  ['last', { vanished: 1 }, 'rolled_back', unchanged],
])('the %s list has the gap %j: %s', async (which, gap, state, expected) => {
  await using pair = await aDivergedPair();
  pair.world.whileListing[which === 'trial' ? 0 : 1] = async () => gap;
  expect(await pair.goBack()).toMatchObject({ state });
  expect(stateOf(pair)).toEqual(expected);
  expect(pair.old.operations.size, 'orders to take over').toBe(state === 'completed' ? 1 : 0);
});

test.each([
  [{ usesJournal: true, isStartRemoved: true, vanished: 1 }, 'completed'],
  [{ usesJournal: true, unreadable: 'invalid record' }, 'completed'],
  [{ usesJournal: true, mayBeginEarlier: true }, 'completed'],
  [{ usesJournal: false, isStartRemoved: true }, 'failed'],
  [{ usesJournal: true, isStartRemoved: true, leftOut: 1 }, 'failed'],
  [{ usesJournal: true, isStartRemoved: true, structure: 1 }, 'failed'],
  [{ usesJournal: true, vanished: 1 }, 'rolled_back'],
])('with consent to a gap, lists with %j: %s', async (gap, state) => {
  await using pair = await aDivergedPair();
  pair.world.whileListing.push(
    async () => gap,
    async () => gap,
  );
  await pair.begin('Node 2', 'Node 1');
  expect(await pair.finish()).toMatchObject({ state });
  expect(stateOf(pair)).toEqual(state === 'completed' ? wentBack : unchanged);
});

test("missing WAL needs main's typed name, which the preview asks for after the trial", async () => {
  await using pair = await aDivergedPair();
  expect(findGap(pair.main.context, pair.list.id)).toBeUndefined();
  pair.world.whileListing[0] = async () => ({ usesJournal: true, isStartRemoved: true });
  expect(await pair.goBack()).toMatchObject({ state: 'failed', outcome: expect.stringContaining('accept this gap') });
  expect(findGap(pair.main.context, pair.list.id)).toMatchObject({ name: 'Node 1' });
  await expect(pair.begin('Node 2', 'Node 2')).rejects.toMatchObject({ details: { field: 'accept_gap' } });
  expect(stateOf(pair)).toEqual(unchanged);
});

test('rolls back if the last list cannot be made', async () => {
  await using pair = await aDivergedPair();
  pair.world.whileListing[1] = () => Promise.reject(new Fault('NOT_AVAILABLE', 'The WAL is gone.'));
  expect(await pair.goBack()).toMatchObject({ state: 'rolled_back', outcome: expect.stringContaining('WAL is gone') });
  expect(stateOf(pair)).toEqual(unchanged);
});

test('fails if a row is added to main during the trial', async () => {
  await using pair = await aDivergedPair();
  pair.world.whileListing[0] = async () => void pair.world.addedFrom.push(pair.list.id);
  expect(await pair.goBack()).toMatchObject({ state: 'failed', outcome: expect.stringContaining('were added') });
  expect(stateOf(pair)).toEqual(unchanged);
});

test('rolls back if a row is added just before main stops', async () => {
  await using pair = await aDivergedPair();
  pair.main.context.database.onChange(() => void pair.world.addedFrom.push(pair.list.id));
  expect(await pair.goBack()).toMatchObject({ state: 'rolled_back', outcome: expect.stringContaining('were added') });
  expect(stateOf(pair)).toEqual(unchanged);
});

test('fails if a rejoin begins between the check and the trial', async () => {
  await using pair = await aDivergedPair();
  await pair.begin();
  pair.old.context.memory.isScriptRunning = true;
  expect(await pair.finish()).toMatchObject({ state: 'failed', outcome: expect.stringContaining('rejoin has begun') });
  expect(pair.old.context.comparedRowFiles.list()).toEqual([]);
  expect(stateOf(pair)).toEqual(unchanged);
});

test('fails if a member has not paused automatic failover', async () => {
  await using pair = await aDivergedPair();
  Object.assign(pair.main.members.get(2)?.answers ?? {}, { noteHold: undefined });
  expect(await pair.goBack()).toMatchObject({ state: 'failed', outcome: expect.stringContaining('has not paused') });
  expect(stateOf(pair)).toEqual(unchanged);
});

test('rolls back if automatic failover is resumed before the grant', async () => {
  await using pair = await aDivergedPair();
  pair.world.whileListing[1] = async () => void (await endHold(pair.old.context, 'omar'));
  expect(await pair.goBack()).toMatchObject({ state: 'rolled_back', outcome: expect.stringContaining('was resumed') });
  expect(stateOf(pair)).toEqual(unchanged);
});

test.each([
  [1, 60],
  [90, 90],
])("an admin's pause of %i min lasts %i min, also after a rollback", async (minutes, expected) => {
  await using pair = await aDivergedPair();
  const { context, clock } = pair.main;
  const startMs = clock.nowMs();
  await setHold(context, { until: new Date(startMs + minutes * MINUTE_MS).toISOString(), reason: 'Cables' }, 'omar');
  pair.world.whileListing[1] = async () => ({ vanished: 1 });
  expect(await pair.goBack()).toMatchObject({ state: 'rolled_back' });
  const { hold } = membershipOf(pair.old);
  expect((Date.parse(hold?.until ?? '') - startMs) / MINUTE_MS).toBeCloseTo(expected, 0);
});

test('a rollback keeps the pause of an earlier going back', async () => {
  await using pair = await aDivergedPair();
  const { context, clock } = pair.main;
  const until = new Date(clock.nowMs() + 90 * MINUTE_MS).toISOString();
  await setHold(context, { until, reason: 'Going back to the old main' }, 'omar');
  pair.world.whileListing[1] = async () => ({ vanished: 1 });
  await pair.goBack();
  expect(stateOf(pair)).toEqual({ ...unchanged, isPaused: [true, true] });
});

test.each([
  ['main', 'pause_failover', unchanged],
  ['main', 'await_new_main', wentBack],
  ['old', 'record_promotion', wentBack],
] as const)("%s restarts in %s: one server writes, and the other's rows are kept", async (name, step, expected) => {
  await using pair = await aDivergedPair();
  const server = pair[name];
  await pair.begin();
  const phase = () => lastOperation(server)?.phases.find((each) => each.name === step);
  while ((phase()?.state ?? 'pending') === 'pending') await server.clock.runFor(5);
  await pair.restart(server);
  pair.equip();
  await pair.finish();
  expect(stateOf(pair)).toEqual(expected);
});

test('an expired pause is replaced by one of 24 hours', async () => {
  await using pair = await aDivergedPair();
  const { context, clock } = pair.main;
  await setHold(context, { until: new Date(clock.nowMs() + MINUTE_MS).toISOString(), reason: 'Cables' }, 'omar');
  await endHold(context, 'omar');
  await pair.goBack();
  expect(isInForce(membershipOf(pair.old).hold, clock.nowMs() + 23 * 60 * MINUTE_MS)).toBe(true);
});

test('a failure after the role has moved keeps the pause', async () => {
  await using pair = await aDivergedPair();
  const operation = await pair.begin();
  await pair.finish();
  await cancelGoBack(pair.main.context, operation);
  expect(stateOf(pair)).toEqual(wentBack);
});

test.each([
  [0, 'writable'],
  [70_000, 'recovery'],
])('after a slow list and %i ms of silence from the old main, the rollback leaves main %s', async (silentMs, state) => {
  await using pair = await aDivergedPair();
  const { context, clock, members, outside } = pair.main;
  pair.world.whileListing[1] = async () => {
    clock.pass(70_000);
    await probePeers(context, context.ending);
    Object.assign(members.get(2) ?? {}, { askMs: Infinity });
    clock.pass(silentMs);
    throw new Fault('MAIN_UNREACHABLE', 'No route.');
  };
  await pair.goBack();
  expect(outside.database.state).toBe(state);
});
