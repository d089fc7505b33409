/**
 * Kills a main that has to follow the new main later. With `async`, a plain kill may leave a last WAL record that only the old main
 * has, because its panel writes all the time. Then the old main has diverged, and rightly stays fenced (docs/safety.md#standings).
 */
import type { TestServer } from './server.ts';
import { killWhenWalIsCopied } from './wal-copies.ts';

/** Kills main's panel first, so that it writes nothing more. Kills PostgreSQL and Redis once the other servers hold all WAL. */
export async function killQuietly(main: TestServer, ...others: readonly TestServer[]): Promise<void> {
  await main.bff.kill();
  await killWhenWalIsCopied(main.postgres, ...others.map(({ postgres }) => postgres));
  await main.redis.kill();
}
