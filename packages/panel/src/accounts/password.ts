/**
 * Hashes passwords with the method argon2id, with the library's default cost (19 MiB of memory, two passes). The library is
 * loaded when the first password is hashed or checked. So it takes no memory on a secondary where no user signs in.
 */

/** Returns the hash in the standard text form (PHC), which also contains its parameters. */
export async function hashPassword(password: string): Promise<string> {
  const { hash } = await import('@node-rs/argon2');
  return hash(password);
}

/**
 * Without a hash, no password matches: the user is unknown, or comes from the list of an old main and has no password yet. That
 * refusal costs as much as a check, so that its time does not reveal which names exist.
 */
export async function passwordMatches(passwordHash: string | undefined, password: string): Promise<boolean> {
  const { hash, verify } = await import('@node-rs/argon2');
  if (passwordHash?.startsWith('$argon2') === true) return verify(passwordHash, password);
  await hash(password);
  return false;
}
