/**
 * Manages the Redis users with which replicas sign in (docs/safety.md#access). Such a user may copy the data. It may read
 * only one key: the key with the data's name (see dataset.ts).
 */
import { Fault } from '@proxpanel/contracts/fault';
import { DATASET_KEY } from './dataset.ts';
import type { RedisConnection } from './redis-connection.ts';

const COPY = '+psync';

/** For each user name, the SHA-256 of the user's password. So the list of Redis's users contains no passwords. */
export type ReplicationUsers = Readonly<Record<string, string>>;
type RulesByUser = ReadonlyMap<string, readonly string[]>;

/**
 * Creates exactly these users, and deletes all other replication users. Redis then ends the connections of the deleted
 * users. Changes nothing when everything is already right.
 *
 * Each user has one password, and may use PING, REPLCONF and GET for the key with the data's name. It may use PSYNC (copy
 * the data) only with `mayCopy`. This right is never saved in a file. So after a restart of Redis, no replica can copy until
 * this function has run again.
 *
 * @throws Fault NOT_AVAILABLE on a Redis before version 6, which has no users.
 */
export async function ensureUsers(
  connection: RedisConnection,
  users: ReplicationUsers,
  mayCopy: boolean,
): Promise<void> {
  // One call while all is right, because the panel does this each second.
  const present = await listUsers(connection);
  for (const [user, hash] of Object.entries(users)) {
    if (!/^[A-Za-z0-9_-]{1,64}$/.test(user) || user === 'default') {
      throw new Fault('INTERNAL', `"${user}" is no name for Redis's replication user.`);
    }
    if (isAsWanted(present.get(user) ?? [], hash, mayCopy)) continue;
    const rules = ['reset', 'on', `#${hash}`, '-@all', '+ping', '+replconf', '+get', `~${DATASET_KEY}`];
    await connection.send('ACL', 'SETUSER', user, ...rules, ...(mayCopy ? [COPY] : []));
  }
  const otherUsers = ownUsers(present, '+replconf').filter((user) => users[user] === undefined);
  if (otherUsers.length > 0) await connection.send('ACL', 'DELUSER', ...otherUsers);
}

function isAsWanted(rules: readonly string[], hash: string, mayCopy: boolean): boolean {
  const passwords = rules.filter((rule) => rule.startsWith('#'));
  return passwords.join() === `#${hash}` && rules.includes('on') && rules.includes(COPY) === mayCopy;
}

/** Gives a user the right to copy, or removes it. */
export async function setMayCopy(connection: RedisConnection, user: string, mayCopy: boolean): Promise<void> {
  await connection.send('ACL', 'SETUSER', user, mayCopy ? COPY : '-psync');
}

/** Returns the replication users that may copy now. Only users that the panel has created count. */
export async function usersThatMayCopy(connection: RedisConnection): Promise<string[]> {
  return ownUsers(await listUsers(connection), COPY);
}

/**
 * Returns the users with this rule that the panel has created. They are recognised by their rights, because a restarted panel does not know
 * their names.
 */
function ownUsers(users: RulesByUser, rule: string): string[] {
  return [...users].flatMap(([name, rules]) =>
    rules.includes(rule) && rules.includes(`~${DATASET_KEY}`) ? [name] : [],
  );
}

async function listUsers(connection: RedisConnection): Promise<RulesByUser> {
  let list: unknown;
  try {
    list = await connection.send('ACL', 'LIST');
  } catch (error) {
    // This Redis is older than version 6, or somebody has renamed the command ACL. In both cases there are no such users.
    if (error instanceof Fault && error.code === 'NOT_AVAILABLE') return new Map();
    throw error;
  }
  const lines = Array.isArray(list) ? list.map((line) => String(line).split(' ')) : [];
  return new Map(lines.map(([, name = '', ...rules]) => [name, rules]));
}

/** Returns the reply of ACL GETUSER as an object. null when there is no such user. */
async function readUser(connection: RedisConnection, name: string): Promise<Record<string, unknown> | null> {
  const flat = await connection.send('ACL', 'GETUSER', name);
  if (!Array.isArray(flat)) return null;
  const user: Record<string, unknown> = {};
  for (let index = 0; index + 1 < flat.length; index += 2) user[String(flat[index])] = flat[index + 1];
  return user;
}

/** Returns true when Redis accepts connections without a password. */
export async function acceptsWithoutPassword(connection: RedisConnection): Promise<boolean> {
  const user = await readUser(connection, 'default');
  return String(user?.['flags']).split(',').includes('nopass');
}
