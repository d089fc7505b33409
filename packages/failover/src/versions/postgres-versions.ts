/**
 * Everything in which PostgreSQL's major versions differ for this program. All other code treats 15 to 18 alike. Before
 * you add a version to `TRIED_VERSIONS`, run the tests with it (packages/testbed/README.md#another-postgresql).
 */

/** Test Connection refuses a server with any other version (docs/joining.md#test-connection). */
export const TRIED_VERSIONS: readonly number[] = [15, 16, 17, 18];

/**
 * Returns the major version of a `server_version_num`. If the database has not told its version yet, returns 15, the version
 * that is installed with the panel.
 */
export function majorVersionOf(versionNum: number | null): number {
  return versionNum === null ? 15 : Math.floor(versionNum / 10_000);
}

/**
 * The offset of the control file's checksum, by pg_control_version: 1300 up to PostgreSQL 16, 1700 in 17, 1800 in 18. The other
 * fields that the panel reads are at the same places in all three. In a file with another number, they may be elsewhere.
 */
export const CONTROL_LAYOUTS: ReadonlyMap<number, { readonly crcAt: number }> = new Map([
  [1300, { crcAt: 288 }],
  [1700, { crcAt: 288 }],
  [1800, { crcAt: 292 }],
]);

/** Settings that some versions do not have: the first one ended with 15, the second one came with 17. */
export const SETTINGS_OF_SOME_VERSIONS = ['promote_trigger_file', 'allow_alter_system'] as const;

/**
 * SQL condition for pg_hba_file_rules: the line is in pg_hba.conf itself. Since 16, that file may include others, and the view
 * shows their lines too. The view has the column `file_name` only since 16.
 */
export const IS_IN_MAIN_HBA_FILE = `coalesce(to_jsonb(pg_hba_file_rules) ->> 'file_name', current_setting('hba_file')) =
  current_setting('hba_file')`;
