/**
 * Tests a promotion by the command line, with an arbiter and without a panel. The guard must not fence the new main before
 * its panel can start.
 *
 * @module-tag long
 */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { waitForRole } from '@proxpanel/testbed/join-servers';
import { makePair } from '@proxpanel/testbed/pair';
import { cli } from '../support/command-line.ts';

/**
 * Returns the seconds until the guard's deadline, by the clock that the guard reads (docs/safety.md#guard). The deadline is in
 * milliseconds since boot, and /proc/uptime is in seconds.
 */
async function secondsLeft(dataDirectory: string): Promise<number> {
  const [deadline, uptime] = await Promise.all([
    readFile(join(dataDirectory, 'proxpanel.deadline'), 'utf8'),
    readFile('/proc/uptime', 'utf8'),
  ]);
  return Number.parseInt(deadline, 10) / 1_000 - Number.parseFloat(uptime);
}

test('the lease and the guard’s deadline last until the panel can be started', async () => {
  // The usual length of the lease. On a very busy machine, a shorter one may end in the middle of the promotion.
  await using pair = await makePair({ arbiter: true });
  const { one: main, other: secondary } = pair;
  await secondary.bff.stop();
  await main.kill();
  const { exitCode, stdout, stderr } = await cli(
    secondary,
    ...['promote', '--emergency', '--yes', '--confirm', 'DC2 Standby'],
  );
  expect(exitCode, `${stdout}\n${stderr}`).toBe(0);
  expect(stdout).toContain('lasts for another 120 s');
  expect(await secondsLeft(secondary.postgres.dataDirectory)).toBeGreaterThan(30);
  expect(await secondary.postgres.isInRecovery()).toBe(false);
  await secondary.bff.start();
  await secondary.bff.waitUntilReady();
  await waitForRole(secondary, 'main');
  expect(await secondary.postgres.isInRecovery()).toBe(false);
}, 300_000);
