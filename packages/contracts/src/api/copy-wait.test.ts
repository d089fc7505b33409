import { expect, test } from 'vitest';
import { z } from 'zod';
import { copyWaitOf } from './copy-wait.ts';
import type { Endpoint } from './endpoint.ts';
import { endpoints } from './endpoints.ts';
import { takesIdempotencyKey } from './idempotency.ts';

const namesOf = (isWanted: (endpoint: Endpoint) => boolean) =>
  Object.entries(endpoints).flatMap(([name, endpoint]) => (isWanted(endpoint) ? [name] : []));

test('api.md#confirmed-writes: every write that takes a key waits, except the test of a router', () => {
  expect(namesOf((endpoint) => takesIdempotencyKey(endpoint) && copyWaitOf(endpoint) === 'none')).toEqual(['testCoa']);
});

test('a reply with a token or recovery codes waits only briefly, and a sign-in not at all', () => {
  const hasSecret = ({ reply }: Endpoint) =>
    ['token', 'recovery_codes'].some((key) => key in (reply instanceof z.ZodObject ? reply.shape : {}));
  const waiting = namesOf((endpoint) => hasSecret(endpoint) && copyWaitOf(endpoint) !== 'none');
  expect(waiting).toEqual(namesOf((endpoint) => copyWaitOf(endpoint) === 'brief'));
  for (const name of ['login', 'refresh', 'logout', 'endSession'] as const)
    expect(copyWaitOf(endpoints[name])).toBe('none');
});

test('under /api/cluster, only recovered rows, tokens and channels wait', () => {
  const waiting = namesOf((endpoint) => endpoint.path.startsWith('/api/cluster/') && copyWaitOf(endpoint) !== 'none');
  expect(waiting.join(' ')).toBe(
    'createToken revokeToken addLostRow addAllRows answerDuplicates giveUpRows createChannel changeChannel removeChannel setHeartbeatUrl',
  );
});
