import type { LatentFault } from './fault.ts';

export const REDIS_FAULTS: readonly LatentFault[] = [
  {
    id: 'redis-stopped',
    title: 'Redis is stopped',
    namedBy: /redis/i,
    inject: ({ secondary }) => secondary.redis.stop(),
  },
  command('redis-acl', 'ACL', 'SETUSER default -replicaof -slaveof'),
  command('redis-password', 'CONFIG', 'SET requirepass changed'),
  command('redis-memory', 'CONFIG', 'SET maxmemory 1'),
  command('redis-min-replicas', 'CONFIG', 'SET min-replicas-to-write 1'),
];

function command(id: string, name: string, words: string): LatentFault {
  return {
    id,
    title: `Redis: \`${name} ${words}\``,
    namedBy: /redis/i,
    inject: ({ secondary }) => secondary.redis.command(name, ...words.split(' ')),
  };
}
