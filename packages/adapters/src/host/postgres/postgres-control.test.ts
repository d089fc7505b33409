import { chmod, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { temporaryDirectory } from '@proxpanel/cluster/testing/node-file';
import { latestCheckpointIn } from '../../postgres/formats/control-data.ts';
import { parseLastStart } from '../../postgres/formats/postmaster-files.ts';
import { createPostgresControl, type ControlMethod } from './postgres-control.ts';

const controlData = (state: string): string => `pg_control version number:            1300
Database cluster state:               ${state}
Latest checkpoint location:           1/A2000028
Latest checkpoint's REDO location:    1/A1000028
`;

test('the latest checkpoint is read only where the server was shut down in order', () => {
  expect(latestCheckpointIn(controlData('shut down'))).toBe(0x1a2000028n);
  expect(latestCheckpointIn(controlData('shut down in recovery'))).toBe(0x1a2000028n);
  for (const text of [controlData('in production'), controlData('in archive recovery'), '', 'cannot open file']) {
    expect(() => latestCheckpointIn(text)).toThrow(expect.objectContaining({ code: 'HOST_FAULT' }));
  }
});

test('the last start keeps its options but the data directory', () => {
  expect(parseLastStart('/usr/lib/postgresql/15/bin/postgres "-D" "/srv/my data" "-c" "x=it\'s so"\n')).toEqual({
    binDirectory: '/usr/lib/postgresql/15/bin',
    args: ['-c', "x=it's so"],
  });
  expect(parseLastStart('/opt/bin/postgres\n')).toEqual({ binDirectory: '/opt/bin', args: [] });
  expect(parseLastStart('')).toBeNull();
});

test('safety.md#control: only with RUN_SCRIPTS, or where something else starts it again', async () => {
  const { signal } = new AbortController();
  const stopped: string[] = [];
  const made = (method: ControlMethod | null, runScripts: boolean) =>
    createPostgresControl({
      method: () => method,
      runScripts,
      stopFromInside: () => {
        stopped.push('stopped');
        return Promise.resolve();
      },
    });
  const docker: ControlMethod = { kind: 'docker', container: 'no-such-container' };
  expect(made(docker, true).kind).toBe('docker');
  expect(made(docker, false).kind).toBeNull();
  expect(made(null, true).kind).toBeNull();
  await expect(made(docker, false).stop(signal)).rejects.toMatchObject({ code: 'HOST_FAULT' });
  expect(await made(null, true).livingProcesses()).toBeNull();
  const supervised = made({ kind: 'supervised' }, false);
  expect(supervised.kind).toBe('supervised');
  await supervised.stop(signal);
  await supervised.start(signal);
  expect(stopped).toEqual(['stopped']);
  await expect(supervised.latestCheckpoint(signal)).rejects.toMatchObject({ code: 'HOST_FAULT' });
});

test('with an agent, a Debian cluster is stopped and read by it alone', async () => {
  await using directory = await temporaryDirectory();
  const agent = join(directory.path, 'agent');
  const answers = `#!/bin/sh
case "$*" in
  'control-data 15 main') cat <<'TEXT'
${controlData('shut down')}TEXT
  ;;
  'processes 15 main') echo 3 ;;
  *) echo "refused: $*"; exit 2 ;;
esac
`;
  await writeFile(agent, answers);
  await chmod(agent, 0o755);
  const control = createPostgresControl({
    method: () => ({ kind: 'pg_ctlcluster', version: '15', name: 'main' }),
    runScripts: true,
    agent,
    stopFromInside: () => Promise.reject(new Error('not asked')),
  });
  const { signal } = new AbortController();
  expect(await control.latestCheckpoint(signal)).toBe(0x1a2000028n);
  expect(await control.livingProcesses()).toBe(3);
  await expect(control.stop(signal)).rejects.toThrow('refused: stop 15 main');
});
