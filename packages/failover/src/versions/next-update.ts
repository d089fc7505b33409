interface Updatable {
  readonly name: string;
  readonly isMain: boolean;
  /** null: not known. */
  readonly version: string | null;
}

/** `2.1.0~950.1a2b3c4d` was built before the release `2.1.0`, and `2.1.0+7.1a2b3c4d` after it. These endings sort in this order. */
const withEnding = (version: string): string => (/[~+]/.test(version) ? version.replace('+', '~z') : `${version}~z`);
const byAge = (one: string, other: string): number =>
  withEnding(one).localeCompare(withEnding(other), 'en', { numeric: true });

/**
 * Returns the name of the server that should be updated next, if the servers run different versions of the panel. Main comes
 * last, so that a secondary can take over while main restarts. null: all servers run the same version.
 */
export function nextToUpdate(servers: readonly Updatable[]): string | null {
  // Equal versions are not compared, because the first comparison loads Node's list of languages.
  const known = new Set(servers.flatMap(({ version }) => version ?? []));
  const newest = [...known].sort(byAge).at(-1);
  const old = servers.filter(({ version }) => version !== null && version !== newest);
  return (old.find(({ isMain }) => !isMain) ?? old[0])?.name ?? null;
}
