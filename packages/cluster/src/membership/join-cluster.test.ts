/** Tests how a server is called that joins without a name (docs/joining.md#names). */
import { Fault } from '@proxpanel/contracts/fault';
import { expect, test } from 'vitest';
import { usualName } from '../ports/own-server.ts';
import { underFreeName } from './join-cluster.ts';

test('a server without a name is called like its host, and never by its role', () => {
  expect(usualName({ hostName: 'server2' }, '10.0.0.2')).toBe('server2');
  for (const hostName of ['', 'localhost', 'localhost.localdomain', '3f2a9b1c0d4e'])
    expect(usualName({ hostName }, '10.0.0.2')).toBe('10.0.0.2');
});

test('if both hosts have the same name, the second one is called by its address; a typed name is never changed', async () => {
  const ask = (name: string) =>
    name === 'debian' ? Promise.reject(new Fault('DUPLICATE', 'It is taken.')) : Promise.resolve(name);
  expect(await underFreeName(['debian', '10.0.0.2'], ask)).toBe('10.0.0.2');
  await expect(underFreeName(['debian'], ask)).rejects.toMatchObject({ code: 'DUPLICATE' });
});
