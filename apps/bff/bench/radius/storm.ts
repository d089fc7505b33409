/** Main is dead, and many subscribers connect at once: to our FreeRADIUS, and to a stock one on the same PostgreSQL. */
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { report, say } from '@proxpanel/testbed/bench-report';
import { killHost } from '@proxpanel/testbed/ha/faults';
import { waitForWrites } from '@proxpanel/testbed/join-servers';
import { startRadius, type RadiusServer } from '@proxpanel/testbed/radius-server';
import { entryOf, StrictRouter } from '@proxpanel/testbed/router/strict-router';
import type { TestServer } from '@proxpanel/testbed/server';
import { StockRadius } from '@proxpanel/testbed/stock-radius';
import { credentialsOf, drain, LONG, routerNetworkOf, SECRET, type Provider } from './provider.ts';
import { pairOf } from './role-changes.ts';

const AT_ONCE = 64;
const STOCK_SCHEMA = '/etc/freeradius/3.0/mods-config/sql/main/postgresql/schema.sql';

export async function measureStorm({ cluster, radiusOf, subscribers }: Provider, size: number): Promise<void> {
  const [main, survivor] = await pairOf(cluster);
  const { server } = survivor;
  await killHost(cluster, main);
  await waitForWrites(server);
  // A main that loses its lease is fenced, or takes a new term.
  const readReign = async (): Promise<string> =>
    [
      (await cluster.status(survivor)).cluster?.term,
      await cluster.countPromotions(survivor),
      await server.postgres.isInRecovery(),
    ].join();
  const reign = await readReign();
  say('storm: ours');
  const ours = await runStorm(radiusOf(survivor), size);
  const seconds = await drain([radiusOf(survivor)]);
  const stored = await server.postgres.query('SELECT 1 FROM radacct WHERE acctsessionid = ANY ($1)', [ours.ids], LONG);
  const isLeaseLost = reign !== (await readReign());
  await radiusOf(survivor).stop();
  say('storm: stock');
  await fillStockDatabase(server, subscribers);
  const stock = await runStorm(await startRadius(server, StockSchemaRadius), size);
  say(`  stock FreeRADIUS connected ${String(stock.ids.length)} of ${String(size)}`);
  if (stock.ids.length === 0) throw new Error('Stock FreeRADIUS has accepted nobody, so there is no baseline.');
  const baseline = { what: 'stock schema', samples: [stock.ids.length / stock.seconds] };
  const rate = { unit: '/s', baseline };
  report({
    ...rate,
    what: 'storm: accepted, Start acknowledged',
    samples: [ours.ids.length / ours.seconds],
    goal: 'ratio ≥ 1',
    isMet: ({ ratio }) => ratio >= 1,
  });
  report({
    ...rate,
    what: 'storm: until the spool is empty',
    samples: [stored.length / (ours.seconds + seconds)],
    goal: '',
    isMet: () => true,
  });
  for (const [what, unit, value] of [
    ['storm: not connected or not stored', 'subscribers', size - stored.length],
    ['storm: lease lost', 'times', Number(isLeaseLost)],
  ] as const)
    report({ what, unit, samples: [value], goal: '0', isMet: () => value === 0 });
}

async function runStorm(radius: RadiusServer, size: number): Promise<{ ids: string[]; seconds: number }> {
  using router = new StrictRouter({ entries: [entryOf(radius)], secret: SECRET });
  const numbers = Array.from({ length: size }).keys();
  const ids: string[] = [];
  const connectAll = async (): Promise<void> => {
    for (const number of numbers) {
      const { session } = await router.signIn(...credentialsOf(number));
      if (session !== null && (await router.start(session))) ids.push(session.id);
    }
  };
  const beganMs = performance.now();
  await Promise.all(Array.from({ length: AT_ONCE }, connectAll));
  return { ids, seconds: (performance.now() - beganMs) / 1_000 };
}

/** The same subscribers and reply attributes, in FreeRADIUS' own tables. */
async function fillStockDatabase({ postgres, address }: TestServer, subscribers: number): Promise<void> {
  await postgres.query('CREATE DATABASE stock', [], LONG);
  const all = `FROM generate_series(0, ${String(subscribers - 1)}) AS n`;
  await postgres.query(
    `${await readFile(STOCK_SCHEMA, 'utf8')};
     CREATE ROLE stock LOGIN;
     GRANT ALL ON ALL TABLES IN SCHEMA public TO stock;
     GRANT ALL ON ALL SEQUENCES IN SCHEMA public TO stock;
     INSERT INTO radcheck (username, attribute, op, value) SELECT 'user-' || n, 'Cleartext-Password', ':=', 'password-' || n ${all};
     INSERT INTO radcheck (username, attribute, op, value)
       SELECT 'user-' || n, 'Expiration', ':=', to_char(now() + interval '30 days', 'DD Mon YYYY') ${all};
     INSERT INTO radusergroup (username, groupname) SELECT 'user-' || n, 'home' ${all};
     INSERT INTO radgroupreply (groupname, attribute, op, value) VALUES ('home', 'Mikrotik-Rate-Limit', ':=', '5000k/20000k'),
       ('home', 'Framed-Pool', ':=', 'pool-1'), ('home', 'Acct-Interim-Interval', ':=', '300');
     INSERT INTO nas (nasname, shortname, secret) VALUES ('${routerNetworkOf(address)}', 'router', '${SECRET}');
     ANALYZE radcheck, radusergroup, radgroupreply`,
    [],
    { ...LONG, database: 'stock' },
  );
  const hba = join(postgres.dataDirectory, 'pg_hba.conf');
  await writeFile(hba, `host stock stock 127.0.0.1/32 trust\n${await readFile(hba, 'utf8')}`);
  await postgres.query('SELECT pg_reload_conf()');
}

class StockSchemaRadius extends StockRadius {
  override async configure(): Promise<string> {
    const output = await super.configure();
    const service = [
      '[proxpanel]',
      'host=127.0.0.1',
      `port=${String(this.server.ports.postgres)}`,
      'dbname=stock',
      'user=stock',
      '',
    ];
    await writeFile(join(this.directory, 'pg_service.conf'), service.join('\n'));
    return output;
  }
}
