import { existsSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { BffProcess } from './bff-process.ts';
import { createTestbed } from './testbed.ts';
import { waitFor } from './wait-for.ts';
import { openWorkspace } from './workspace.ts';

/** Node loads this before the panel, whose loop "measure" calls `freemem`. */
const IN_TICK = "require('node:os').freemem = () => plantedInTick; require('node:module').syncBuiltinESMExports();";
const UNHANDLED = "process.on('SIGUSR2', async () => plantedUnhandled);";

test('planted ReferenceErrors raise the warning, and fail the teardown after a kill and a crash', async () => {
  const testbed = await createTestbed();
  onTestFinished(async () => void (await Promise.allSettled([testbed.dispose()])));
  const { directory } = testbed.workspace;
  const preload = join(directory, 'plant.cjs');
  await writeFile(preload, IN_TICK);
  const server = await testbed.addServer('only', { environment: { NODE_OPTIONS: `--require=${preload}` } });
  const panel = await server.panel().signIn();
  const { body } = await waitFor(() => panel.get<{ conditions: { code: string }[] }>('/api/cluster/status'), {
    describe: 'the warning',
    until: (reply) => reply.body.conditions.some(({ code }) => code === 'defect_repeats'),
    deadlineMs: 60_000,
  });
  expect(body.conditions).toContainEqual(expect.objectContaining({ code: 'defect_repeats', severity: 'warning' }));

  await server.bff.kill();
  await writeFile(preload, UNHANDLED);
  await server.bff.restart();
  process.kill(Number(server.bff.pid), 'SIGUSR2');
  expect(await server.bff.exitStatus()).toMatchObject({ code: 1 });

  await expect(testbed.dispose()).rejects.toThrow(/ReferenceError: plantedInTick.*\n +at .*plantedUnhandled/s);
  expect(existsSync(directory)).toBe(false);
});

test('the teardown ignores the defects of another build', async () => {
  await using workspace = await openWorkspace();
  const { directory } = workspace;
  const mainPath = join(directory, 'release.cjs');
  await writeFile(mainPath, 'console.log(JSON.stringify({ defect: true })); setInterval(() => {}, 1000);');
  const bff = new BffProcess({ workspace, directory, mainPath, environment: {}, url: '' });
  await bff.start();
  await waitFor(() => bff.readLog().includes('"defect":true'), { describe: 'the line' });
  await expect(workspace.dispose()).resolves.toBeUndefined();
});
