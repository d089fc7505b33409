/** Tests what an admin's decision to promote can override, and what it cannot (docs/safety.md#becoming-main). */
import type { Operation, PromoteBody } from '@proxpanel/contracts/cluster/operations';
import { Fault } from '@proxpanel/contracts/fault';
import { defaultClusterSettings } from '@proxpanel/contracts/cluster/settings';
import { say } from '@proxpanel/contracts/messages/say';
import { expect, test } from 'vitest';
import { acceptPromise } from '../lease/promises.ts';
import { afterLossOfMain } from '../testing/lost-main.ts';
import { failOver, promoteSecondary } from './fail-over.ts';
import { promotionSteps } from './promotion-steps.ts';

type Lost = Awaited<ReturnType<typeof afterLossOfMain>>;

function promote({ context }: Lost, body: Partial<PromoteBody> = {}) {
  return promoteSecondary(context, { mode: 'emergency', ...body }, 'rania');
}

/** Lets the promotion end, and returns the record of this step. */
async function stepOf({ clock, operations }: Lost, name: string) {
  await clock.runFor(30_000);
  const [operation] = operations.values();
  return operation?.phases.find((phase) => phase.name === name);
}

test('the name that the admin has to type is main’s if main may be alive, and this server’s for any other warning', async () => {
  await using cutOff = await afterLossOfMain({ hasArbiter: false });
  const silent = () => Promise.reject(new Fault('MAIN_TIMEOUT', 'No answer.'));
  Object.assign(cutOff.context, { portProbes: { postgresAnswers: silent } });
  await expect(promote(cutOff, { confirm: 'Tripoli' })).rejects.toMatchObject({
    code: 'CONFIRMATION_NEEDED',
    message: 'Type the name of main, "Node 1", to confirm that it is off.',
    details: { field: 'confirm', reasons: [{ code: 'main_silent' }] },
  });
  await expect(promote(cutOff, { confirm: 'Node 1' })).resolves.toMatchObject({ kind: 'emergency_promotion' });
  const fence = { kind: 'superseded', at: '2026-01-01T00:00:00.000Z', reason: 'Two mains.', term: 1 } as const;
  await using fenced = await afterLossOfMain({ changes: { fence } });
  await expect(promote(fenced, { confirm: 'Node 1' })).rejects.toThrow('Type the name of this server, "Tripoli"');
  await expect(promote(fenced, { confirm: 'Tripoli' })).resolves.toMatchObject({ kind: 'emergency_promotion' });
});

test("main's name still confirms when a silent main turns out to refuse connections, but not when it answers", async () => {
  const fence = { kind: 'superseded', at: '2026-01-01T00:00:00.000Z', reason: 'Two mains.', term: 1 } as const;
  await using answering = await afterLossOfMain({ hasArbiter: false, changes: { fence } });
  const status = { ...answering.outside.status, database_state: 'down' };
  Object.assign(answering.members.get(1)?.answers ?? {}, { peerStatus: () => status });
  answering.clock.pass(1_000);
  await expect(promote(answering, { confirm: 'Node 1' })).rejects.toThrow('Type the name of this server');
  await using refusing = await afterLossOfMain({ hasArbiter: false, changes: { fence } });
  await expect(promote(refusing, { confirm: 'Node 3' })).rejects.toThrow('Type the name of this server');
  await expect(promote(refusing, { confirm: 'Node 1' })).resolves.toMatchObject({ kind: 'emergency_promotion' });
});

test('safety.md#arbiter-away: an admin can go on without the arbiter, but not past a promise to main', async () => {
  await using lost = await afterLossOfMain();
  const { context, operations, clock } = lost;
  const read = () => Promise.reject(new Fault('ARBITER_AWAY', 'No answer.'));
  Object.assign(context.arbiter, { read });
  await acceptPromise(context, { node_id: 1, term: 1, duration_ms: 20_000 }, 1);
  const withoutArbiter = { without_arbiter: true, confirm: 'Node 1' };
  const refused = { code: 'BLOCKED', details: { reasons: [{ code: 'promise_runs' }] } };
  await expect(promote(lost, withoutArbiter)).rejects.toMatchObject(refused);
  // The promise may be newer than the admin's request.
  const begun = { kind: 'emergency_promotion', without_arbiter: true } as Operation;
  const checked = promotionSteps.check?.(context, begun, clock.timeout(10_000));
  await expect(checked).rejects.toMatchObject(refused);
  clock.pass(20_000);
  await promote(lost, withoutArbiter);
  expect(await stepOf(lost, 'take_lease')).toMatchObject({ state: 'skipped' });
  expect([...operations.values()]).toMatchObject([{ state: 'completed', without_arbiter: true }]);
});

test('docs/safety.md#replay: a replay that was paused by hand is resumed for an admin, and not for an automatic failover', async () => {
  for (const isAdmin of [true, false]) {
    const resumed: string[] = [];
    const resumeReplay = () => {
      resumed.push('resumed');
      outside.positions = { ...outside.positions, replay: { state: 'runs', lowerSettings: [] } };
    };
    await using lost = await afterLossOfMain({ replication: { resumeReplay } });
    const { outside, context, look } = lost;
    outside.positions = { ...outside.positions, replay: { state: 'paused_by_hand', lowerSettings: [] } };
    await look();
    if (isAdmin) await promote(lost, { confirm: 'Tripoli' });
    else await failOver(context, say('Main is lost.'), 62);
    expect((await stepOf(lost, 'check'))?.state).toBe(isAdmin ? 'completed' : 'failed');
    expect(resumed).toEqual(isAdmin ? ['resumed'] : []);
  }
});

test.each(['sync', 'async'] as const)(
  'safety.md#promotion: with `%s`, commits of the new main wait for the record of its promotion, or not',
  async (durability) => {
    const prepared: unknown[] = [];
    const prepareCandidate = (waits: unknown) => void prepared.push(waits);
    const settings = { ...defaultClusterSettings, durability };
    await using lost = await afterLossOfMain({
      hasArbiter: false,
      changes: { settings },
      replication: { prepareCandidate },
    });
    await promote(lost);
    await stepOf(lost, 'check');
    expect(prepared).toEqual([durability === 'sync']);
  },
);
