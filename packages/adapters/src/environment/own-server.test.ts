import { expect, test } from 'vitest';
import type { DatabaseView, NodeFilePort } from '@proxpanel/cluster/ports/ports';
import { readEnvironment } from './environment.ts';
import { recordingLog, temporaryNodeFile } from '@proxpanel/cluster/testing/node-file';
import { describeOwnServer } from './own-server.ts';

const environment = (more: Record<string, string> = {}) =>
  readEnvironment({
    DATABASE_URL: 'postgresql://postgres:secret@127.0.0.1/proxpanel',
    REDIS_URL: 'redis://127.0.0.1:6379',
    NODE_ADDRESS: '203.0.113.10',
    ...more,
  });

/** A panel beside a database that says what the test says. */
function startPanel(nodeFile: NodeFilePort, more: Record<string, string> = {}) {
  let tell: (view: DatabaseView, before: DatabaseView) => void = () => undefined;
  const database = { onChange: (listener: typeof tell) => ((tell = listener), () => undefined) };
  const own = describeOwnServer(environment(more), {
    database,
    nodeFile,
    log: recordingLog(),
    startId: 'this start',
    startedMs: 0,
  });
  const says = (dataDirectory: string | null): void => {
    const view = { dataDirectory } as DatabaseView;
    tell(view, view);
  };
  return { own, says };
}

const main = { kind: 'pg_ctlcluster', version: '15', name: 'main' };

test('safety.md#control: a detected control is known while PostgreSQL is down, also to a panel that starts then', async () => {
  await using temporary = await temporaryNodeFile();
  const { own, says } = startPanel(temporary.file);
  expect(own.postgresControl).toBeNull();
  says('/var/lib/postgresql/15/main');
  expect(own.postgresControl).toEqual(main);
  // Down, or asked by a role that may not know.
  says(null);
  expect(own.postgresControl).toEqual(main);
  await temporary.file.update((file) => file);
  expect(startPanel(await temporary.reopen()).own.postgresControl).toEqual(main);
});

test('safety.md#control: only a database that lives elsewhere makes it forgotten, and POSTGRES_CONTROL is above it', async () => {
  await using temporary = await temporaryNodeFile();
  const { own, says } = startPanel(temporary.file);
  says('/var/lib/postgresql/15/main');
  says('/var/lib/postgresql/15/other');
  expect(own.postgresControl).toEqual({ ...main, name: 'other' });
  says('/var/lib/postgresql/data');
  expect(own.postgresControl).toBeNull();
  const given = startPanel(temporary.file, { POSTGRES_CONTROL: 'docker:db' });
  given.says('/var/lib/postgresql/15/main');
  expect(given.own.postgresControl).toEqual({ kind: 'docker', container: 'db' });
});

test.each([
  ['127.0.0.1', true],
  ['localhost', true],
  ['%2Fvar%2Frun%2Fpostgresql', true],
  ['[::1]', true],
  // The address of the machine from which the disk was copied, and a name that leads to it.
  ['192.0.2.10', false],
  ['db.example', false],
])('safety.md#copies: a database at %s is surely on this machine: %s', async (host, isHere) => {
  await using temporary = await temporaryNodeFile();
  const { own } = startPanel(temporary.file, { DATABASE_URL: `postgresql://postgres:secret@${host}/proxpanel` });
  expect(own.isDatabaseHere()).toBe(isHere);
});
