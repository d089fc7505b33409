/**
 * Main dies between the statements of a removal, which replaces the cluster secret: the secondary takes over each time, and
 * goes on with that rotation (docs/safety.md#leavers). Main's panel reaches its PostgreSQL through a gate, which stops it
 * before the statement. The two servers change places each time.
 */
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { TestServer } from '@proxpanel/testbed/server';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { killWhenWalIsCopied } from '@proxpanel/testbed/wal-copies';
import type { NodeFile } from '@proxpanel/cluster/ports/node-file';
import { IN_CLEAR, makePair, panelOf, waitUntilSettled, type Pair } from '@proxpanel/testbed/pair';
import { expectNoLogin, expectNoVoice, joinOnPaper, membershipIn, signIn } from '../support/removed-members.ts';
import { addSubscriber, readNodeFile } from '../support/panel-status.ts';
import { peerStatusCall, sendSigned } from '../support/signed-calls.ts';
import { startStatementGate, type StatementGate } from '../support/statement-gate.ts';
import { promoteWhenLost } from '../support/promotions.ts';

/** All that a removal changes in the database, in its order, once it has dropped the slot. */
const statements = [
  'update "cluster_nodes" set "status"',
  'INSERT INTO cluster_events',
  'insert into "cluster_members"',
  'ALTER ROLE',
  'ALTER ROLE',
  'ALTER ROLE',
  'insert into "cluster_rotations"',
  'delete from "cluster_rotations"',
  'INSERT INTO cluster_events',
  'commit',
  'SELECT pg_terminate_backend',
  // Before this one main hands the new secret out, and begins to sign with it.
  'insert into "cluster_rotations"',
  'delete from "cluster_rotations"',
  'update "cluster_config" set "secret_fingerprint"',
  'commit',
  // Before this one main tells the others that it does.
  'insert into "cluster_rotations"',
  'delete from "cluster_rotations"',
  'update "cluster_config" set "secret_fingerprint"',
  'commit',
] as const;
const firstCommit = statements.indexOf('commit');

/**
 * Where main dies: at both ends of each transaction, and at what stands alone. Whatever main has done inside of a transaction
 * dies with it, as the first test shows.
 */
const places = [...statements.entries()].filter(
  ([place, text]) => text === 'commit' || /^(commit|SELECT)/.test(statements[place - 1] ?? 'commit'),
);

/** How these begin. The panel's own upkeep writes to the same tables meanwhile. */
const ofRemoval =
  /^(select pg_terminate_backend|update "cluster_nodes" set "status" = \$1, "removed_at"|insert into "cluster_rotations")/i;

const settledWithinMs = 30_000;

let pair: Pair;
const gates = new Map<TestServer, StatementGate>();
/** The complete node.json of the member that is removed. */
let removedMember: NodeFile | null = null;

beforeAll(async () => {
  const timers = { HEARTBEAT_INTERVAL_MS: '500', PROBE_INTERVAL_MS: '500' };
  // The gate cannot pass on the handshake with which a panel checks its certificate.
  pair = await makePair({
    environment: { ...timers, ...IN_CLEAR },
    postgresSettings: { autovacuum: false },
    writers: true,
  });
  for (const server of [pair.one, pair.other]) {
    const gate = await startStatementGate(server.ports.postgres, ofRemoval);
    gates.set(server, gate);
    const url = new URL(server.postgres.url('proxpanel', '127.0.0.1'));
    url.port = String(gate.port);
    await server.bff.restart({ DATABASE_URL: url.href });
  }
}, 240_000);

afterAll(async () => {
  await pair.testbed.dispose();
  for (const gate of gates.values()) await gate[Symbol.asyncDispose]();
});

function gateOf(server: TestServer): StatementGate {
  const gate = gates.get(server);
  if (gate === undefined) throw new Error(`${server.name} has no gate`);
  return gate;
}

function beginRemoval(main: TestServer, gone: NodeFile): Promise<unknown> {
  const path = `/api/cluster/nodes/${String(membershipIn(gone).node_id)}`;
  return panelOf(pair, main)
    .delete(path)
    .catch(() => 'main died');
}

async function waitUntilBefore(place: number, gate: StatementGate): Promise<void> {
  const waiting = await waitFor(() => gate.waiting, { describe: `main to come to ${String(place)}`, intervalMs: 5 });
  const seen = [...gate.passed, waiting].map((text, index) => text.slice(0, statements[index]?.length));
  expect(seen).toEqual(statements.slice(0, place + 1));
}

test('a removal is there as a whole or not at all, whatever statement main has come to', async () => {
  const { main, secondary } = await waitUntilSettled(pair, settledWithinMs);
  const gone = await joinOnPaper(main, membershipIn(readNodeFile(main)).secret);
  const id = membershipIn(gone).node_id;
  const partsOn = async ({ postgres }: TestServer): Promise<unknown> => {
    const [row] = await postgres.query<{ parts: boolean[] }>(
      `SELECT ARRAY[removed_at IS NOT NULL,
                    NOT EXISTS (SELECT FROM pg_authid WHERE rolname ~ $2 AND rolcanlogin),
                    EXISTS (SELECT FROM cluster_rotations WHERE leaver_node_id = $1)] AS parts
         FROM cluster_nodes WHERE id = $1`,
      [id, `_${String(id)}_[ab]$`],
    );
    return row?.parts;
  };
  const gate = gateOf(main);
  gate.reset(0);
  const removal = beginRemoval(main, gone);
  for (const place of statements.keys()) {
    gate.letPass(place);
    await waitUntilBefore(place, gate);
    const isThere = place > firstCommit;
    expect(await partsOn(main), `before statement ${String(place)}`).toEqual([isThere, isThere, isThere]);
    await waitFor(() => partsOn(secondary), {
      describe: `all of it on the secondary before statement ${String(place)}`,
      until: (parts) => JSON.stringify(parts) === JSON.stringify([isThere, isThere, isThere]),
    });
  }
  gate.letPass(Infinity);
  await removal;
  // On a slow machine, the panel's upkeep may already write the end of the rotation once more.
  const last = statements.slice(statements.lastIndexOf('commit', -2) + 1);
  expect(gate.passed.length).toBeGreaterThanOrEqual(statements.length);
  const more = gate.passed.slice(statements.length);
  expect(
    more.every((text, index) => text.startsWith(last[index % last.length] ?? '-')),
    more.join('\n'),
  ).toBe(true);
  gate.reset(Infinity);
});

/** The secondary understands what main signs now, although none of main's rows has reached it since the removal began. */
async function expectUnderstood(main: TestServer, secondary: TestServer): Promise<void> {
  const { secret, node_id: nodeId } = membershipIn(readNodeFile(main));
  const reply = await waitFor(() => sendSigned(secondary.panel(), peerStatusCall(secondary, { nodeId, secret })), {
    describe: 'the secondary to take a call for fresh, soon after its start',
    until: ({ status }) => status !== 401,
  });
  expect(reply.status, JSON.stringify(reply.body)).toBe(200);
}

/** Kills main as soon as the secondary has all of its WAL, so that main can follow afterwards. */
async function kill(main: TestServer, secondary: TestServer): Promise<void> {
  await main.bff.pause();
  // A commit takes along to the disk what the transaction that stands has written.
  await main.postgres.query('BEGIN; SELECT pg_current_xact_id(); COMMIT');
  await killWhenWalIsCopied(main.postgres, secondary.postgres);
  await main.bff.kill();
  await waitFor(() => secondary.postgres.query('SELECT WHERE pg_last_wal_replay_lsn() >= pg_last_wal_receive_lsn()'), {
    describe: "main's last WAL to be replayed",
    until: (rows) => rows.length === 1,
  });
}

function rotationsOf({ postgres }: TestServer): Promise<object[]> {
  return postgres.query('SELECT term::int AS term, number, is_finished FROM cluster_rotations');
}

async function expectLogins(server: TestServer): Promise<void> {
  const { cluster_database: superuser, panel_database: panel } = readNodeFile(server);
  for (const login of [superuser, panel, membershipIn(readNodeFile(server)).replication]) {
    expect(login && (await signIn(server, login)), login?.user).toBe('in');
  }
}

async function expectGone(gone: NodeFile, server: TestServer): Promise<void> {
  await expectNoLogin(gone, server);
  await waitFor(() => membershipIn(readNodeFile(server)).secret !== membershipIn(gone).secret, {
    describe: 'the new main to go on with the rotation, and to sign with the new secret',
    deadlineMs: 10_000,
  });
  await expectNoVoice(gone, server);
}

async function expectStillMember(member: NodeFile, server: TestServer): Promise<void> {
  expect(await signIn(server, membershipIn(member).replication)).toBe('in');
}

for (const [place, text] of places) {
  // Directly after the first commit, the new main has the most left to do.
  const tags = place === firstCommit + 1 ? [] : 'long';
  test(`main dies before statement ${String(place)}, "${text}"`, { tags }, async () => {
    const { main, secondary } = await waitUntilSettled(pair, settledWithinMs);
    removedMember ??= await joinOnPaper(main, membershipIn(readNodeFile(main)).secret);
    await secondary.postgres.query('SELECT pg_wal_replay_pause()');
    gateOf(main).reset(place);
    void beginRemoval(main, removedMember);
    await waitUntilBefore(place, gateOf(main));
    await expectUnderstood(main, secondary);
    await secondary.postgres.query('SELECT pg_wal_replay_resume()');
    await kill(main, secondary);
    const begun = await rotationsOf(secondary);

    const panel = panelOf(pair, secondary);
    await promoteWhenLost(panel);
    await expectLogins(secondary);
    await addSubscriber(panel, `after-statement-${String(place)}`);
    if (place > firstCommit) {
      await expectGone(removedMember, secondary);
      removedMember = null;
    } else {
      await expectStillMember(removedMember, secondary);
    }

    gateOf(main).reset(Infinity);
    await main.start();
    await waitUntilSettled(pair, settledWithinMs);
    await waitFor(() => rotationsOf(secondary), {
      describe: 'that rotation to be finished, and no other to begin',
      deadlineMs: settledWithinMs,
      until: (rows) => JSON.stringify(rows) === JSON.stringify(begun.map((row) => ({ ...row, is_finished: true }))),
    });
    expect(membershipIn(readNodeFile(main)).secret).toBe(membershipIn(readNodeFile(secondary)).secret);
  });
}
