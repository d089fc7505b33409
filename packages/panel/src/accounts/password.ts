/**
 * Hashes passwords with the method argon2id, with the library's default cost (19 MiB of memory, two passes). The library is
 * loaded when the first password is hashed or checked. So it takes no memory on a secondary where no user signs in.
 */

/** Returns the hash in the standard text form (PHC), which also contains its parameters. */
export async function hashPassword(password: string): Promise<string> {
  const { hash } = await import('@node-rs/argon2');
  return hash(password);
}

/** A user from the list of an old main has no hash until somebody sets a password. Then no password matches. */
export async function passwordMatches(passwordHash: string, password: string): Promise<boolean> {
  if (!passwordHash.startsWith('$argon2')) return false;
  const { verify } = await import('@node-rs/argon2');
  return verify(passwordHash, password);
}
