/** Keeps `packages/adapters/schema.sql` equal to what the migrations make. */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { startPostgres, type PostgresServer } from '@proxpanel/testbed/postgres-server';
import { describeSchema, formatSchema } from '../testing/describe-schema.ts';
import { connect, recordingLog } from '../testing/test-database.ts';
import { migrate, migrations } from './migrations.ts';

/** Major versions print views differently, and the default one depends on the machine. This tier always has 18. */
const VERSION = '18';
const RENEW = 'vitest run --project real migrations/schema --update';

const HEADER = `-- The panel's database after the migration ${Object.keys(migrations).at(-1)}, as PostgreSQL ${VERSION} prints it.
-- Generated from src/postgres/migrations. Do not edit it: add a migration, and then run this in the repository's root:
--
--   ${RENEW}
--
-- This file is for reading. It is sorted by name, not by dependency, so it cannot be run from top to bottom. It leaves out:
--
-- * the rows that the migrations insert, and the database's random_page_cost (migrations/panel-migration.ts)
-- * roles and their rights, which the panel makes at run time (panel-store/panel-role.ts, panel-store/private-functions.ts,
--   server/roles.ts)
-- * the index on radacct (username, acctstarttime), which main builds at run time (retention/session-index.ts)
`;

let server: PostgresServer;

beforeAll(async () => {
  server = await startPostgres({ version: VERSION });
  await using connections = connect(server);
  await migrate(connections, recordingLog());
});
afterAll(() => server.dispose());

test('schema.sql shows what the migrations make', async () => {
  const text = `${HEADER}\n${formatSchema(await describeSchema(server))}`;
  await expect(text, `schema.sql is out of date. Renew it with: ${RENEW}`).toMatchFileSnapshot('../../../schema.sql');
});

test('its statements make the same schema in an empty database', async () => {
  const statements = (await describeSchema(server)).flatMap((entry) => entry.statements);
  await server.query('CREATE DATABASE loaded');
  await server.query(inAnyOrder(statements), [], { database: 'loaded', timeoutMs: 100_000 });
  expect(await dump('loaded'), 'describe-schema.ts leaves out something that a migration makes').toBe(
    await dump('proxpanel'),
  );
});

/** Returns SQL that puts a statement off while it names a missing object, and fails if that object never appears. */
function inAnyOrder(statements: readonly string[]): string {
  return `DO $load$
    DECLARE pending text[] := ARRAY[${statements.map((statement) => `$statement$${statement}$statement$`).join(', ')}];
            later text[];
            statement text;
    BEGIN
      WHILE pending <> '{}' LOOP
        later := '{}';
        FOREACH statement IN ARRAY pending LOOP
          BEGIN EXECUTE statement;
          EXCEPTION WHEN undefined_table OR undefined_function OR undefined_object THEN later := later || statement;
          END;
        END LOOP;
        IF later = pending THEN EXECUTE later[1]; END IF;
        pending := later;
      END LOOP;
    END $load$`;
}

async function dump(database: string): Promise<string> {
  const text = await server.runProgram('pg_dump', ['--schema-only', server.url(database)]);
  // These lines have a random key.
  return text.replaceAll(/^\\(un)?restrict .*$/gm, '');
}
