/** `docker stop` may come at any moment. A container's main program then has to end with the server that it runs. */
import { mkdir, mkdtemp, mkdtempDisposable, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { run } from '@proxpanel/testbed/command';

/** Ends at once if it shall only check a configuration. Otherwise it runs until a signal ends it. */
const SERVER = '#!/bin/sh\n[ "$1" != -C ] || exit 0\nexec sleep 600\n';

/** Bash reads this before the script. The signal comes right before the first command that begins with $STOP_AT. */
const STOP_ONCE = `set -o functrace; trap '[[ $BASH_COMMAND != "$STOP_AT"* ]] || { trap - DEBUG; kill -TERM $$; }' DEBUG`;

/** Makes the script's own paths part of `directory`. */
const relocate = (script: string, directory: string) =>
  script.replaceAll(/\/(usr|var|etc)\/(?=lib|proxpanel)/g, `${directory}/$1/`);

test.each([
  ['start-panel.sh', 'panel=$!'],
  ['start-radius.sh', 'server=$!'],
  ['start-radius.sh', 'freeradius -f'],
])('%s ends if the signal comes right before "%s"', async (name, place) => {
  const directory = await mkdtemp(join(tmpdir(), 'container-'));
  try {
    const write = async (path: string, text: string) => {
      await mkdir(join(directory, path, '..'), { recursive: true });
      await writeFile(join(directory, path), text, { mode: 0o755 });
    };
    await write('usr/lib/proxpanel/bin/setpriv-for-ports', SERVER);
    await write('bin/freeradius', SERVER);
    await write('etc/proxpanel/panel.env', '');
    for (const file of ['pg_service', 'radiusd', 'modules', 'queries', 'servers']) {
      await write(`var/lib/proxpanel-radius/configuration/${file}.conf`, 'text\n');
    }
    await write('stop-once', STOP_ONCE);
    const script = await readFile(join(import.meta.dirname, '../../../../packaging/docker', name), 'utf8');
    await write('script', relocate(script, directory));
    const environment = {
      PATH: `${directory}/bin:/usr/bin:/bin`,
      BASH_ENV: join(directory, 'stop-once'),
      STOP_AT: place,
    };
    const { exitCode } = await run(['timeout', '15', 'bash', join(directory, 'script')], { environment });
    expect(exitCode).not.toBe(124);
  } finally {
    await rm(directory, { recursive: true, force: true });
  }
});

test('start-radius.sh kills a FreeRADIUS that does not stop', async () => {
  await using workspace = await mkdtempDisposable(join(tmpdir(), 'container-'));
  const { path: directory } = workspace;
  const configuration = join(directory, 'var/lib/proxpanel-radius/configuration');
  await mkdir(configuration, { recursive: true });
  await writeFile(join(configuration, 'pg_service.conf'), '');
  // It asks its container to stop, and then ignores that for longer than the test waits.
  await writeFile(join(directory, 'freeradius'), '#!/bin/sh\ntrap "" TERM\nkill $PPID\nexec sleep 25\n', {
    mode: 0o755,
  });
  const script = await readFile(join(import.meta.dirname, '../../../../packaging/docker/start-radius.sh'), 'utf8');
  await writeFile(join(directory, 'script'), relocate(script, directory));
  const environment = { PATH: `${directory}:/usr/bin:/bin` };
  const { exitCode } = await run(['timeout', '20', 'bash', join(directory, 'script')], { environment });
  expect(exitCode).toBe(0);
});
