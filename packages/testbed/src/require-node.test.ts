/** Tests require-node.sh with a stand-in for micromamba, so that nothing is downloaded. */
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, onTestFinished, test } from 'vitest';

const script = join(import.meta.dirname, '../require-node.sh');

/** Like the real one, it makes bin/node before it has finished. `$THEN` is the rest of its work. */
const MICROMAMBA = `#!/bin/sh
echo install >>calls
for last; do :; done
mkdir -p tools/node/bin
echo "echo v\${last#nodejs=}" >tools/node/bin/node
chmod +x tools/node/bin/node
eval "$THEN"
: >tools/node/bin/npm`;

async function makeMachineWithOldNode() {
  const cwd = await mkdtemp(join(tmpdir(), 'proxpanel-node-'));
  onTestFinished(() => rm(cwd, { recursive: true, force: true }));
  await writeFile(join(cwd, 'node'), '#!/bin/sh\necho v20.0.0', { mode: 0o755 });
  await writeFile(join(cwd, 'micromamba'), MICROMAMBA, { mode: 0o755 });
  const start = (THEN = '') =>
    execa('sh', ['-euc', '. "$0"; require_node "$PWD/tools"; ls tools/node/bin/npm', script], {
      cwd,
      env: { PATH: `${cwd}:/usr/bin:/bin`, THEN },
      reject: false,
      timeout: 30_000,
    });
  return { start, calls: () => readFile(join(cwd, 'calls'), 'utf8') };
}

test('a command that starts during the installation waits for it, and installs nothing', async () => {
  const { start, calls } = await makeMachineWithOldNode();
  // The installation goes on when the kernel lists a waiter for its lock.
  const first = start(
    'until [ ! -e calls ] || grep -q -e "->.*:$(stat -c %i tools/node.lock) " /proc/locks; do sleep 0.05; done',
  );
  await expect.poll(calls).toBe('install\n');
  expect(await start()).toMatchObject({ exitCode: 0 });
  expect(await first).toMatchObject({ exitCode: 0 });
  expect(await calls()).toBe('install\n');
});

test('an interrupted installation begins again, and a finished one does not', async () => {
  const { start, calls } = await makeMachineWithOldNode();
  expect(await start('exit 1')).toMatchObject({ exitCode: 1, stderr: expect.stringContaining('could not install') });
  expect(await start()).toMatchObject({ exitCode: 0 });
  expect(await start()).toMatchObject({ exitCode: 0 });
  expect(await calls()).toBe('install\ninstall\n');
});
