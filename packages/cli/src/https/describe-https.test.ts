import { expect, test } from 'vitest';
import { makeSelfSigned } from '@proxpanel/adapters/host/https/self-signed';
import { describeHttps } from './describe-https.ts';

test('prints the present address after a mistyped one was corrected, in the form that proxpanel-setup reads', async () => {
  const pem = await makeSelfSigned('192.0.2.1', Date.now());
  const setting = { id: '1', port: 443, pem, source: 'generated' as const, files: [], is_copied_by_root: false };
  const state = { id: '1', pem, follows_files: false, port_problem: null, renewal_problem: null };
  expect(describeHttps({ setting, state }, '192.0.2.10', true)[0]).toContain(
    'https is on: https://192.0.2.10/ (port 443 ',
  );
});
