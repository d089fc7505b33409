/** The records on which the acts work, and the server that an act runs on. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import pg from 'pg';
import { expect } from 'vitest';
import { pathWith } from '@proxpanel/contracts/api/endpoint';
import { endpoints, type BodyInputOf, type EndpointName, type ReplyOf } from '@proxpanel/contracts/api/endpoints';
import type { PanelClient } from '@proxpanel/testbed/panel-client';
import type { TestServer } from '@proxpanel/testbed/server';
import { cli } from '../support/command-line.ts';
import { importByApi } from '../support/imports.ts';

export const PASSWORD = 'a-long-password';
export const ROUTER_SECRET = 'a-secret-of-the-router';
export const ROUTER_ADDRESS = '127.0.0.1';
/** JSON makes each of these characters twice as long. */
export const longestNote = (character: '"' | '\\'): string => character.repeat(1_000);
const EXPIRED = "now() - interval '200 days'";

export type Side = 'losing' | 'winning';

/** The receivers of a test, on loopback. */
export interface Receivers {
  readonly url: string;
  readonly smtpPort: number;
  readonly coaPort: number;
}

/** Both sides change `kept` and remove `gone`. Each side removes the row that has its name, and changes the other's. */
const FATES = ['kept', 'gone', 'losing', 'winning'] as const;
type Rows<Id> = Readonly<Record<(typeof FATES)[number], Id>>;

export type Records = Awaited<ReturnType<typeof createRecords>>;

export interface Stage {
  readonly side: Side;
  readonly server: TestServer;
  readonly panel: PanelClient;
  readonly records: Records;
  readonly receivers: Receivers;
}

export type Act = (stage: Stage) => Promise<unknown>;

export const changedOf = <Id>({ side }: Stage, rows: Rows<Id>): Id[] => [
  rows.kept,
  side === 'losing' ? rows.winning : rows.losing,
];
export const removedOf = <Id>({ side }: Stage, rows: Rows<Id>): Id[] => [rows.gone, rows[side]];

const METHODS = { POST: 'post', PUT: 'put', PATCH: 'patch', DELETE: 'delete' } as const;

/** Calls an endpoint, and throws if it refuses. */
export function call<Name extends EndpointName>(
  panel: PanelClient,
  name: Name,
  body?: BodyInputOf<Name>,
  params: Readonly<Record<string, string | number>> = {},
): Promise<ReplyOf<Name>> {
  const { method } = endpoints[name];
  const path = pathWith(endpoints[name].path, params);
  return panel.expectOk<ReplyOf<Name>>(method === 'GET' ? panel.get(path) : panel[METHODS[method]](path, body));
}

/** `id` is missing for a table with one row. */
export async function versionOf({ server }: Stage, table: string, id?: number): Promise<{ row_version: number }> {
  const where = id === undefined ? '' : `WHERE id = ${String(id)}`;
  const [row] = await server.postgres.query<{ row_version: number }>(`SELECT row_version FROM ${table} ${where}`);
  if (row === undefined) throw new Error(`${table} has no such row.`);
  return row;
}

export async function runCommand(server: TestServer, ...words: string[]): Promise<string> {
  const { exitCode, stdout, stderr } = await cli(server, ...words);
  expect(exitCode, stdout + stderr).toBe(0);
  return stdout;
}

/** As many names as may log in to routers. */
export const routerLoginsOf = (group: string): string[] =>
  Array.from({ length: 100 }, (_, index) => `${group}-${String(index)}-`.padEnd(32, 'x'));

async function createRows<Id>(create: (name: string, index: number) => Promise<{ id: Id }>): Promise<Rows<Id>> {
  const entries: [string, Id][] = [];
  for (const [index, fate] of FATES.entries()) entries.push([fate, (await create(fate, index)).id]);
  return Object.fromEntries(entries) as Rows<Id>;
}

/** Creates what both servers have before they part. */
export async function createRecords(server: TestServer, panel: PanelClient, { url, coaPort }: Receivers) {
  const own = { own_password: server.adminPassword };
  const speeds = { download_kbps: 2_000, upload_kbps: 500 };
  const services = await createRows((name) => call(panel, 'createService', { name, ...speeds }));
  const rule = { from_time: '01:00', to_time: '02:00', ...speeds };
  await call(panel, 'createBandwidthRule', { ...rule, name: 'goes with its service', service_id: services.gone });
  const subscribers = await createRows((username) =>
    call(panel, 'createSubscriber', { username, password: PASSWORD, note: longestNote('\\') }),
  );
  const router = { name: 'coa', address: ROUTER_ADDRESS, secret: ROUTER_SECRET, coa_enabled: true, coa_port: coaPort };
  const logins = ['before', 'losing', 'winning'].flatMap(routerLoginsOf);
  await importByApi(panel, ['username', 'imported', 'undeleted', ...logins].join('\n'));
  await call(panel, 'changeRadiusSettings', { row_version: 0, router_logins: routerLoginsOf('before') });
  await call(panel, 'createPerson', { username: 'clerk', role: 'admin', password: PASSWORD, ...own });
  await call(panel, 'setHeartbeatUrl', { url });
  const records = {
    services,
    subscribers,
    rules: await createRows((name) => call(panel, 'createBandwidthRule', { ...rule, name, service_id: services.kept })),
    routers: await createRows((name, index) =>
      call(panel, 'createNas', { name, address: `127.0.1.${String(index + 1)}`, secret: ROUTER_SECRET }),
    ),
    channels: await createRows((name) => call(panel, 'createChannel', { kind: 'webhook', name, url })),
    coaRouter: (await call(panel, 'createNas', router)).id,
    invoice: (await call(panel, 'createInvoice', { subscriber_id: subscribers.gone, amount_minor: 100 })).id,
    reseller: (await call(panel, 'createReseller', { username: 'shop', display_name: 'Shop', password: PASSWORD })).id,
    token: (await call(panel, 'createToken', { name: 'monitor', scopes: ['metrics'], ...own })).id,
    backupFile: await backUpAndDelete(server, 'undeleted'),
  };
  await server.postgres.query(`
    INSERT INTO radacct (acctsessionid, acctuniqueid, username, nasipaddress, acctstarttime, acctinterval, acctoutputoctets)
    SELECT name, name, name, '${ROUTER_ADDRESS}', now(), 300, 1000 FROM unnest('{kept,gone,imported}'::text[]) AS name;
    INSERT INTO radacct (acctsessionid, acctuniqueid, username, nasipaddress, acctstarttime, acctstoptime, received_at)
    VALUES ('expired', 'expired', 'kept', '${ROUTER_ADDRESS}', ${EXPIRED}, ${EXPIRED}, ${EXPIRED});
    INSERT INTO audit_log (at, actor, action, entity, entity_id, changes) VALUES (${EXPIRED}, 'a', 'change', 'expired', '1', '{}');
    INSERT INTO revoked_tokens VALUES ('expired', ${EXPIRED});
    INSERT INTO sign_ins (jti, username, expires_at, begun_by, address) VALUES (gen_random_uuid(), 'expired', ${EXPIRED}, 'a', 'a')`);
  return records;
}

/** Returns the file with the input of `undelete-rows`. The server itself stands for the restored backup. */
async function backUpAndDelete(server: TestServer, username: string): Promise<string> {
  const script = await runCommand(server, 'undelete-script', username);
  const client = new pg.Client({ connectionString: server.postgres.url() });
  await client.connect();
  const results = await client
    .query<string[]>({ text: script.replace(/^\\.*$/m, ''), rowMode: 'array' })
    .finally(() => client.end());
  const lines = [results].flat().flatMap(({ rows }) => rows.flat());
  const file = join(server.directory, 'backup.txt');
  writeFileSync(file, `\n${lines.join('\n')}\n`);
  await server.postgres.query('DELETE FROM subscribers WHERE username = $1', [username]);
  return file;
}
