import { expect, test } from 'vitest';
import { seenByMain } from '../testing/seen-cluster.ts';
import { measureParity } from './compare-parity.ts';
import { textOrderProblem, watchTextOrder } from './watch-text-order.ts';

test('a main whose indexes another C library has made says so, until they are made again', async () => {
  const { context } = seenByMain();
  let foreign = [{ database: 'proxpanel', collations: [] }];
  const textOrder = () => Promise.resolve({ installed: {}, used: { c: 'glibc 2.41' }, foreign });
  Object.assign(context, { replication: { textOrder } });
  expect(await watchTextOrder(context)).toEqual({ c: 'glibc 2.41' });
  expect(textOrderProblem(context)).toMatchObject({
    message: { sentence: expect.stringContaining('indexes of proxpanel: ') as string },
    command: expect.stringContaining('REINDEX DATABASE proxpanel') as string,
  });
  foreign = [];
  await watchTextOrder(context);
  expect(textOrderProblem(context)).toBeNull();
});

test('a server outside a cluster watches it, too', async () => {
  const { context } = seenByMain();
  const textOrder = () =>
    Promise.resolve({ installed: {}, used: { c: 'glibc 2.41' }, foreign: [{ database: 'proxpanel', collations: [] }] });
  Object.assign(context, { replication: { textOrder }, nodeFile: { get: () => ({ membership: null }) } });
  await measureParity(context);
  expect(textOrderProblem(context)).not.toBeNull();
});
