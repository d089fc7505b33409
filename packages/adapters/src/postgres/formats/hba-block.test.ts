import { expect, test } from 'vitest';
import { withHbaBlock } from './hba-block.ts';

test('a member that calls itself by a word of pg_hba.conf opens the database to nobody', () => {
  const lineFor = (address: string) => `host replication replicator ${address} scram-sha-256`;
  for (const address of ['all', 'samehost', 'samenet', 'ALL', '.example.com', '0.0.0.0', '"all"']) {
    expect(() => withHbaBlock(Buffer.alloc(0), [lineFor(address)]), address).toThrow('no line for pg_hba.conf');
  }
  expect(withHbaBlock(Buffer.alloc(0), [lineFor('all-1.example.net')]).toString()).toContain('all-1.example.net');
});
