/** A small provider for the demo, entered through the API as an admin would. */
import { randomBytes } from 'node:crypto';
import type { TestServer } from '../server.ts';

const SERVICES = [
  { name: 'Home 20', download_kbps: 20_000, upload_kbps: 5_000, price_minor: 1_900 },
  { name: 'Home 50', download_kbps: 50_000, upload_kbps: 10_000, price_minor: 2_900 },
  { name: 'Business 200', download_kbps: 200_000, upload_kbps: 100_000, price_minor: 9_900 },
];
const DISTRICTS = ['harbour', 'old-town', 'hillside', 'market', 'orchard'];
/** From the range for documentation (RFC 5737), so it is nobody's router. */
const ROUTER_ADDRESS = '192.0.2.1';
const DAY_MS = 86_400_000;

export const SUBSCRIBERS = 100;
/** The subscribers' open sessions have the ids from 1 to this number. */
export const SESSIONS = 80;

export async function addSampleData(server: TestServer): Promise<void> {
  const panel = await server.panel().signIn();
  const add = (kind: string, row: object): Promise<{ id: number }> =>
    panel.expectOk(panel.post<{ id: number }>(`/api/${kind}`, row));
  const services = [];
  for (const service of SERVICES) services.push(await add('services', service));
  await add('nas', { name: 'Harbour tower', address: ROUTER_ADDRESS, secret: randomBytes(12).toString('hex') });
  for (let index = 0; index < SUBSCRIBERS; index += 1) {
    await add('subscribers', {
      username: `${DISTRICTS[index % DISTRICTS.length] ?? ''}-${101 + index}`,
      password: randomBytes(8).toString('hex'),
      service_id: services[index % services.length]?.id,
      expires_at: new Date(Date.now() + (2 + (index % 45)) * DAY_MS).toISOString(),
    });
  }
  // Sessions come from RADIUS accounting, which has no API.
  await server.postgres.query(
    `INSERT INTO radacct (acctsessionid, acctuniqueid, username, nasipaddress, acctstarttime, acctoutputoctets, acctinputoctets)
     SELECT id, id, username, $1, now() - id * interval '1 minute', id * 9e6, id * 1e6 FROM subscribers ORDER BY id LIMIT $2`,
    [ROUTER_ADDRESS, SESSIONS],
  );
}
