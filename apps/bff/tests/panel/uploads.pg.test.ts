/**
 * Tests images on two real servers, and the parity list, which compares what PostgreSQL does not replicate
 * (docs/panel.md#images).
 */
import { once } from 'node:events';
import { statSync } from 'node:fs';
import { request, type IncomingMessage } from 'node:http';
import { json } from 'node:stream/consumers';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { PanelClient } from '@proxpanel/testbed/panel-client';
import type { TestServer } from '@proxpanel/testbed/server';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { noisePng } from '@proxpanel/panel/testing/png';
import { IN_CLEAR, makePair, waitUntilSettled, type Pair } from '@proxpanel/testbed/pair';
import { readStatus, waitForStatus } from '../support/panel-status.ts';
import { startUploadGate, type UploadGate } from '../support/upload-gate.ts';
import {
  filesOf,
  parityLine,
  putImage,
  sendImage,
  sha256Of,
  shownHash,
  waitForParity,
  waitForImage,
} from '../support/uploads.ts';
import { askToSwitch, waitForOperation } from '../support/switchovers.ts';

const logo = noisePng(60, 40);
const background = noisePng(2_200, 2_200);
const otherKey = 'b1'.repeat(32);
let pair: Pair;
let gate: UploadGate;
let main: TestServer;
let secondary: TestServer;
let mainPanel: PanelClient;
let panel: PanelClient;

beforeAll(async () => {
  gate = await startUploadGate();
  pair = await makePair({
    timers: 'long',
    // The gate reads the calls that it passes on.
    one: { environment: { NODE_API_URL: gate.url, ...IN_CLEAR } },
    beforeJoin: ({ url }) => (gate.target = url),
  });
  ({ one: main, other: secondary, onePanel: mainPanel, otherPanel: panel } = pair);
}, 240_000);

afterAll(async () => {
  await pair.testbed.dispose();
  await gate[Symbol.asyncDispose]();
});

/**
 * Waits until both servers have the same files. A server first changes its list of images, and removes an old file a
 * little later.
 */
const waitForSameFiles = () =>
  waitFor(() => [main, secondary].map(filesOf), {
    describe: 'both servers to keep the same files',
    until: ([onMain, onSecondary]) => isDeepStrictEqual(onMain, onSecondary),
  });

test('two servers that are set up alike are the same in every line, on both pages', async () => {
  for (const page of [mainPanel, panel]) {
    const { parity } = await waitForStatus(page, 'every line of the parity list to be the same', (status) =>
      status.parity.some(({ lines }) => lines.every(({ state }) => state === 'same')),
    );
    expect(parity.map(({ lines }) => lines.map(({ name }) => name))).toEqual([
      ['uploads', 'environment', 'certificate', 'clock', 'panel_version', 'postgres_version'],
    ]);
    // The page reads the status every 5 s, so the parity list in it must stay small.
    expect(JSON.stringify(parity).length).toBeLessThan(1_000);
  }
});

test('an image put up on main is shown by the secondary byte for byte, and leaves an audit row on both', async () => {
  const { sha256 } = await putImage(mainPanel, 'logo', logo);
  await waitForImage(secondary, 'logo', logo);
  const reply = await fetch(`${secondary.url}/api/uploads/logo`);
  expect(Object.fromEntries(reply.headers)).toMatchObject({
    'content-type': 'image/png',
    'x-content-type-options': 'nosniff',
    etag: `"${sha256}"`,
  });
  const audited = () =>
    secondary.postgres.query(`SELECT actor, action, entity_id FROM audit_log WHERE entity = 'picture'`);
  const rows = await waitFor(audited, { describe: 'the audit row to arrive', until: ({ length }) => length > 0 });
  expect(rows).toEqual([{ actor: 'admin', action: 'upload', entity_id: 'logo' }]);
  await waitForParity(mainPanel, 'uploads', 'same');
});

test('a secondary takes no image, and its own stays as it was', async () => {
  const refused = await sendImage(panel, 'logo', noisePng(10, 10));
  expect([refused.status, await refused.json()]).toMatchObject([503, { code: 'READ_ONLY' }]);
  expect(await shownHash(secondary, 'logo')).toBe(sha256Of(logo));
});

test('a secondary that is killed in the middle of a large image goes on where it was', async () => {
  gate.holdFromBytes = 1024 ** 2;
  const { sha256, size_bytes: sizeBytes } = await putImage(mainPanel, 'login_background', background);
  await waitFor(() => gate.isHolding, { describe: 'the pull to come to the middle', deadlineMs: 60_000 });
  await secondary.bff.kill();
  const fetched = statSync(join(secondary.uploadsDirectory, `.${sha256}.part`)).size;
  expect(fetched).toBeGreaterThan(0);
  expect(fetched).toBeLessThan(sizeBytes);
  gate.holdFromBytes = Infinity;
  const asked = gate.offsets.length;
  await secondary.bff.start();
  await secondary.bff.waitUntilReady();
  // The secondary shows either no image or the whole one, never a part of it.
  expect([null, sha256]).toContain(await shownHash(secondary, 'login_background'));
  await waitForImage(secondary, 'login_background', background);
  expect(gate.offsets[asked]).toBe(fetched);
  await waitForSameFiles();
  expect(await shownHash(secondary, 'logo')).toBe(sha256Of(logo));
});

test('a piece that was changed on the way is never shown, and the page says that the images do not come', async () => {
  gate.spoils = true;
  const next = noisePng(300, 300);
  await putImage(mainPanel, 'logo', next);
  const { notices } = await waitForStatus(panel, 'a notice of it', (status) =>
    status.notices.some(({ code }) => code === 'uploads'),
  );
  expect(notices.find(({ code }) => code === 'uploads')?.sentence).toMatch(/could not be fetched/);
  expect(await shownHash(secondary, 'logo')).toBe(sha256Of(logo));
  expect((await waitForParity(mainPanel, 'uploads', 'differs'))?.sentence).toMatch(/differ/);
  gate.spoils = false;
  await waitForImage(secondary, 'logo', next);
  await waitForStatus(panel, 'the notice to go', (status) => status.notices.every(({ code }) => code !== 'uploads'));
});

test('an image that main replaces or takes away is replaced and taken away, and leaves no file', async () => {
  const next = noisePng(90, 90);
  await putImage(mainPanel, 'logo', next);
  await waitForImage(secondary, 'logo', next);
  await mainPanel.expectOk(mainPanel.delete('/api/uploads/logo'));
  await waitForImage(secondary, 'logo', null);
  await waitForSameFiles();
  expect(await shownHash(secondary, 'login_background')).toBe(sha256Of(background));
  await putImage(mainPanel, 'logo', logo);
  await waitForImage(secondary, 'logo', logo);
});

test('10 GB, what is no image, and a path that leads out are refused by a real server, and nothing is lost', async () => {
  const headers = {
    authorization: `Bearer ${mainPanel.token ?? ''}`,
    'content-type': 'image/png',
    'content-length': String(10 * 1024 ** 3),
  };
  const call = request(`${main.url}/api/uploads/logo`, { method: 'PUT', headers });
  call.on('error', () => call.destroy());
  call.flushHeaders();
  const [large] = (await once(call, 'response')) as [IncomingMessage];
  expect([large.statusCode, await json(large)]).toMatchObject([413, { code: 'BODY_TOO_LARGE' }]);
  call.destroy();
  const text = await sendImage(mainPanel, 'logo', Buffer.from('<svg onload="alert(1)"/>'));
  expect([text.status, await text.json()]).toMatchObject([415, { code: 'NOT_AN_IMAGE' }]);
  const outside = await sendImage(mainPanel, '..%2f..%2fetc%2fcron.d%2fx', logo);
  expect([outside.status, await outside.json()]).toMatchObject([404, { code: 'NOT_FOUND' }]);
  expect(await shownHash(main, 'logo')).toBe(sha256Of(logo));
});

test('another PANEL_ENCRYPTION_KEY and uploads that cannot be kept are told on both pages, and no value is', async () => {
  const { UPLOADS_DIR: uploadsDirectory, PANEL_ENCRYPTION_KEY: key = '' } = secondary.bff.environment;
  await secondary.bff.restart({ PANEL_ENCRYPTION_KEY: otherKey, UPLOADS_DIR: '/dev/null/uploads' });
  await panel.signIn();
  for (const page of [mainPanel, panel]) {
    const line = await waitForParity(page, 'environment', 'differs');
    expect(line?.sentence).toBe('PANEL_ENCRYPTION_KEY differs.');
    expect((await waitForParity(page, 'uploads', 'unknown'))?.sentence).toMatch(
      /"DC2 Standby" cannot read its uploads/,
    );
    expect((await parityLine(page, 'clock'))?.state).toBe('same');
    const all = JSON.stringify(await readStatus(page));
    for (const value of [key, otherKey]) expect(all).not.toContain(value);
  }
  for (const log of [main.bff.readLog(), secondary.bff.readLog()]) expect(log).not.toContain(otherKey);
  await secondary.bff.restart({ PANEL_ENCRYPTION_KEY: key, UPLOADS_DIR: uploadsDirectory });
  await panel.signIn();
  await waitForParity(panel, 'environment', 'same');
  await waitForImage(secondary, 'login_background', background);
});

test('an image uploaded right before a switchover is on the new main, and the old one pulls from it', async () => {
  // With probes so rare, the secondary does not learn of the image by itself. The restart drops the probe that is due.
  await mainPanel.expectOk(mainPanel.patch('/api/cluster/settings', { probe_interval_ms: 10_000 }));
  await waitForStatus(panel, 'the setting', ({ cluster }) => cluster?.settings.probe_interval_ms === 10_000);
  await secondary.bff.restart();
  await waitUntilSettled(pair);
  const last = noisePng(700, 700);
  await putImage(mainPanel, 'logo', last);
  expect((await waitForOperation(pair, secondary, await askToSwitch(pair, main))).state).toBe('completed');
  expect(await shownHash(secondary, 'logo')).toBe(sha256Of(last));
  const asked = gate.offsets.length;
  const next = noisePng(50, 50);
  await putImage(panel, 'login_background', next);
  await waitForImage(main, 'login_background', next);
  expect(await shownHash(main, 'logo')).toBe(sha256Of(last));
  // A main asks no other server for images.
  expect(gate.offsets.length).toBe(asked);
});
