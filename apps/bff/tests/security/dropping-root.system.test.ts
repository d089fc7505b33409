/** A command of root goes on as the owner of STATE_DIR. */
import { chmod, cp, mkdtemp, rename, rm, symlink } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { builtBffPath } from '@proxpanel/testbed/bff-process';
import { plainEnvironment, runChecked } from '@proxpanel/testbed/command';
import { createTestbed } from '@proxpanel/testbed/testbed';
import { cli } from '../support/command-line.ts';

test('with the panel stopped, it works although only root can read the program', async () => {
  await using testbed = await createTestbed();
  const server = await testbed.addServer('main');
  await server.bff.stop();
  await runChecked(['chown', '-R', 'nobody', server.stateDirectory]);
  // Beside the build, so that it finds the same libraries.
  const copy = await mkdtemp(`${dirname(builtBffPath)}.`);
  onTestFinished(() => rm(copy, { recursive: true }));
  await cp(dirname(builtBffPath), copy, { recursive: true, filter: (path) => !path.endsWith('.map') });
  await chmod(copy, 0o700);
  const environment = { ...plainEnvironment, ...server.bff.environment };
  const { stdout, stderr } = await server.run([process.execPath, join(copy, 'cli.js'), 'status', '--json'], {
    environment,
  });
  expect(stdout, stderr).toContain('"standalone"');
}, 120_000);

test("radius, old-data and restore do not follow the panel's link to a node.json that only root can read", async () => {
  await using testbed = await createTestbed();
  const server = await testbed.addServer('main');
  const backup = join(server.directory, 'backup.tar.gz');
  expect((await cli(server, 'backup', backup)).stderr).toBe('');
  await server.bff.stop();
  const [link, ofRoot] = [join(server.stateDirectory, 'node.json'), join(server.directory, 'of-root.json')];
  await rename(link, ofRoot);
  await chmod(ofRoot, 0o640);
  await runChecked(['chown', '-R', 'nobody:nogroup', server.stateDirectory]);
  await symlink(ofRoot, link);
  for (const words of [['radius', '--members'], ['old-data'], ['restore', backup]]) {
    expect((await cli(server, ...words)).stderr, words[0]).toMatch(/node\.json cannot be read: EACCES/);
  }
}, 120_000);
