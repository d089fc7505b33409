/** For tests: a certificate of its own for localhost, gone with the test. */
import { execFile } from 'node:child_process';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { promisify } from 'node:util';
import { onTestFinished } from 'vitest';

export async function makeCertificate(): Promise<{ certPath: string; keyPath: string }> {
  const directory = await mkdtemp(path.join(tmpdir(), 'tls-'));
  onTestFinished(() => rm(directory, { recursive: true }));
  const tls = { certPath: path.join(directory, 'cert.pem'), keyPath: path.join(directory, 'key.pem') };
  const options = ['req', '-x509', '-newkey', 'rsa:2048', '-nodes', '-days', '2', '-subj', '/CN=localhost'];
  await promisify(execFile)('openssl', [...options, '-keyout', tls.keyPath, '-out', tls.certPath], { timeout: 30_000 });
  return tls;
}
