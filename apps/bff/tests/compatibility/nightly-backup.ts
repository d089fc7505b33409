/** Runs functions of `proxpanel-backup` without an installed package: on a test server, or only on a file. */
import { plainEnvironment, run, type CommandResult } from '@proxpanel/testbed/command';
import { defaultPostgres } from '@proxpanel/testbed/postgres-programs';
import type { TestServer } from '@proxpanel/testbed/server';

/** In place of the program's head and of on-debian.sh. */
const PREAMBLE = `set -euo pipefail
say() { printf '%s\\n' "$*"; }
fail() { FAILURE=$*; say "$*" >&2; exit 1; }
in_panel() { "$@"; }
in_database() { "$@"; }
enable_checksums() { :; }
proxpanel-cluster() { "$NODE" "$TREE/apps/bff/dist/cli.js" "$@"; }
export -f proxpanel-cluster
for part in database key recipient archive directory room verify make schedule restore undelete; do
  # An older release has fewer parts.
  if [[ -e $TREE/packaging/backup/$part.sh ]]; then source "$TREE/packaging/backup/$part.sh"; fi
done`;

/** Runs `script` in `cwd`, with the functions of the sources in `tree`. */
export function runBackupScript(
  tree: string,
  script: string,
  cwd: string,
  server?: TestServer,
): Promise<CommandResult> {
  const environment = { ...plainEnvironment, ...(server && variablesFor(server)), NODE: process.execPath, TREE: tree };
  return run(['bash', '-c', `ENV_FILE=panel.env\n${PREAMBLE}\n${script}`], { cwd, environment });
}

function variablesFor({ postgres, bff }: TestServer): Record<string, string> {
  const { binDirectory, version } = defaultPostgres();
  return {
    ...bff.environment,
    PATH: `${binDirectory}:${String(plainEnvironment['PATH'])}`,
    VERSION: version,
    PGHOST: postgres.host,
    PGPORT: String(postgres.port),
    PGUSER: 'postgres',
    PGPASSWORD: postgres.superuser.password,
  };
}
