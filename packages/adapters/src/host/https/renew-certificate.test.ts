import { X509Certificate } from 'node:crypto';
import { expect, test } from 'vitest';
import { issueCertificate } from '../../testing/issued-certificate.ts';
import type { HttpsSetting, HttpsState } from './https-files.ts';
import { createRenewal } from './renew-certificate.ts';
import { makeSelfSigned } from './self-signed.ts';

const DAY_MS = 86_400_000;
const { signal } = new AbortController();

function renewing(pem: string, changes: Partial<HttpsSetting>, rootReads = () => '') {
  const time = { passedMs: 0 };
  const setting = { id: 'a', port: 443, pem, source: 'files', files: [], is_copied_by_root: false } as const;
  const renew = createRenewal(
    { ...setting, files: ['/nonexistent/both.pem'], ...changes },
    {
      clock: { nowMs: () => Date.now() + time.passedMs, steadyMs: () => time.passedMs },
      address: '203.0.113.10',
      readAsRoot: () => Promise.resolve([{ name: 'both.pem', bytes: Buffer.from(rootReads()) }]),
    },
  );
  let state: HttpsState = { id: 'a', pem, follows_files: false, port_problem: null, renewal_problem: null };
  return async (passedMs: number) => {
    time.passedMs += passedMs;
    return (state = await renew(state, signal));
  };
}

const newPem = async () => issueCertificate('panel').then(({ cert, key }) => cert + key);

test('a generated certificate is replaced before the warning of its end, and no other is', async () => {
  const pem = await makeSelfSigned('203.0.113.10', Date.now());
  const after = renewing(pem, { source: 'generated' });
  expect((await after(769 * DAY_MS)).pem).toBe(pem);
  const renewed = new X509Certificate((await after(2 * DAY_MS)).pem);
  expect(renewed.validToDate.getTime()).toBeGreaterThan(Date.now() + 1_500 * DAY_MS);
  expect(renewed.checkIP('203.0.113.10')).toBe('203.0.113.10');
  expect((await renewing(pem, { source: 'input' })(799 * DAY_MS)).pem).toBe(pem);
});

test('files that the panel could never read are no problem', async () => {
  const after = renewing(await newPem(), {});
  await after(0);
  expect(await after(5_000)).toMatchObject({ follows_files: false, renewal_problem: null });
});

test('root is asked every five minutes, and again at once after a failure, which alone is no problem', async () => {
  const [first, second] = [await newPem(), await newPem()];
  let content = first;
  const after = renewing(first, { is_copied_by_root: true }, () => content);
  expect(await after(0)).toMatchObject({ pem: first, follows_files: true });
  content = second;
  expect((await after(299_000)).pem).toBe(first);
  expect((await after(1_000)).pem).toBe(second);
  content = 'half';
  expect((await after(300_000)).renewal_problem).toBeNull();
  const problem = { sentence: expect.stringContaining('both.pem holds neither') };
  expect(await after(5_000)).toMatchObject({ pem: second, renewal_problem: problem });
  expect(await after(5_000)).toMatchObject({ renewal_problem: problem });
  content = second;
  expect(await after(300_000)).toMatchObject({ pem: second, renewal_problem: null });
});
