/** Mutants in what the panels do to Redis (see mutants.ts). */
import { cluster, type Mutant } from './mutant.ts';

export const MUTANTS_OF_REDIS: Readonly<Record<string, Mutant>> = {
  redis_attached: {
    what: "safety.md#redis: a secondary's Redis is not told again and again whom to follow",
    scenario: null,
    edits: [cluster('tick/assert-cluster.ts', 'attach_redis: followMainRedis,', 'attach_redis: async () => {},')],
  },
  redis_detached: {
    what: "safety.md#redis: a new main's Redis that hung during the promotion follows the old main for ever",
    scenario: null,
    edits: [cluster('tick/assert-cluster.ts', 'if (redis.view().follows !== null) await redis.stopFollowing();', '')],
  },
};
