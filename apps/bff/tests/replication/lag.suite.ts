/**
 * Tests that the shown lag is true or unknown, and never 0 by default . One of two real servers streams from
 * the other.
 */
import { beforeAll, expect, test } from 'vitest';
import type { StatusNode } from '@proxpanel/contracts/cluster/nodes';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import type { PanelClient } from '@proxpanel/testbed/panel-client';
import type { TestServer } from '@proxpanel/testbed/server';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { sharedPair } from '../support/shared-pair.ts';

const pageBytes = 8_192;

let main: TestServer;
let secondary: TestServer;
let mainPanel: PanelClient;
let secondaryPanel: PanelClient;

beforeAll(async () => {
  ({ one: main, other: secondary, onePanel: mainPanel, otherPanel: secondaryPanel } = await sharedPair());
  await main.postgres.query('CREATE TABLE ballast (filler text)');
});

async function status(panel: PanelClient): Promise<ClusterStatus> {
  return panel.expectOk(panel.get<ClusterStatus>('/api/cluster/status'));
}

async function secondaryNode(panel: PanelClient): Promise<StatusNode> {
  const node = (await status(panel)).nodes.find((candidate) => !candidate.is_main);
  if (node === undefined) throw new Error('the status has no secondary');
  return node;
}

/** Returns the bytes of WAL that the secondary has not replayed yet, as main's PostgreSQL counts them. */
async function trueLagBytes(): Promise<number> {
  const [row] = await main.postgres.query<{ bytes: string }>(
    'SELECT pg_wal_lsn_diff(pg_current_wal_lsn(), replay_lsn) AS bytes FROM pg_stat_replication',
  );
  return Number(row?.bytes);
}

async function waitUntilCaughtUp(): Promise<void> {
  for (const panel of [mainPanel, secondaryPanel]) {
    await waitFor(() => secondaryNode(panel), {
      describe: 'a lag of 0 bytes and 0 s',
      until: (node) => node.replication_lag_bytes === 0 && node.replication_lag_seconds === 0,
      deadlineMs: 60_000,
    });
  }
}

test('an idle, caught-up secondary shows 0 s on both servers, however old the last transaction is', async () => {
  // Heartbeats make main's panel write to the database. While this panel is paused, the last replayed transaction grows old.
  await waitUntilCaughtUp();
  await main.bff.pause();
  try {
    await waitFor(
      () =>
        secondary.postgres.query<{ old: boolean }>(
          "SELECT now() - pg_last_xact_replay_timestamp() > interval '4 s' AS old",
        ),
      { describe: 'a last transaction 4 s old', until: (rows) => rows[0]?.old === true },
    );
    const node = await secondaryNode(secondaryPanel);
    expect(node.replication_lag_seconds).toBe(0);
    expect(node.replication_lag_bytes).toBe(0);
  } finally {
    main.bff.resume();
  }
  await waitUntilCaughtUp();
});

test('with replay paused and 50 MB written, the bytes equal pg_wal_lsn_diff within a page, and the seconds grow', async () => {
  await waitUntilCaughtUp();
  await secondary.postgres.query('SELECT pg_wal_replay_pause()');
  try {
    await main.postgres.query(
      'INSERT INTO ballast SELECT repeat(md5(i::text), 32) FROM generate_series(1, 50000) AS i',
    );
    // Main's PostgreSQL learns `replay_lsn` from the standby's replies. Wait until the lag contains all the rows.
    await waitFor(trueLagBytes, { describe: '50 MB of lag', until: (bytes) => bytes > 50_000_000 });
    // Heartbeats write to main all the time. Compare again until both figures come from about the same moment.
    await waitFor(
      async () => {
        const before = await trueLagBytes();
        const shown = (await secondaryNode(mainPanel)).replication_lag_bytes;
        return { before, shown, difference: shown === null ? Infinity : Math.abs(shown - before) };
      },
      {
        describe: 'the tab to show the true bytes',
        until: ({ difference }) => difference <= pageBytes,
        intervalMs: 200,
      },
    );
    const first = (await secondaryNode(mainPanel)).replication_lag_seconds;
    await waitFor(() => secondaryNode(mainPanel), {
      describe: 'the seconds to grow',
      until: (node) => (node.replication_lag_seconds ?? 0) > (first ?? Infinity) + 2,
    });
    const own = await waitFor(() => secondaryNode(secondaryPanel), {
      describe: 'the secondary to see its own lag',
      until: (node) => (node.replication_lag_bytes ?? 0) > 50_000_000,
    });
    expect(own.replication_lag_seconds).toBeGreaterThan(0);
  } finally {
    await secondary.postgres.query('SELECT pg_wal_replay_resume()');
  }
  await waitUntilCaughtUp();
});

test('a secondary whose receiver is down shows unknown on both servers, never 0', async () => {
  await waitUntilCaughtUp();
  // At each tick the secondary's panel restores the connection to main. Pause this panel, so that the receiver stays down.
  await secondary.bff.pause();
  await secondary.postgres.query("ALTER SYSTEM SET primary_conninfo = 'host=127.0.0.1 port=1'");
  await secondary.postgres.query('SELECT pg_reload_conf()');
  await waitFor(() => secondaryNode(mainPanel), {
    describe: 'main to say unknown',
    until: (node) => node.replication_lag_bytes === null && node.replication_lag_seconds === null,
  });
  secondary.bff.resume();
  // The panel restores the connection to main by itself, and then the lag is known again.
  await waitUntilCaughtUp();
});

test('when main’s PostgreSQL stops, the secondary says unknown', async () => {
  await waitUntilCaughtUp();
  await main.postgres.stop('fast');
  try {
    const node = await waitFor(() => secondaryNode(secondaryPanel), {
      describe: 'the secondary to say unknown',
      until: (candidate) => candidate.replication_lag_bytes === null,
    });
    expect(node.replication_lag_seconds).toBeNull();
    const shown = await status(mainPanel);
    expect(shown.database.state).toBe('down');
    expect(shown.nodes.find((candidate) => !candidate.is_main)?.replication_lag_bytes).toBeNull();
  } finally {
    await main.postgres.start();
  }
  await waitUntilCaughtUp();
});
