import { expect, test } from 'vitest';
import { firstFile } from '@proxpanel/cluster/ports/shared-node-file';
import { fault } from './finding.ts';
import { supportFiles } from './support-archive.ts';

const login = { user: 'proxpanel_cluster_1_a', password: 'of-the-database' };
const variables = {
  DATABASE_URL: 'postgresql://proxpanel:p%40ss-word@127.0.0.1:5432/proxpanel',
  REDIS_URL: 'redis://:of-redis@127.0.0.1',
  PANEL_ENCRYPTION_KEY: 'f'.repeat(64),
  PORT: '8080',
};
const membership = { secret: 'of-the-cluster', removed_nodes: [{ secret: 'of-former-days' }], display_name: 'DC1' };
const serverId = '3f0f6d0e-8f54-4f6e-9a70-2f3a5b6c7d81';
const nodeFile = { ...firstFile(serverId), cluster_database: login, membership };

test('no secret of node.json or of the environment is in the archive, wherever it stands', () => {
  const secrets = [
    ...['of-the-database', 'p@ss-word', 'p%40ss-word', 'of-redis', 'f'.repeat(64), 'of-the-cluster', 'of-former-days'],
    ...nodeFile.member_keys.private_key.split('.'),
  ];
  const everything = `${secrets.join(' ')} First start: sign in as admin with the password Xy12345`;
  const files = supportFiles({
    findings: [fault('cluster', everything, everything)],
    status: null,
    variables,
    nodeFile,
    log: `${secrets.join('\n')}\n${everything}`,
    system: everything,
  });
  const all = [...files.values()].map((bytes) => Buffer.from(bytes).toString()).join('\n');
  for (const secret of secrets) expect(all).not.toContain(secret);
  expect(Buffer.from(files.get('panel.log') ?? []).toString()).not.toContain('Xy12345');
  expect(all).toContain('PORT=8080');
});
