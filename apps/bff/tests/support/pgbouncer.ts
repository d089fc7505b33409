/** PgBouncer and HAProxy in front of two PostgreSQL servers, with the settings of docs/load-balancers.md#pgbouncer. */
import { chmod, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Login } from '@proxpanel/contracts/cluster/peer';
import { reservePort } from '@proxpanel/testbed/free-port';
import { blockNamed } from '@proxpanel/testbed/manual-blocks';
import type { TestServer } from '@proxpanel/testbed/server';
import type { Testbed } from '@proxpanel/testbed/testbed';
import { untilSecondaryIsOut } from './balancers.ts';

/** Returns an example of docs/load-balancers.md, with the places of this test. */
function withPlaces(example: string, places: Readonly<Record<string, string>>): string {
  return Object.entries(places).reduce((settings, [place, real]) => {
    if (!settings.includes(place)) throw new Error(`the example has no ${place}`);
    return settings.replaceAll(place, real);
  }, example);
}

/** Starts both programs. Returns the port of PgBouncer. */
export async function startPgbouncer(
  testbed: Testbed,
  [one, other]: readonly [TestServer, TestServer],
  { user, password }: Login,
): Promise<number> {
  const ports = await Promise.all([reservePort(), reservePort()]);
  for (const port of ports) one.recordReservation(port);
  const [balancerPort, port] = ports.map(({ value }) => value) as [number, number];
  const directory = testbed.workspace.makeDirectory('pgbouncer');
  // As root, PgBouncer runs as another user, who has to read its settings.
  await chmod(directory, 0o755);
  const pathOf = (name: string): string => join(directory, name);
  const placeOf = ({ ports: own, address }: TestServer): string =>
    `${address}:${String(own.postgres)} check port ${String(own.bff)}`;
  await writeFile(
    pathOf('haproxy.cfg'),
    withPlaces(blockNamed('haproxy-postgresql'), {
      '127.0.0.1:5000': `127.0.0.1:${String(balancerPort)}`,
      '192.0.2.1:5432 check port 80': placeOf(one),
      '192.0.2.2:5432 check port 80': placeOf(other),
    }),
  );
  await writeFile(
    pathOf('pgbouncer.ini'),
    withPlaces(blockNamed('pgbouncer'), {
      'port=5000': `port=${String(balancerPort)}`,
      '192.0.2.10': '127.0.0.1',
      '6432': String(port),
      '/etc/pgbouncer/userlist.txt': pathOf('userlist.txt'),
    }),
  );
  await writeFile(pathOf('userlist.txt'), `"${user}" "${password}"\n`);
  await one.startProgram(['haproxy', '-db', '-f', pathOf('haproxy.cfg')], pathOf('haproxy.log'));
  await untilSecondaryIsOut(pathOf('haproxy.log'), 'postgresql');
  const asUser = process.getuid?.() === 0 ? ['-u', 'postgres'] : [];
  await one.startProgram(['pgbouncer', ...asUser, pathOf('pgbouncer.ini')], pathOf('pgbouncer.log'));
  return port;
}
