/** Tests what an admin reads if another server cannot be reached. */
import { expect, test } from 'vitest';
import { networkFault } from './network-errors.ts';

const dialled = { address: 'main:80', host: 'main', timeoutMs: 1_000 };
const errorOf = (code: unknown) => Object.assign(new Error('It failed'), { code });

test.each([
  ['EAI_AGAIN', 'MAIN_UNRESOLVABLE', 'DNS does not answer'],
  ['ENOTFOUND', 'MAIN_UNRESOLVABLE', 'check the spelling'],
  ['ECONNREFUSED', 'MAIN_UNREACHABLE', 'refuses the connection'],
  ['ETIMEDOUT', 'MAIN_TIMEOUT', 'did not answer within 1 s'],
  ['EHOSTUNREACH', 'MAIN_UNREACHABLE', 'no route'],
  ['ENETUNREACH', 'MAIN_UNREACHABLE', 'no route'],
  ['ECONNRESET', 'MAIN_UNREACHABLE', 'closed the connection'],
  ['EPIPE', 'MAIN_UNREACHABLE', 'closed the connection'],
  ['HPE_INVALID_CONSTANT', 'BAD_REPLY', 'not as an HTTP server does'],
  ['EPROTO', 'MAIN_UNREACHABLE', 'does not speak TLS'],
  ['ERR_SSL_WRONG_VERSION_NUMBER', 'MAIN_UNREACHABLE', 'does not speak TLS'],
  ['CERT_HAS_EXPIRED', 'MAIN_UNREACHABLE', 'is not trusted here'],
  ['UNABLE_TO_VERIFY_LEAF_SIGNATURE', 'MAIN_UNREACHABLE', 'is not trusted here'],
  ['EMFILE', 'MAIN_UNREACHABLE', 'cannot be reached'],
  [23, 'MAIN_UNREACHABLE', 'cannot be reached'],
])('%s is told in its own words, also if it hit only one address of the host', (code, faultCode, words) => {
  const error = new AggregateError([errorOf('EINVAL'), new Error('Wrapped', { cause: errorOf(code) })]);
  const { code: told, message } = networkFault(error, dialled, 'reply');
  expect([told, message]).toEqual([faultCode, expect.stringContaining(words)]);
});

test.each(['TimeoutError', 'AbortError'])('a call that a %s has ended counts as one without an answer', (name) => {
  expect(networkFault(new DOMException('It took too long.', name), dialled, 'reply').code).toBe('MAIN_TIMEOUT');
});
