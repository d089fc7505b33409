import { expect, test } from 'vitest';
import type { TlsAbility } from '../ports/shared/tls-ports.ts';
import type { MembershipContext } from './context.ts';
import { chooseFirstTls } from './first-tls.ts';

type Facts = Partial<TlsAbility> & { readonly hasHttpsApiUrl?: boolean };

const cannot = { cannotOffer: { sentence: 'It cannot.' } };

test.each<[string, Facts, 'on' | 'off' | null, 'on' | 'off', string | undefined]>([
  ['on by default', {}, null, 'on', undefined],
  ['off on request, without a reason', cannot, 'off', 'off', undefined],
  ['off if PostgreSQL cannot, even on request', cannot, 'on', 'off', 'It cannot.'],
  ["off with the admin's own certificate", { ownFile: 'own.pem' }, null, 'off', 'own.pem'],
  ['off with an https NODE_API_URL', { hasHttpsApiUrl: true }, null, 'off', 'NODE_API_URL'],
  ['on despite both on request', { ownFile: 'own.pem', hasHttpsApiUrl: true }, 'on', 'on', undefined],
])('TLS of a new cluster is %s', async (_, { hasHttpsApiUrl = false, ...ability }, wanted, tls, reason) => {
  const tlsAbility = () => Promise.resolve({ cannotOffer: null, ownFile: null, ...ability });
  const context = { own: { hasHttpsApiUrl }, replication: { tlsAbility } } as unknown as MembershipContext;
  const offReason = reason === undefined ? undefined : { sentence: expect.stringContaining(reason) as string };
  const chosen = await chooseFirstTls(context, wanted);
  expect([chosen.tls, chosen.offReason]).toMatchObject([tls, offReason]);
});
