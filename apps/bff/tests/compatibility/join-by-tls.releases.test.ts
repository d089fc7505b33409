/** A server of a recent release joins a cluster as today's set-up makes it: with TLS from the start (docs/security.md#tls). */
import { expect, test } from 'vitest';
import { configureMain, joinSecondary } from '@proxpanel/testbed/join-servers';
import { createTestbed } from '@proxpanel/testbed/testbed';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { buildRelease, mainPathIn, releases } from './releases.ts';

test.each(releases.slice(releases.indexOf('0334a928')))(
  'a server of %s joins a main that requires TLS',
  { timeout: 900_000 },
  async (release) => {
    await using testbed = await createTestbed({ timers: 'long' });
    const main = await testbed.addServer('main');
    const old = await testbed.addServer('old', { bffMainPath: mainPathIn(await buildRelease(release)) });
    const { clusterSecret } = await configureMain(main, main.name);
    await main.redis.command('SET', 'cloned', 'by TLS');

    await joinSecondary(main, old, clusterSecret, old.name);
    const senders = await main.postgres.query('SELECT ssl FROM pg_stat_replication JOIN pg_stat_ssl USING (pid)');
    expect(senders).toEqual([{ ssl: true }]);
    await waitFor(() => old.redis.command('GET', 'cloned'), {
      describe: 'Redis',
      until: (value) => value === 'by TLS',
    });
    expect(await old.redis.command('INFO', 'replication')).not.toContain(`master_port:${String(main.ports.redis)}`);
  },
);
