/** Gives a test server the age and the accounting of a provider's database. */
import pg from 'pg';
import type { TestServer } from '@proxpanel/testbed/server';

/** A multiple of the transactions in one file of pg_xact, so that PostgreSQL begins a new file by itself. */
const XID_STEP = 1_049 * 2 ** 20;
const STATEMENT_LIMIT_MS = 600_000;

/** Freezes all rows of a standalone server, and lets 2.2 billion transactions pass. A step of over 2^31 would look like one back. */
export async function ageDatabase({ postgres }: TestServer): Promise<void> {
  const freeze = async (): Promise<void> => {
    for (const { datname } of await postgres.query<{ datname: string }>('SELECT datname FROM pg_database')) {
      const client = new pg.Client({ connectionString: postgres.url(datname) });
      await client.connect();
      await client.query('VACUUM FREEZE').finally(() => client.end());
    }
  };
  await postgres.query('ALTER DATABASE template0 ALLOW_CONNECTIONS true');
  for (const xid of [XID_STEP, 2 * XID_STEP].map(String)) {
    await freeze();
    await postgres.stop();
    await postgres.runProgram('pg_resetwal', ['-x', xid, '-u', xid, postgres.dataDirectory]);
    await postgres.start();
  }
  await freeze();
  await postgres.query('ALTER DATABASE template0 ALLOW_CONNECTIONS false');
}

/** Adds the subscribers `user1`, `user2` …, each with an open session that began a day ago. */
export async function openSessions({ postgres }: TestServer, count: number): Promise<void> {
  await postgres.query(
    `INSERT INTO subscribers (username) SELECT 'user' || n FROM generate_series(1, ${String(count)}) AS n;
     INSERT INTO radacct (acctsessionid, acctuniqueid, username, nasipaddress, nasportid, nasporttype, acctstarttime, acctupdatetime,
                          acctsessiontime, acctinputoctets, acctoutputoctets, callingstationid, calledstationid, framedipaddress)
     SELECT to_hex(n), md5(n::text), 'user' || n, '10.0.0.1', 'ether2', 'Ethernet', began, began, 0, 0, 0,
            upper(left(md5(n::text), 12)), 'pppoe', '100.64.0.0'::inet + n
       FROM generate_series(1, ${String(count)}) AS n, (SELECT now() - interval '1 day') AS start (began)`,
    [],
    { timeoutMs: STATEMENT_LIMIT_MS },
  );
}

/** Stores one interim of five minutes for each of those sessions in each round. Each is a transaction, as with FreeRADIUS. */
export async function storeInterims({ postgres }: TestServer, rounds: number): Promise<void> {
  for (let round = 0; round < rounds; round += 1) {
    await postgres.query(
      `DO $$ DECLARE session bigint; BEGIN
         FOR session IN SELECT radacctid FROM radacct WHERE acctstoptime IS NULL AND username LIKE 'user%' LOOP
           UPDATE radacct SET acctsessiontime = acctsessiontime + 300, acctupdatetime = acctupdatetime + interval '300 s',
                  acctinputoctets = acctinputoctets + 100000, acctoutputoctets = acctoutputoctets + 1000000
            WHERE radacctid = session;
           COMMIT;
         END LOOP;
       END $$`,
      [],
      { timeoutMs: STATEMENT_LIMIT_MS },
    );
  }
}
