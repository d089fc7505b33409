import { expect, test } from 'vitest';
import type { StandbySource } from '@proxpanel/cluster/ports/postgres-ports';
import { pgpassLine } from '@proxpanel/cluster/ports/shared/pgpass';
import { conninfoOf, matchesSource, withKeepalives } from './conninfo.ts';

const source: StandbySource = {
  host: `we'ird\\host`,
  port: 5433,
  nodeId: 2,
  slotName: 'replica_2',
  login: { user: 'replicator', password: 'a:b\\c' },
};
const plain = { ...source, host: '10.0.0.1' };

test('conninfo quotes what libpq takes for its own, and pgpass what separates its fields', () => {
  expect(conninfoOf(source)).toBe(
    `host='we\\'ird\\\\host' port='5433' user='replicator' passfile='proxpanel.pgpass' application_name='node_2' connect_timeout='5' keepalives_idle=10 keepalives_interval=5 keepalives_count=3 tcp_user_timeout=25000`,
  );
  expect(pgpassLine(source)).toBe(`we'ird\\\\host:5433:*:replicator:a\\:b\\\\c\n`);
  expect(pgpassLine({ ...source, host: '::1' })).toBe('\\:\\:1:5433:*:replicator:a\\:b\\\\c\n');
});

test('what leads to the same main counts as set, in any of its spellings; what differs in one word does not', () => {
  const written = `host=10.0.0.1 port=5433 user=replicator application_name=node_2 passfile='/data dir/proxpanel.pgpass'`;
  expect(matchesSource(conninfoOf(source), source, '/data')).toBe(true);
  expect(matchesSource(written, plain, '/data dir')).toBe(true);
  expect(matchesSource(written, plain, '/elsewhere')).toBe(false);
  for (const [from, to] of [
    ['10.0.0.1', '10.0.0.10'],
    ['5433', '5432'],
    ['replicator', 'other'],
    ['node_2', 'node_3'],
    ['host=', 'hostaddr='],
  ] as const) {
    expect(matchesSource(written.replace(from, to), plain, '/data dir'), to).toBe(false);
  }
  expect(matchesSource(`${written} password=x`, plain, '/data dir')).toBe(false);
  expect(matchesSource('', plain, '/data')).toBe(false);
});

test("adds only the missing keep-alives, and keeps an admin's own", () => {
  const completed = withKeepalives("host=a keepalives_idle = '60' keepalives_count=9");
  expect(completed).toBe(
    "host=a keepalives_idle = '60' keepalives_count=9 keepalives_interval=5 tcp_user_timeout=25000",
  );
  expect(withKeepalives(completed)).toBe(completed);
});
