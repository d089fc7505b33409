/** What the loops and the command line write, beside the endpoints. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { closeSilentSessions } from '@proxpanel/adapters/postgres/panel-store/close-silent-sessions';
import { createRetentionPort } from '@proxpanel/adapters/postgres/retention/delete-batches';
import { createSessionIndex } from '@proxpanel/adapters/postgres/retention/session-index';
import { connect } from '@proxpanel/adapters/postgres/testing/test-database';
import { RETENTION_KINDS } from '@proxpanel/contracts/panel/retention';
import { paste } from '../support/command-line.ts';
import { runCommand, type Act } from './stage.ts';

const DAY_MS = 86_400_000;

/** These loops wait for hours, or for the other server. So the test calls their work. */
export const LOOP_ACTS: Readonly<Record<string, Act>> = {
  async retention({ server }) {
    await using connections = connect(server.postgres);
    const port = createRetentionPort(connections.cluster);
    for (const kind of [...RETENTION_KINDS, 'revocations', 'journal'] as const) await port.deleteBatch(kind, 0);
    const left = `SELECT FROM radacct WHERE acctsessionid = 'expired' UNION ALL SELECT FROM audit_log WHERE entity = 'expired'
      UNION ALL SELECT FROM revoked_tokens WHERE jti = 'expired'`;
    expect(await server.postgres.query(left)).toEqual([]);
  },
  async 'session index'({ server }) {
    await using connections = connect(server.postgres);
    const index = createSessionIndex(connections.cluster);
    await index.dropInvalid(new AbortController().signal);
    await index.build(new AbortController().signal);
  },
  async 'silent sessions'({ server }) {
    await using connections = connect(server.postgres);
    expect(await closeSilentSessions(connections.cluster, new Date(Date.now() + DAY_MS))).toBeGreaterThan(0);
  },
};

/** Each of these commands also prepares the database, as the panel does at its start. */
export const COMMAND_ACTS: Readonly<Record<string, Act>> = {
  import({ server }) {
    const file = join(server.directory, 'subscribers.csv');
    writeFileSync(file, 'username\nfrom-the-host');
    return runCommand(server, 'import', file);
  },
  async undo({ server }) {
    await server.postgres.query("INSERT INTO subscribers (username) VALUES ('by-mistake-1'), ('by-mistake-2')");
    const id = /[0-9a-f-]{36}/.exec(await runCommand(server, 'undo'))?.[0] ?? '';
    expect(await runCommand(server, 'undo', id, '--yes')).toContain('Undone. Subscribers: 2 removed.');
  },
  seed: ({ server }) => runCommand(server, 'seed', '--subscribers', '20', '--beside-real-ones'),
  'next-invoice': ({ server }) => runCommand(server, 'next-invoice', '900000000'),
  async 'undelete-rows'({ server, records }) {
    const { stdout, stderr } = await paste(
      server,
      `proxpanel-cluster undelete-rows save backup < ${records.backupFile}`,
    );
    const found = await server.postgres.query("SELECT FROM subscribers WHERE username = 'undeleted'");
    expect(found, stdout + stderr).toHaveLength(1);
  },
  async user({ server }) {
    await runCommand(server, 'user', 'add', 'from-the-host', '--role', 'viewer');
    await runCommand(server, 'user', 'role', 'from-the-host', 'staff');
    await runCommand(server, 'user', 'disable', 'clerk');
  },
  token: ({ server }) => runCommand(server, 'token', 'create', 'from-the-host', '--scope', 'metrics'),
};
