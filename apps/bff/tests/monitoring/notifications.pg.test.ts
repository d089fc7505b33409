/** What a real pair sends through switchovers and a failover (docs/notifications.md#what-is-sent). */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { deliveriesReplySchema, type Delivery } from '@proxpanel/contracts/cluster/notifications';
import { startHttpReceiver, startSmtpReceiver, type HttpReceiver } from '@proxpanel/testbed/receivers';
import type { TestServer } from '@proxpanel/testbed/server';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { makePair, panelOf, waitUntilSettled, type Pair } from '@proxpanel/testbed/pair';
import { readNodeFile } from '../support/panel-status.ts';
import { promoteWhenLost } from '../support/promotions.ts';
import { askToSwitch, waitForOperation } from '../support/switchovers.ts';

const PATH = '/api/cluster/notifications';
const ZONE = 'Asia/Kathmandu';
let pair: Pair;
let receiver: HttpReceiver;
let smtp: Awaited<ReturnType<typeof startSmtpReceiver>>;

beforeAll(async () => {
  [pair, receiver, smtp] = await Promise.all([makePair(), startHttpReceiver(), startSmtpReceiver()]);
  const panel = panelOf(pair, pair.one);
  await pair.one.postgres.query('UPDATE radius_settings SET time_zone = $1', [ZONE]);
  const mail = { host: '127.0.0.1', port: smtp.port, security: 'none', from: 'a@example.com', to: ['b@example.com'] };
  await panel.expectOk(panel.post(`${PATH}/channels`, { kind: 'webhook', name: 'Hook', url: `${receiver.url}/hook` }));
  await panel.expectOk(panel.post(`${PATH}/channels`, { kind: 'email', name: 'Mail', language: 'ar', ...mail }));
  const chat = { kind: 'webhook', name: 'Chat', format: 'slack', url: `${receiver.url}/chat` };
  await panel.expectOk(panel.post(`${PATH}/channels`, chat));
  await panel.expectOk(panel.put(`${PATH}/heartbeat`, { url: `${receiver.url}/alive` }));
  await waitFor(() => receiver.requests.length >= 2, { describe: 'a heartbeat of each server', deadlineMs: 50_000 });
}, 180_000);

afterAll(() => Promise.all([pair.testbed.dispose(), receiver.stop(), smtp[Symbol.asyncDispose]()]));

const received = () =>
  receiver.requests
    .filter(({ path }) => path === '/hook')
    .map(({ headers, body }) => ({ id: headers['webhook-id'], body, ...(JSON.parse(body) as { type: string }) }));

function waitForLog(server: TestServer, describe: string, until: (log: Delivery[]) => boolean): Promise<Delivery[]> {
  const panel = panelOf(pair, server);
  const read = async () =>
    deliveriesReplySchema.parse(await panel.expectOk(panel.get(`${PATH}/deliveries`))).deliveries;
  return waitFor(read, { describe, until, deadlineMs: 60_000 });
}

async function waitForChat(start: string): Promise<string> {
  const find = (): string =>
    receiver.requests
      .filter(({ path }) => path === '/chat')
      .map(({ body }) => (JSON.parse(body) as { text: string }).text)
      .find((text) => text.startsWith(start)) ?? '';
  return waitFor(find, { describe: `the message "${start}"`, until: (text) => text !== '', deadlineMs: 60_000 });
}

/** The first encoded word of a subject that is not ASCII. */
const subjectOf = (mail: string): string =>
  Buffer.from(/^Subject:\s+=\?UTF-8\?B\?([^?]*)/m.exec(mail)?.[1] ?? '', 'base64').toString();

const isDelivered = ({ state }: Delivery): boolean => state === 'delivered';

test('a switchover in each direction gives two notifications and no alert', async () => {
  for (let round = 0; round < 2; round += 1) {
    const { secondary } = await waitUntilSettled(pair);
    await waitForOperation(pair, secondary, await askToSwitch(pair, secondary));
  }
  for (const server of [pair.one, pair.other]) {
    await waitForLog(server, 'six deliveries', (log) => log.filter(isDelivered).length >= 6);
  }
  expect(received().map(({ type }) => type)).toEqual(Array.from({ length: 2 }, () => 'switchover.completed'));
  expect(smtp.mails).toHaveLength(2);
}, 240_000);

test('the loss of main, the takeover and the removal arrive, although the receiver was down and the panel was killed', async () => {
  const { main, secondary } = await waitUntilSettled(pair);
  receiver.answerWith(503);
  await main.kill();
  const lost = () => received().filter(({ type, body }) => type === 'condition.began' && body.includes('main_lost'));
  await waitFor(() => lost().length > 0, { describe: 'the first attempt', deadlineMs: 60_000 });
  const link = `:${String(secondary.ports.bff)}/settings/cluster`;
  expect(await waitForChat('Perhaps nobody can save')).toMatch(new RegExp(`press “Promote to Main”.*\\n.*${link}\\n`));
  await waitFor(() => smtp.mails.map(subjectOf), {
    describe: 'a mail whose subject begins with "Critical:" in Arabic',
    until: (subjects) => subjects.some((subject) => subject.startsWith('حرج: ')),
  });
  await secondary.bff.kill();
  const [refused] = lost();
  receiver.requests.length = 0;
  receiver.answerWith(200);
  await secondary.bff.start();
  await secondary.waitUntilUsable();
  await promoteWhenLost(panelOf(pair, secondary));
  await waitFor(() => received().some(({ type }) => type === 'failover.completed'), { describe: 'the takeover' });
  expect(lost()[0]?.id).toBe(refused?.id);
  expect(refused?.body).toContain(link);
  const incidents = received().map(
    ({ body }) => (JSON.parse(body) as { data: { incident_id: string } }).data.incident_id,
  );
  expect([...new Set(incidents)]).toEqual([expect.any(String)]);

  const panel = panelOf(pair, secondary);
  await panel.expectOk(panel.delete(`/api/cluster/nodes/${String(readNodeFile(main).membership?.node_id)}`));
  await waitFor(() => received().some(({ type }) => type === 'member.left'), { describe: 'the removal' });

  // The company's zone outlasts a restart without the database.
  await secondary.bff.kill();
  await secondary.postgres.stop();
  await secondary.bff.start();
  expect(await waitForChat('Nobody can save on')).toMatch(new RegExp(`Time: .*\\d\\d:\\d\\d \\(${ZONE}\\)$`));
}, 180_000);
