/** Hooks on two real servers (docs/hooks.md). Needs root, who must own the hooks. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { temporaryDirectory } from '@proxpanel/cluster/testing/node-file';
import { makePair, waitUntilSettled } from '@proxpanel/testbed/pair';
import { cli } from '../support/command-line.ts';
import { waitForStatus } from '../support/panel-status.ts';
import { promoteWhenLost } from '../support/promotions.ts';
import { askToSwitch, waitForOperation } from '../support/switchovers.ts';

const PATIENCE = { timeout: 60_000 };

test('hooks follow a join, a switchover and a failover; a restore names them', { timeout: 300_000 }, async () => {
  await using directory = await temporaryDirectory();
  const environment = { HOOKS_DIR: join(directory.path, 'hooks'), HOOK_TIMEOUT_MS: '600000', AUTO_FAILOVER: 'false' };
  const write = (name: string, text: string) =>
    writeFileSync(join(environment.HOOKS_DIR, name), `#!/bin/sh\n${text}\n`, { mode: 0o755 });
  const expectRuns = (file: string, ...roles: string[]) =>
    expect.poll(() => readFileSync(join(directory.path, file), 'utf8').trim().split('\n'), PATIENCE).toEqual(roles);
  mkdirSync(environment.HOOKS_DIR, { mode: 0o755 });
  write('1-first', 'echo $PROXPANEL_ROLE >>../first-$PROXPANEL_NODE_NAME');
  write('2-slow', '[ $PROXPANEL_ROLE$PROXPANEL_TERM != main1 ] || { echo main >>../slow; sleep 600; }');
  write('3-last', 'echo $PROXPANEL_ROLE >>../last-$PROXPANEL_NODE_NAME');
  write('4-broken', 'exit 1');
  const pair = await makePair({ environment, names: { main: 'a', secondary: 'b' } });
  const { testbed, one: a, other: b, otherPanel: panel } = pair;
  onTestFinished(() => testbed.dispose());

  // A secondary's failure is a condition until the file is fixed, and both runs reach main's History.
  const waitForFailure = (wanted: boolean) =>
    waitForStatus(
      panel,
      `hook_failed to be ${String(wanted)}`,
      ({ notices }) => notices.some(({ code }) => code === 'hook_failed') === wanted,
    );
  await waitForFailure(true);
  write('4-broken', 'exit 0');
  await waitForFailure(false);
  const query = `SELECT severity FROM cluster_events WHERE type = 'hook_ran' AND details->>'hook' = '4-broken' ORDER BY at`;
  await expect.poll(() => a.postgres.query(query), PATIENCE).toEqual([{ severity: 'warning' }, { severity: 'info' }]);

  // A restart repeats only the interrupted hook.
  await a.bff.restart();
  await expectRuns('slow', 'main', 'main');

  // The slow hook delays nothing, and the one behind it never hears the old role.
  await waitForOperation(pair, b, await askToSwitch(pair, b));
  await waitUntilSettled(pair);
  await expectRuns('last-a', 'secondary');
  await expectRuns('last-b', 'secondary', 'main');

  await b.bff.stop();
  await b.postgres.stop();
  await promoteWhenLost(pair.onePanel);
  await expectRuns('first-a', 'main', 'secondary', 'main');
  await b.bff.start();
  await expectRuns('first-b', 'secondary', 'main', 'fenced');

  const backup = join(a.directory, 'backup.tar.gz');
  await cli(a, 'backup', backup);
  const replacement = await testbed.addServer('replacement');
  await replacement.bff.stop();
  const { stdout } = await cli(replacement, 'restore', backup, '--apart');
  expect(stdout).toContain('again: 1-first, 2-slow, 3-last, 4-broken');
});
