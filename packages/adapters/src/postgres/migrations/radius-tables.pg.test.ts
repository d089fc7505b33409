/** Tests FreeRADIUS' tables with a login as other programs have it, for example a billing program (docs/radius.md). */
import pg from 'pg';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { createColumnSeal } from '@proxpanel/panel/seal-column';
import { keepStatementsOutOfLog } from '../panel-store/quiet-log.ts';
import { startPanelDatabase, type PanelDatabase } from '../testing/panel-database.ts';
import { connect } from '../testing/test-database.ts';

const encryptionKey = 'a0'.repeat(32);
const seal = createColumnSeal(encryptionKey);

let database: PanelDatabase;
let tool: pg.Client;

beforeAll(async () => {
  database = await startPanelDatabase();
  await database.server.query(
    `CREATE ROLE billing LOGIN PASSWORD 'billing';
     GRANT SELECT, INSERT, UPDATE, DELETE ON radcheck, radreply, radusergroup, radgroupcheck, radgroupreply, nas TO billing;
     GRANT EXECUTE ON FUNCTION panel_open(bytea) TO billing;
     INSERT INTO services (name, download_kbps, upload_kbps, price_minor, expiry_unit, pool)
     VALUES ('Home 20', 20000, 5000, 0, 'month', ''), ('Home 50', 50000, 10000, 0, 'month', '')`,
  );
  tool = await connectAsTool(`-c proxpanel.encryption_key=${encryptionKey}`);
}, 60_000);
afterAll(async () => {
  await tool.end();
  await database[Symbol.asyncDispose]();
});

async function connectAsTool(options: string): Promise<pg.Client> {
  const url = new URL(database.server.url());
  url.username = 'billing';
  url.password = 'billing';
  const client = new pg.Client({ connectionString: url.href, options });
  await client.connect();
  return client;
}

const firstRowOf = async (text: string, values: unknown[] = []): Promise<unknown[]> =>
  (await rowsOf(text, values))[0] ?? [];

const rowsOf = async (text: string, values: unknown[] = []): Promise<unknown[][]> =>
  (await tool.query<unknown[]>({ text, values, rowMode: 'array' })).rows;

async function subscriberOf(username: string): Promise<Record<string, unknown> | undefined> {
  const [row] = await database.server.query<Record<string, unknown>>('SELECT * FROM subscribers WHERE username = $1', [
    username,
  ]);
  return row;
}

test('the panel and the database read what the other one has encrypted', async () => {
  for (const text of ['x', 'a password of more than sixteen bytes', 'пароль', ' " \\ ']) {
    const [sealed, opened] = await firstRowOf('SELECT panel_seal($1), panel_open($2)', [text, seal.seal(text)]);
    expect(seal.open(sealed as Buffer)).toBe(text);
    expect(opened).toBe(text);
    expect(await rowsOf('SELECT panel_open($1)', [sealed])).toEqual([[text]]);
  }
});

test('after one changed byte, neither side reads what the database has encrypted', async () => {
  const [sealed] = await firstRowOf("SELECT panel_seal('anna-password')");
  const changed = [...(sealed as Buffer).keys()].map((place) => {
    const copy = Buffer.from(sealed as Buffer);
    copy[place] = (copy[place] ?? 0) ^ 1;
    return copy;
  });
  for (const [place, copy] of changed.entries())
    expect(() => seal.open(copy)).toThrow(place === 0 ? /it has format 3/ : /another PANEL_ENCRYPTION_KEY/);
  // The first byte names the form. The database does not check the sum of the other form, but reads nothing useful.
  const opened = await rowsOf('SELECT panel_open(each) FROM unnest($1::bytea[]) AS each', [changed]);
  expect(opened.slice(1).every(([text]) => text === null)).toBe(true);
  expect(opened[0]).not.toEqual(['anna-password']);
});

test('rows in radcheck and radusergroup make, change and shut a subscriber of the panel', async () => {
  await tool.query(
    `INSERT INTO radcheck (username, attribute, op, value) VALUES ('anna', 'Cleartext-Password', ':=', 'first')`,
  );
  await tool.query(`INSERT INTO radusergroup (username, groupname, priority) VALUES ('anna', 'Home 20', 1)`);
  await tool.query(
    `UPDATE radcheck SET value = 'se"cond' WHERE username = 'anna' AND attribute = 'Cleartext-Password'`,
  );
  await tool.query(
    `INSERT INTO radcheck (username, attribute, op, value) VALUES ('anna', 'Expiration', ':=', '31 Dec 2035')`,
  );
  const anna = await subscriberOf('anna');
  expect(seal.open(anna?.['password_sealed'] as Buffer)).toBe('se"cond');
  expect(anna).toMatchObject({ service_id: 1, is_active: true, row_version: 4 });
  expect(anna?.['expires_at']).toEqual(new Date('2035-12-31T00:00:00Z'));

  await tool.query(
    `INSERT INTO radcheck (username, attribute, op, value) VALUES ('anna', 'Auth-Type', ':=', 'Reject')`,
  );
  await tool.query(`UPDATE radusergroup SET groupname = 'service-2' WHERE username = 'anna'`);
  await tool.query(`DELETE FROM radcheck WHERE username = 'anna' AND attribute = 'Expiration'`);
  expect(await subscriberOf('anna')).toMatchObject({ is_active: false, service_id: 2, expires_at: null });
  await tool.query(`DELETE FROM radcheck WHERE username = 'anna'`);
  await tool.query(`DELETE FROM radusergroup WHERE username = 'anna'`);
  expect(await subscriberOf('anna')).toMatchObject({ password_sealed: null, is_active: true, service_id: null });

  const audit = await database.newAudit();
  expect(audit[0]).toMatchObject({ actor: 'billing (SQL)', action: 'create', entity: 'subscriber' });
  const addresses = `SELECT DISTINCT address FROM audit_log WHERE actor = 'billing (SQL)'`;
  expect(await database.server.query(addresses)).toEqual([{ address: '127.0.0.1' }]);
  expect(JSON.stringify(audit)).not.toMatch(/first|cond/);
});

test('rows in radgroupreply and nas change services and routers', async () => {
  await tool.query(
    `UPDATE radgroupreply SET value = '8M/64M' WHERE groupname = 'service-2' AND attribute = 'Mikrotik-Rate-Limit'`,
  );
  await tool.query(
    `INSERT INTO radgroupreply (groupname, attribute, op, value) VALUES ('Home 50', 'Framed-Pool', ':=', 'pool-2')`,
  );
  const [service] = await database.server.query("SELECT * FROM services WHERE name = 'Home 50'");
  expect(service).toMatchObject({ upload_kbps: 8_000, download_kbps: 64_000, pool: 'pool-2' });

  await tool.query(`INSERT INTO nas (nasname, shortname, secret) VALUES ('10.0.0.0/24', 'pop-1', 'a-long-secret')`);
  await tool.query(`UPDATE nas SET secret = 'another-secret', description = 'roof' WHERE shortname = 'pop-1'`);
  expect(await rowsOf('SELECT nasname, type, secret, description FROM nas')).toEqual([
    ['10.0.0.0/24', 'other', 'another-secret', 'roof'],
  ]);
  await tool.query(`DELETE FROM nas WHERE shortname = 'pop-1'`);
  expect(await database.server.query('SELECT * FROM nas_devices')).toEqual([]);
});

test('a service has a Port-Limit only while its row exists', async () => {
  const limits = () => rowsOf("SELECT groupname, value FROM radgroupreply WHERE attribute = 'Port-Limit'");
  const insert = `INSERT INTO radgroupreply (groupname, attribute, op, value) VALUES ('Home 50', 'Port-Limit', ':=', '1')`;
  expect(await limits()).toEqual([]);
  await tool.query(insert);
  await expect(tool.query(insert)).rejects.toThrow(/has a Port-Limit already/);
  await tool.query("UPDATE radgroupreply SET value = '2' WHERE attribute = 'Port-Limit'");
  await tool.query("UPDATE radgroupreply SET value = 'pool-3' WHERE attribute = 'Framed-Pool'");
  expect(await limits()).toEqual([['service-2', '2']]);
  await tool.query("DELETE FROM radgroupreply WHERE attribute = 'Port-Limit'");
  expect(await limits()).toEqual([]);
});

test.each([
  [`INSERT INTO radgroupreply (groupname, attribute, value) VALUES ('Home 20', 'Port-Limit', '0')`, /from 1 to 1000/],
  [
    `INSERT INTO radcheck (username, attribute, value) VALUES ('eve', 'Simultaneous-Use', '1')`,
    /keeps no "Simultaneous-Use"/,
  ],
  [`INSERT INTO radcheck (username, attribute, value) VALUES ('eve', 'Cleartext-Password', '')`, /1 to 128 printable/],
  [
    `INSERT INTO radcheck (username, attribute, value) VALUES ('e v e', 'Cleartext-Password', 'x')`,
    /user name has 1 to 64/,
  ],
  [
    `INSERT INTO radcheck (username, attribute, value) VALUES ('bert', 'Cleartext-Password', 'x')`,
    /"bert" has a row with/,
  ],
  [
    `INSERT INTO radcheck (username, attribute, op, value) VALUES ('eve', 'Expiration', '>', '1 Jan 2030')`,
    /operator ">"/,
  ],
  [`INSERT INTO radcheck (username, attribute, value) VALUES ('eve', 'Expiration', 'soon')`, /"soon" is no time/],
  [
    `INSERT INTO radreply (username, attribute, value) VALUES ('bert', 'Framed-Route', '10.0.0.0/29')`,
    /keeps no "Framed-Route"/,
  ],
  [`INSERT INTO radusergroup (username, groupname) VALUES ('bert', 'gold')`, /no service "gold"/],
  [`INSERT INTO radusergroup (username, groupname) VALUES ('eve', 'Home 20')`, /no subscriber "eve"/],
  [
    `INSERT INTO radgroupcheck (groupname, attribute, value) VALUES ('Home 20', 'Pool-Name', 'x')`,
    /keeps no "Pool-Name"/,
  ],
  [`UPDATE radgroupreply SET value = '5M/20M 10M/40M' WHERE attribute = 'Mikrotik-Rate-Limit'`, /is no speed/],
  [`DELETE FROM radgroupreply WHERE attribute = 'Mikrotik-Rate-Limit'`, /Every service has one speed/],
  [`INSERT INTO nas (nasname, shortname, secret) VALUES ('router.example', 'r', 'a-long-secret')`, /is no address/],
  [`INSERT INTO nas (nasname, shortname, secret) VALUES ('10.0.0.1', 'r', 'short')`, /8 to 128 printable/],
])('%s is refused with one sentence', async (statement, sentence) => {
  await database.server.query(
    "INSERT INTO subscribers (username, password_sealed) VALUES ('bert', '\\x01') ON CONFLICT DO NOTHING",
  );
  await expect(tool.query(statement)).rejects.toMatchObject({
    message: expect.stringMatching(sentence),
    hint: expect.stringMatching(/\S/),
  });
  expect(await subscriberOf('eve')).toBeUndefined();
});

test("PostgreSQL's log has the reason of a refused write, but not its password", async () => {
  await database.server.query(
    'CREATE TABLE own (name text NOT NULL, password text); GRANT INSERT, SELECT ON own TO billing',
  );
  const check = "INSERT INTO radcheck (username, attribute, value) VALUES ('no name', 'Cleartext-Password',";
  await expect(tool.query(`${check} 'hidden-statement')`)).rejects.toThrow('user name');
  await expect(tool.query(`DO $$ BEGIN ${check} 'hidden-context'); END $$`)).rejects.toThrow('user name');
  // The program itself still gets all details.
  await expect(tool.query("INSERT INTO own VALUES (NULL, 'hidden-row')")).rejects.toMatchObject({
    detail: expect.stringContaining('hidden-row'),
  });
  const verbose = await connectAsTool('-c log_parameter_max_length_on_error=-1');
  onTestFinished(() => verbose.end());
  const router = "INSERT INTO nas (nasname, shortname, secret) VALUES ('last refusal', 'refused', $1)";
  await expect(verbose.query(router, ['hidden-parameter'])).rejects.toThrow('no address');
  await expect.poll(() => database.server.readLog()).toMatch(/ERROR: .*"last refusal" is no address/);
  expect(database.server.readLog()).not.toContain('hidden-');
});

test("a log setting that the database has lost comes back, and an admin's own value stays", async () => {
  const [{ name } = { name: '' }] = await database.server.query<{ name: string }>('SELECT current_database() AS name');
  await database.server.query(
    `ALTER DATABASE ${name} RESET log_min_error_statement; ALTER DATABASE ${name} SET log_error_verbosity = verbose`,
  );
  await using connections = connect(database.server);
  await connections.cluster.session(keepStatementsOutOfLog);
  expect(await database.server.query('SELECT unnest(setconfig) AS setting FROM pg_db_role_setting')).toEqual(
    expect.arrayContaining([{ setting: 'log_min_error_statement=panic' }, { setting: 'log_error_verbosity=verbose' }]),
  );
});

test('an ambiguous Expiration is refused, unless the role or the connection has set DateStyle', async () => {
  const write = async (date: string, options = ''): Promise<unknown> => {
    const client = await connectAsTool(options);
    try {
      await client.query("INSERT INTO radcheck (username, attribute, value) VALUES ('dora', 'Expiration', $1)", [date]);
      return (await database.server.query("DELETE FROM subscribers WHERE username = 'dora' RETURNING expires_at"))[0];
    } finally {
      await client.end();
    }
  };
  const on = (day: string) => ({ expires_at: new Date(`${day}T00:00Z`) });
  const cure = "ALTER ROLE billing SET DateStyle = 'ISO, MDY'";
  for (const date of ['03/04/2031', '3-4-31', '03/04/2031 12:00+03', '03 04 2031'])
    await expect(write(date), date).rejects.toThrow(cure);
  for (const date of ['2031-04-03', '03.04.2031', '3 Apr 31', 'April 3 2031', '20310403', '2031/04/03'])
    expect(await write(date), date).toEqual(on('2031-04-03'));
  expect(await write('04/04/2031')).toEqual(on('2031-04-04'));
  expect(await write('04/13/2031')).toEqual(on('2031-04-13'));
  expect(await write('03/04/2031', '-c DateStyle=DMY')).toEqual(on('2031-04-03'));
  // The check itself sets DateStyle. That must not count as the program's choice in its next statement.
  await expect(tool.query("SELECT panel_time_of('2031-04-03'); SELECT panel_time_of('03/04/2031')")).rejects.toThrow(
    cure,
  );
  await database.server.query(cure);
  expect(await write('03/04/2031')).toEqual(on('2031-03-04'));
});

test('a login cannot use the functions of these tables without the right to write the tables', async () => {
  await tool.query('CREATE TEMPORARY VIEW own AS SELECT * FROM radcheck');
  const misuse = 'CREATE TRIGGER own INSTEAD OF INSERT ON own FOR EACH ROW EXECUTE FUNCTION panel_write_radcheck()';
  await expect(tool.query(misuse)).rejects.toThrow(/permission denied for function/);
});

test('without the encryption key, passwords are neither shown nor changed', async () => {
  const keyless = await connectAsTool('');
  try {
    expect((await keyless.query("SELECT * FROM radcheck WHERE attribute = 'Cleartext-Password'")).rows).toEqual([]);
    await expect(keyless.query("UPDATE radcheck SET value = 'x'")).rejects.toThrow(/no encryption key/);
  } finally {
    await keyless.end();
  }
});
