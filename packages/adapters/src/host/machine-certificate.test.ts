import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { rootCertificates } from 'node:tls';
import { X509Certificate } from 'node:crypto';
import { expect, onTestFinished, test } from 'vitest';
import { certificateLife } from './machine.ts';

test('the life of the first certificate of a file is read, and what is no certificate has none', async () => {
  const directory = await mkdtemp(join(tmpdir(), 'certificate-'));
  onTestFinished(() => rm(directory, { recursive: true, force: true }));
  const [first = '', second = ''] = rootCertificates;
  const path = join(directory, 'chain.pem');
  await writeFile(path, `${first}\n${second}\n`);
  const { validFrom, validTo } = new X509Certificate(first);
  const lifeMs = Date.parse(validTo) - Date.parse(validFrom);
  expect(await certificateLife(path)).toEqual({ endsAt: new Date(validTo).toISOString(), lifeMs, isSelfSigned: true });
  await writeFile(path, 'not a certificate');
  expect(await certificateLife(path)).toBeNull();
  expect(await certificateLife(join(directory, 'missing.pem'))).toBeNull();
});
