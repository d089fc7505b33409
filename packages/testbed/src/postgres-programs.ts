/** Chooses the PostgreSQL that the tests and the demo run (packages/testbed/README.md#another-postgresql). */
import { TestbedError } from './errors.ts';
import { findPostgres, type InstalledPostgres } from './setup/find-programs.ts';
import { installMissing } from './setup/install-missing.ts';
import { postgres, wantedPostgresVersions } from './setup/requirements.ts';

let chosen: InstalledPostgres | undefined;

/** Returns the PostgreSQL of every test server that names no version. */
export function defaultPostgres(): InstalledPostgres {
  return (chosen ??= requirePostgres(wantedPostgresVersions));
}

/** Returns the directory with the programs of this version. Installs them if they are missing. */
export async function postgresPrograms(version: string): Promise<string> {
  if (chosen?.version === version) return chosen.binDirectory;
  await installMissing([postgres([version])]);
  return requirePostgres([version]).binDirectory;
}

function requirePostgres(versions: readonly string[]): InstalledPostgres {
  const found = findPostgres(versions);
  if (found) return found;
  throw new TestbedError('MISSING_PROGRAM', `there is no ${postgres(versions).name}: \`npm test\` installs it`);
}
