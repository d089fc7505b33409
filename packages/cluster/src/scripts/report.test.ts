/** The scripts' calls of their own panel, with the real curl. */
import { execFile } from 'node:child_process';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, onTestFinished, test } from 'vitest';
import { newSecret } from '../testing/node-file.ts';
import { makePanelCertificate } from '../ports/shared/certificates/cluster-certificates.ts';

test('a script reaches a panel with an untrusted certificate at the address in HOST', async () => {
  const pem = await makePanelCertificate(newSecret(), 1);
  const called: unknown[] = [];
  const server = createServer({ cert: pem, key: pem }, ({ url }, response) => {
    called.push(url);
    response.end();
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.3.1', resolve));
  onTestFinished(() => void server.close());
  const script =
    'source "$0"; LOCAL_API=$1 PHASE_TOKEN=token REPORTING=yes; report_lines clone running "" | send_reports';
  const url = `https://127.0.3.1:${String((server.address() as AddressInfo).port)}`;
  await promisify(execFile)('bash', ['-c', script, join(import.meta.dirname, 'sh/report.sh'), url]);
  expect(called).toEqual(['/api/cluster/script/phase']);
});
