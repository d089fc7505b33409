import { readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { makePerishableDisk } from '@proxpanel/testbed/ha/perishable-disk';
import { startPostgres } from '@proxpanel/testbed/postgres-server';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { openWorkspace } from '@proxpanel/testbed/workspace';
import { guardsOf, noUnit, nowMs } from '../testing/guards.ts';
import { nodeOf } from '../testing/standby.ts';
import { clock } from '../testing/test-database.ts';
import { createGuard } from './guard.ts';

test('safety.md#room: on a full disk the deadline is renewed, a dead guard is replaced, and nobody is fenced before it', async () => {
  await using workspace = await openWorkspace();
  const disk = await makePerishableDisk(workspace, 'full', 256);
  const { server, connections } = nodeOf(await startPostgres({ workspace, name: 'full' }));
  try {
    const guard = createGuard(connections.cluster, clock, noUnit);
    const path = join(server.dataDirectory, 'proxpanel.deadline');
    expect(await guard.keep(nowMs() + 600_000)).toBe(true);
    // As an older panel leaves it: one line, and shorter.
    await writeFile(path, `${Math.floor(nowMs()) + 600_000}\n`);
    const filler = await disk.fillUp();
    await expect(server.query('CREATE TABLE more AS SELECT generate_series(1, 100000)')).rejects.toThrow(/space/);
    process.kill(guardsOf(server)[0]?.pid ?? 0, 'SIGKILL');
    await waitFor(() => guardsOf(server).length === 0, { describe: 'the guard to be dead' });
    const deadlineMs = Math.floor(nowMs()) + 500_000;
    expect(await guard.keep(deadlineMs)).toBe(true);
    const lines = (await readFile(path, 'utf8')).split('\n');
    expect(lines.map((line) => line.trim())).toEqual([String(deadlineMs), String(deadlineMs), '']);
    expect(await server.isInRecovery()).toBe(false);
    const lastMs = nowMs() + 2_000;
    expect(await guard.keep(lastMs)).toBe(true);
    // PostgreSQL may find no space for its restart, and end: that is no writer either.
    await waitFor(async () => !server.isRunning() || (await server.isInRecovery()), {
      describe: 'the guard to fence',
      deadlineMs: 60_000,
    });
    expect(nowMs()).toBeGreaterThan(lastMs);
    await rm(filler);
    await server.start();
    expect(await server.isInRecovery()).toBe(true);
  } finally {
    await connections.close();
    await server.stop('immediate');
  }
});
