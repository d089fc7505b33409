/**
 * Tests `SELECT pg_promote()` by hand on the secondary (docs/safety.md#standings). If main lives, the panel makes this
 * database read-only again. The secondary then never takes over by itself with the rows that it wrote. If main is dead, the
 * panel offers to make this server main.
 */
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { PanelClient } from '@proxpanel/testbed/panel-client';
import type { TestServer } from '@proxpanel/testbed/server';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { makePair, waitUntilSettled, type Pair } from '@proxpanel/testbed/pair';
import { addSubscriber, expectRefusal, readNodeFile, subscribersOf, waitForStatus } from '../support/panel-status.ts';
import { askToPromote, promote, writableServers } from '../support/promotions.ts';
import { runScript } from '../support/scripts.ts';

let pair: Pair;
let main: TestServer;
let secondary: TestServer;
let mainPanel: PanelClient;
let panel: PanelClient;

beforeAll(async () => {
  pair = await makePair({
    // PostgreSQL may start slowly on a busy machine. With this high limit main does not hand over its role because of that.
    environment: { AUTO_FAILOVER: 'true', DB_DOWN_AFTER_MS: '60000' },
  });
  ({ one: main, other: secondary, onePanel: mainPanel, otherPanel: panel } = pair);
}, 240_000);

afterAll(() => pair.testbed.dispose());

const membershipOf = (server: TestServer) => readNodeFile(server).membership;

/** Waits until the secondary is proved to be main's copy, and a new row of main has arrived there. */
async function expectReplication(username: string): Promise<void> {
  await waitUntilSettled(pair);
  await addSubscriber(mainPanel, username);
  await waitFor(() => subscribersOf(secondary), {
    describe: `${username} to arrive`,
    until: (rows) => rows.includes(username),
  });
}

async function promoteByHand(): Promise<void> {
  await secondary.postgres.query('SELECT pg_promote()');
  const { actions, notices } = await waitForStatus(
    panel,
    'the secondary to say that it has diverged',
    ({ divergence }) => divergence?.code === 'own_promotion_unrecorded',
  );
  expect(await secondary.postgres.isInRecovery()).toBe(true);
  expect(actions.rejoin.allowed).toBe(true);
  expect(notices.map(({ code }) => code)).toContain('diverged');
}

async function rejoin(): Promise<void> {
  const script = await panel.expectOk(panel.post<{ script_path: string }>('/api/cluster/rejoin', {}));
  const end = await runScript(secondary, script.script_path);
  expect(end.exitCode, end.output).toBe(0);
}

test('beside a living main: it is shut and has diverged, is not promoted beside main, and Rejoin makes it a copy again', async () => {
  await promoteByHand();
  expectRefusal(await askToPromote(panel, { confirm: 'DC2 Standby' }), 'BLOCKED', /Main takes writes/);
  expect(await writableServers(main, secondary)).toEqual(['one (main)']);
  await addSubscriber(mainPanel, 'only-on-main');
  // Main was never promoted, so it has no list of promotions that could prove the repair.
  await rejoin();
  await expectReplication('after-the-repair');
  expect(await subscribersOf(secondary)).toContain('only-on-main');
});

test(
  'main dies after a promotion by hand: it does not make itself main without main’s rows, says why, and offers it',
  { tags: 'long' },
  async () => {
    await promoteByHand();
    await addSubscriber(mainPanel, 'missing-here');
    await main.kill();
    const alive = ['main_not_silent_long_enough', 'main_answers', 'main_database_answers', 'wal_flows'];
    const { failover } = await waitForStatus(
      panel,
      'main to count as lost',
      ({ failover: now }) =>
        now !== null && now.blockers.length > 0 && !now.blockers.some(({ code }) => alive.includes(code)),
      60_000,
    );
    expect(failover?.blockers.map(({ code }) => code)).toContain('diverged');
    expect(await secondary.postgres.isInRecovery()).toBe(true);
    const offered = await waitForStatus(panel, 'the offer to write here', ({ notices }) =>
      notices.some(({ code, command }) => code === 'promote_offered' && command !== null),
    );
    expect(offered.promote).toMatchObject({ allowed: true, mode: 'emergency', confirm_name: 'DC2 Standby' });

    await main.start();
    await mainPanel.signIn();
    await waitForStatus(mainPanel, 'main to take writes', ({ writes }) => writes.allowed);
    await rejoin();
    await expectReplication('main-is-back');
    expect(await subscribersOf(secondary)).toContain('missing-here');
  },
);

test('promoted with main dead and the panel down: the panel shuts it, offers at once to make it main, and it takes writes', async () => {
  await secondary.bff.kill();
  await main.kill();
  await secondary.postgres.query('SELECT pg_promote()');
  await secondary.postgres.query("INSERT INTO subscribers (username) VALUES ('written-by-hand')");
  await secondary.bff.start();
  await secondary.bff.waitUntilReady();
  await panel.signIn();
  await waitForStatus(
    panel,
    'the offer to make it main',
    ({ notices, promote: offer }) =>
      notices.some(({ code }) => code === 'promote_offered') && offer.allowed && offer.mode === 'emergency',
  );
  expect(membershipOf(secondary)?.unproved).toMatchObject({ took_writes: true });
  expectRefusal(await askToPromote(panel), 'CONFIRMATION_NEEDED', /DC2 Standby/);
  const operation = await promote(panel);
  expect(operation.state, JSON.stringify(operation)).toBe('completed');
  await addSubscriber(panel, 'on-the-new-main');
  expect(await subscribersOf(secondary)).toEqual(expect.arrayContaining(['written-by-hand', 'on-the-new-main']));
  const promoted = membershipOf(secondary);
  expect(promoted).toMatchObject({ main_node_id: promoted?.node_id, unproved: null });
});
