/**
 * Stores sessions that were signed out before their end (docs/panel.md#sessions). They are in a sorted set in Redis, ordered
 * by the time of their end in ms.
 */
import { revocationSchema } from '@proxpanel/contracts/accounts/sessions';
import type { RevocationStore, RevokedSession } from '@proxpanel/panel/ports';
import { Fault } from '@proxpanel/contracts/fault';
import type { RedisConnection } from './redis-connection.ts';

const KEY = 'proxpanel:revoked';
const { jti: idSchema } = revocationSchema.shape;

/**
 * Creates the store of revoked sessions in the local Redis. On a replica, the list can be read but not changed. Faults:
 * REDIS_DOWN; NOT_AVAILABLE when a replica refuses a write.
 */
export function createRevocationCache(connection: RedisConnection, nowMs: () => number): RevocationStore {
  return {
    async add(revoked) {
      if (revoked.length === 0) return;
      // GT: an existing entry can get only a later end, never an earlier one.
      await connection.send('ZADD', KEY, 'GT', ...revoked.flatMap(({ jti, endsAtMs }) => [endsAtMs, jti]));
      await connection.send('ZREMRANGEBYSCORE', KEY, '-inf', nowMs());
    },
    async list() {
      const found = await connection.send('ZRANGE', KEY, `(${String(nowMs())}`, '+inf', 'BYSCORE', 'WITHSCORES');
      if (!Array.isArray(found)) throw new Fault('NOT_AVAILABLE', `Redis holds something else under ${KEY}.`);
      return revokedOf(found);
    },
  };
}

/**
 * Reads the reply of ZRANGE. Depending on the protocol, the reply has pairs of session id and end, or one flat list of both.
 * Entries in another form are left out.
 */
function revokedOf(found: readonly unknown[]): RevokedSession[] {
  const flat = found.flat();
  return flat.flatMap((jti, index) => {
    const endsAtMs = Number(flat[index + 1]);
    const isOurs = index % 2 === 0 && idSchema.safeParse(jti).success && Number.isFinite(endsAtMs);
    return isOurs ? [{ jti: String(jti), endsAtMs }] : [];
  });
}
