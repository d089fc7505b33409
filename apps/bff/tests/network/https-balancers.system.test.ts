/** Tests a browser that speaks https with a balancer, while the balancer speaks http with the panel (docs/load-balancers.md#https). */
import { once } from 'node:events';
import type { IncomingMessage } from 'node:http';
import { request } from 'node:https';
import { readFile } from 'node:fs/promises';
import { expect, test } from 'vitest';
import { withTestbed } from '@proxpanel/testbed/testbed';
import { makeCertificate } from '@proxpanel/adapters/testing/certificate';
import { startHttpsBalancers } from '../support/balancers.ts';

test('with https only as far as the balancer, the session cookie still goes over https alone', async () => {
  await withTestbed({}, async (testbed) => {
    const server = await testbed.addServer('main', { environment: { TRUST_PROXY: '127.0.0.1' } });
    const certificate = await makeCertificate();
    const ca = await readFile(certificate.certPath);
    // The example has two servers. Here both lines lead to the same one.
    const balancers = await startHttpsBalancers(testbed, [server, server], certificate);
    for (const { url } of balancers) {
      const headers = { 'content-type': 'application/json' };
      const call = request(`${url}/api/auth/login`, { method: 'POST', ca, servername: 'localhost', headers });
      call.end(JSON.stringify({ username: 'admin', password: server.adminPassword }));
      const [response] = (await once(call, 'response')) as [IncomingMessage];
      response.resume();
      expect(response.statusCode).toBe(200);
      expect(response.headers['strict-transport-security']).toContain('max-age');
      const cookies = response.headers['set-cookie'] ?? [];
      expect(cookies.length).toBeGreaterThan(0);
      for (const cookie of cookies) expect(cookie).toContain('Secure');
    }
  });
});
