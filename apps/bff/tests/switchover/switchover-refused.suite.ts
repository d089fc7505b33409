/**
 * Tests planned changes that are refused, or that fail before main permits the promotion (the grant): everything stays as it
 * was (docs/failover.md#switchover, docs/safety.md#grant).
 */
import { beforeAll, expect, test, onTestFinished } from 'vitest';
import { rehearseReplySchema } from '@proxpanel/contracts/cluster/role-change';
import { errorReplySchema } from '@proxpanel/contracts/fault';
import { monotonicMs } from '@proxpanel/testbed/ha/monotonic';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { panelOf, waitUntilSettled, type Pair } from '@proxpanel/testbed/pair';
import { addSubscriber, expectRefusal, readNodeFile, readStatus, waitForStatus } from '../support/panel-status.ts';
import { askToPromote, readOperationFile } from '../support/promotions.ts';
import { sendSigned, type SignedCall } from '../support/signed-calls.ts';
import { askToSwitch, expectNothingLost, startClients, waitForOperation } from '../support/switchovers.ts';
import { sharedPair } from '../support/shared-pair.ts';

let pair: Pair;

beforeAll(async () => {
  pair = await sharedPair();
});

const planned = (body: object = {}) => askToPromote(panelOf(pair, pair.one), { mode: 'switchover', ...body });

/** Returns a call that is signed as the other server of the pair would sign it. */
function callOf(to: 'one' | 'other', path: string, body: object): SignedCall {
  const [target, caller] = to === 'one' ? [pair.one, pair.other] : [pair.other, pair.one];
  const { membership } = readNodeFile(target);
  const own = readNodeFile(caller).membership;
  if (membership === null || own === null) throw new Error('the two are not joined');
  return {
    secret: membership.secret,
    issuer: `node:${String(own.node_id)}`,
    path,
    target: { clusterId: membership.cluster_id, nodeId: membership.node_id },
    body,
  };
}

test('safety.md#preflight: each with its own sentence, and nothing is changed', async () => {
  await waitUntilSettled(pair);
  const { one, other } = pair;
  await one.postgres.query("SELECT pg_create_physical_replication_slot('unused')");
  onTestFinished(async () => void (await one.postgres.query("SELECT pg_drop_replication_slot('unused')")));
  const before = readNodeFile(one).membership;
  const cases = [
    [
      one,
      'ALTER SYSTEM SET restart_after_crash = off',
      'ALTER SYSTEM RESET restart_after_crash',
      /restart_after_crash/,
    ],
    [
      one,
      "ALTER SYSTEM SET promote_trigger_file = '/tmp/x'",
      'ALTER SYSTEM RESET promote_trigger_file',
      /promote_trigger/,
    ],
    [
      other,
      "ALTER SYSTEM SET recovery_min_apply_delay = '1s'",
      'ALTER SYSTEM RESET recovery_min_apply_delay',
      /candidate.*delay/,
    ],
  ] as const;
  for (const [server, set, reset, sentence] of cases) {
    // PostgreSQL 16 has removed this setting.
    if (set.includes('promote_trigger_file') && server.postgres.version !== '15') continue;
    await server.postgres.query(set);
    await server.postgres.query('SELECT pg_reload_conf()');
    const reply = await planned();
    expectRefusal(reply, 'BLOCKED', sentence);
    expect(errorReplySchema.parse(reply.body).reasons?.length).toBeGreaterThan(0);
    await server.postgres.query(reset);
    await server.postgres.query('SELECT pg_reload_conf()');
  }
  expectRefusal(await planned({ node_id: 99 }), 'BLOCKED', 'no such secondary');
  expect(readNodeFile(one).membership).toMatchObject({ term: before?.term, handover: null });
  expect((await readStatus(panelOf(pair, one))).writes.allowed).toBe(true);
});

test('rehearse: every check in a line, no gap before a switchover, from either page, and nothing is changed', async () => {
  await waitUntilSettled(pair);
  for (const server of [pair.one, pair.other]) {
    const panel = panelOf(pair, server);
    const reply = rehearseReplySchema.parse(await panel.expectOk(panel.post('/api/cluster/rehearse', {})));
    expect(reply.ok, JSON.stringify(reply)).toBe(true);
    expect(reply.estimated_gap_ms).toBeNull();
    expect(reply.checks.map(({ name }) => name)).toEqual(
      expect.arrayContaining(['way', 'state', 'settings', 'candidate']),
    );
  }
  expect(readNodeFile(pair.other).membership?.handover).toBeNull();
});

test('safety.md#grant: nobody but the candidate gets one, and not for a change that is not under way', async () => {
  const { main, secondary } = await waitUntilSettled(pair);
  const { membership } = readNodeFile(secondary);
  const body = {
    operation_id: crypto.randomUUID(),
    term: membership?.term,
    candidate_node_id: membership?.node_id,
    received_lsn: 'F/0',
  };
  const unknown = await sendSigned(main.panel(), callOf('one', '/api/cluster/grant', body));
  expect(unknown.body).toMatchObject({ granted: false });
  const other = { ...body, candidate_node_id: readNodeFile(main).membership?.node_id };
  expect((await sendSigned(main.panel(), callOf('one', '/api/cluster/grant', other))).body).toMatchObject({
    granted: false,
  });
  expect(await main.postgres.isInRecovery()).toBe(false);
});

test('safety.md#grant: "discarded" is for ever: a take-over that arrives later is refused', async () => {
  const { secondary } = await waitUntilSettled(pair);
  const { membership } = readNodeFile(secondary);
  const id = crypto.randomUUID();
  const discarded = await sendSigned(secondary.panel(), callOf('other', '/api/cluster/discard', { operation_id: id }));
  expect(discarded.body).toEqual({ discarded: true, promoted: false, term: 0 });
  const late = await sendSigned(
    secondary.panel(),
    callOf('other', '/api/cluster/prepare', {
      operation_id: id,
      term: membership?.term,
      candidate_node_id: membership?.node_id,
      kind: 'switchover',
      stage: 'take_over',
      actor: 'late',
      reason: null,
      last_lsn: '0/1',
      last_is_checkpoint: false,
    }),
  );
  expect(late.body).toMatchObject({ ready: false });
  expect(await secondary.postgres.isInRecovery()).toBe(true);
});

test('safety.md#grant: a candidate that dies before it leaves main as it was, its writes open, nothing lost', async () => {
  const { main, secondary } = await waitUntilSettled(pair);
  const writers = startClients(pair);
  try {
    await writers.waitForAcks(50);
    const asked = askToSwitch(pair, main);
    await waitFor(() => readOperationFile(secondary) ?? readOperationFile(main), {
      describe: 'main to be shut',
      intervalMs: 1,
      deadlineMs: 45_000,
      until: (operation) =>
        operation?.phases.some(({ name, state }) => name === 'shut_database' && state !== 'pending') === true,
    });
    await secondary.bff.pause();
    const operation = await waitForOperation(pair, main, await asked);
    expect(operation.state, JSON.stringify(operation)).toBe('rolled_back');
    await writers.waitForAck(monotonicMs(), { server: main.name });
    await addSubscriber(panelOf(pair, main), 'after-the-way-back');
  } finally {
    secondary.bff.resume();
    await writers.stop();
  }
  const after = await waitUntilSettled(pair);
  expect(after.main).toBe(main);
  await expectNothingLost(main, writers);
  await waitForStatus(
    panelOf(pair, secondary),
    'the planned change to be offered again',
    ({ promote }) => promote.allowed,
  );
});
