/** What a router sends to RADIUS, and what the panel shows of it. */
import { existsSync } from 'node:fs';
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { SubscriberRejects } from '@proxpanel/contracts/radius/rejects';
import type { PanelClient } from '@proxpanel/testbed/panel-client';
import type { RadiusServer } from '@proxpanel/testbed/radius-server';
import type { TestServer } from '@proxpanel/testbed/server';

export interface Subscriber {
  id: number;
  username: string;
  is_online: boolean;
  row_version: number;
}

export type RecordType = 'Start' | 'Interim-Update' | 'Stop';

/** Returns one accounting packet of the router, in the text form that radclient reads. */
export function record(
  username: string,
  session: string,
  type: RecordType,
  more: Record<string, string | number> = {},
): string {
  const attributes = {
    'User-Name': `"${username}"`,
    'Acct-Session-Id': `"${session}"`,
    'Acct-Status-Type': type,
    'NAS-Identifier': '"router"',
    'NAS-Port': 7,
    ...more,
  };
  return Object.entries(attributes)
    .map(([name, value]) => `${name} = ${String(value)}`)
    .join('\n');
}

/** Returns the records of two sessions with one id: 3 GB without a Stop, and then 5 GB. Some come late or twice. */
export function reusedIdRecords(username: string, more: Record<string, string> = {}): string[] {
  const nowSeconds = Math.floor(Date.now() / 1_000);
  const at = (type: RecordType, hoursAgo: number, hours: number, bytes: number): string =>
    record(username, 'reused', type, {
      ...more,
      'Event-Timestamp': nowSeconds - hoursAgo * 3_600,
      'Acct-Session-Time': hours * 3_600,
      'Acct-Output-Octets': bytes % 2 ** 32,
      'Acct-Output-Gigawords': Math.floor(bytes / 2 ** 32),
    });
  const [first, second] = [at('Start', 6, 0, 0), at('Start', 3, 0, 0)];
  const [early, late] = [at('Interim-Update', 5, 1, 1e9), at('Interim-Update', 4, 2, 3e9)];
  return [first, early, second, late, first, second, at('Stop', 0, 3, 5e9), late, second];
}

interface Session {
  acctsessionid: string;
  acctstoptime: Date | null;
  acctsessiontime: string;
  acctinputoctets: string;
  acctoutputoctets: string;
}

/** Returns this subscriber's rows in `radacct`. */
export function sessionsOf(server: TestServer, username: string): Promise<Session[]> {
  return server.postgres.query<Session>(
    `SELECT acctsessionid, acctstoptime, acctsessiontime::text, acctinputoctets::text, acctoutputoctets::text
       FROM radacct WHERE username = $1 ORDER BY acctsessionid, acctstarttime`,
    [username],
  );
}

/** Returns whether the list of subscribers shows this one as online; undefined if it is not in the list. */
export async function isOnline(reader: PanelClient, username: string): Promise<boolean | undefined> {
  const path = `/api/subscribers?search=${username}`;
  const { subscribers } = await reader.expectOk(reader.get<{ subscribers: Subscriber[] }>(path));
  return subscribers.find((each) => each.username === username)?.is_online;
}

/** Returns whether no accounting packet waits to be written into main's database. */
export async function isSpoolEmpty(radius: RadiusServer): Promise<boolean> {
  const entries = await readdir(radius.spoolDirectory, { recursive: true, withFileTypes: true });
  return entries.every(
    (entry) => entry.isDirectory() || entry.parentPath.endsWith('/heard') || entry.name.startsWith('rejects.'),
  );
}

/** Returns the lines of the present reject log, without their times. */
export async function loggedRejects({ spoolDirectory }: RadiusServer): Promise<string[]> {
  const path = join(spoolDirectory, 'rejects.log');
  const lines = existsSync(path) ? (await readFile(path, 'utf8')).split('\n').slice(0, -1) : [];
  return lines.map((line) =>
    line
      .replace(/^\d{4}-\d\d-\d\d \d\d:\d\d:\d\d /, '')
      .replace(/ +at [\d.]+$/, '')
      .trimEnd(),
  );
}

/** Returns a subscriber's refused sign-ins, as this caller sees them. */
export function readRejects(reader: PanelClient, id: number): Promise<SubscriberRejects> {
  return reader.expectOk(reader.get<SubscriberRejects>(`/api/subscribers/${String(id)}/rejects`));
}
