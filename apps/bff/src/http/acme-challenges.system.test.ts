/** Needs root, because the panel serves only what root has written. */
import { chmod, chown, mkdir, mkdtemp, rm, symlink, writeFile } from 'node:fs/promises';
import { request } from 'node:http';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { expect, onTestFinished, test } from 'vitest';
import { readChallenge } from '@proxpanel/adapters/host/https/acme-challenge';
import { createStateMemory } from '@proxpanel/cluster/state/context';
import { runChecked } from '@proxpanel/testbed/command';
import { besideAddedListener } from './added-https.ts';
import { startHttpServer } from './connections/server.ts';
import { startTestApp } from './testing/test-app.ts';

const PREFIX = '/.well-known/acme-challenge';
const NOBODY = 65_534;

/** A panel with https on, and the challenge `to-Ken_1`. */
async function aPanel() {
  const webroot = await mkdtemp('/tmp/acme-');
  onTestFinished(() => rm(webroot, { recursive: true }));
  const directory = join(webroot, PREFIX);
  await mkdir(directory, { recursive: true, mode: 0o755 });
  await writeFile(join(directory, 'to-Ken_1'), 'to-Ken_1.thumbprint', { mode: 0o644 });
  const { app } = await startTestApp({ readChallenge: (path) => readChallenge(path, webroot) });
  const https = { port: 443, isListening: true, isSelfSigned: true, problem: null, endsAt: '' };
  const served = besideAddedListener(app.app, { ...createStateMemory(), https });
  const server = await startHttpServer(served, { host: '127.0.0.1', port: 0, tls: null });
  onTestFinished(() => server.stop(0));
  // fetch would tidy the path.
  const ask = (path: string, { method = 'GET', accept = '*/*' } = {}) =>
    new Promise<{ status: number | undefined; type: string | undefined; body: string }>((resolve, reject) => {
      request({ ...server.address, path, method, headers: { accept }, agent: false }, (reply) => {
        resolve(text(reply).then((body) => ({ status: reply.statusCode, type: reply.headers['content-type'], body })));
      })
        .on('error', reject)
        .end();
    });
  return { webroot, directory, ask };
}

test('serves a challenge as text, without a redirect to https', async () => {
  const { ask } = await aPanel();
  const browser = { accept: 'text/html' };
  const served = { status: 200, type: 'text/plain; charset=utf-8', body: 'to-Ken_1.thumbprint' };
  expect(await ask(`${PREFIX}/to-Ken_1`)).toEqual(served);
  expect(await ask(`${PREFIX}/to-Ken_1`, browser)).toEqual(served);
  expect(await ask(`${PREFIX}/missing`, browser)).toMatchObject({ status: 404 });
  expect(await ask('/login', browser)).toMatchObject({ status: 307 });
  expect(await ask(`${PREFIX}/to-Ken_1`, { method: 'PUT' })).toMatchObject({ status: 404 });
});

test('serves no other file of the directory, and no link, pipe or large file', async () => {
  const { webroot, directory, ask } = await aPanel();
  await mkdir(join(directory, 'below'));
  for (const name of ['other', '.well-known/other', `${PREFIX}/below/other`, `${PREFIX}/other.html`])
    await writeFile(join(webroot, name), 'private');
  await symlink(join(webroot, 'other'), join(directory, 'link'));
  await writeFile(join(directory, 'large'), 'x'.repeat(2_000));
  await runChecked(['mkfifo', join(directory, 'pipe')]);
  const names = ['', '../other', '..%2fother', '%2e%2e/other', 'below', 'below/other', 'other.html', 'to-Ken_1%00'];
  const paths = [...names, 'link', 'large', 'pipe', 'x'.repeat(300)].map((name) => `${PREFIX}/${name}`);
  for (const path of ['/other', '/.well-known/other', ...paths]) expect((await ask(path)).status, path).toBe(404);
});

test.each<[string, string, (path: string) => Promise<void>]>([
  ['owns the file', `${PREFIX}/to-Ken_1`, (path) => chown(path, NOBODY, 0)],
  ['may write to its directory', PREFIX, (path) => chmod(path, 0o1777)],
  ['owns the webroot', '', (path) => chown(path, NOBODY, 0)],
])('refuses a challenge if another user %s', async (_, name, open) => {
  const { webroot, ask } = await aPanel();
  await open(webroot + name);
  const { status, body } = await ask(`${PREFIX}/to-Ken_1`);
  expect([status, body]).toEqual([404, expect.stringContaining(`Only root may own and write ${webroot}${name}.`)]);
});
