/**
 * Builds the text of setup_replica.sh or rejoin.sh from values and shell fragments. The fragments are in `sh/`, where
 * shellcheck checks them.
 */
// eslint-disable-next-line typescript/triple-slash-reference -- without it, other packages do not find these types
/// <reference path="./shell-modules.d.ts" />
import { Shescape } from 'shescape';
import type { PostgresControl } from '../ports/postgres-control.ts';
import { TLS_WORDS } from '../ports/shared/tls-files.ts';
import basics from './sh/basics.sh';
import compression from './sh/compression.sh';
import controlDocker from './sh/control-docker.sh';
import controlLocal from './sh/control-local.sh';
import controlPgCtl from './sh/control-pg-ctl.sh';
import controlPgCtlcluster from './sh/control-pg-ctlcluster.sh';
import diskToolActions from './sh/disk-tool-actions.sh';
import diskToolOutside from './sh/disk-tool-outside.sh';
import diskToolFunctions from './sh/disk-tool.sh';
import join from './sh/join.sh';
import main from './sh/main.sh';
import preflight from './sh/preflight.sh';
import report from './sh/report.sh';
import supervised from './sh/supervised.sh';

/** This code runs in the container of the database, which may have no bash. So it uses only POSIX sh. */
export const diskTool = [diskToolFunctions, diskToolOutside, diskToolActions].join('\n');

export interface ScriptInput {
  /** This server's node id. Replication uses the application name `node_<id>`. */
  readonly nodeId: number;
  /** The slot that main reserved, `replica_<node id>`. */
  readonly slotName: string;
  /** Main's address. The pgpass line that the script gets contains the same address. */
  readonly mainHost: string;
  /** The port of main's PostgreSQL. */
  readonly mainPort: number;
  /** This member's own login for replication. The script fetches its password. */
  readonly replicationUser: string;
  /**
   * The certificates of the authorities (PEM). The script accepts only a main whose certificate is from one of them. Missing:
   * TLS is off.
   */
  readonly authorities?: string | undefined;
  /** Only shown to people, so it may contain any text. */
  readonly mainDisplayName: string;
  readonly ownDisplayName: string;
  /** Main's major version, e.g. 15. */
  /** null: PostgreSQL is down, and the script reads the version from its files. */
  readonly postgresMajor: number | null;
  readonly control: PostgresControl;
  /**
   * `data_directory` as the local database reports it (with docker: inside the container); null when the database does not
   * answer.
   */
  readonly dataDirectory: string | null;
  /** The local database's superuser. With it the script checks whether the database receives WAL. Default `postgres`. */
  readonly databaseUser?: string;
  /** The address of this server's panel for calls from the same machine, `http://127.0.0.1:<port>`. */
  readonly localApiUrl: string;
  /** Where an admin's browser finds this server's page. Default `localApiUrl`. */
  readonly panelUrl?: string;
  /** The command with which an admin runs this script. Missing: `bash` and the place of the script. */
  readonly runAgain?: string;
  /** Stands before a command that needs PostgreSQL's files: `docker exec … `. Default: nothing. */
  readonly inPostgres?: string;
  /** The script can use this token once, to get the replication password. */
  readonly credentialToken: string;
  /** The script uses this token to report its phases until it is done. */
  readonly phaseToken: string;
  /** Size of main's database. The disk must have space for this size and a fifth more. */
  readonly requiredBytes: number;
  /** ISO 8601, UTC. */
  readonly generatedAt: string;
}

/** What differs between the two scripts. */
export interface ScriptKind {
  readonly name: 'setup_replica.sh' | 'rejoin.sh';
  /** The first lines of the script, which say what the script does. */
  readonly heading: string;
  /** Values that only this script has, in addition to the values of every script. */
  readonly values: Readonly<Record<string, string>>;
  readonly usage: string;
  readonly steps: string;
}

// Quotes values for every POSIX shell, bash too. The library looks for the shell that is named here. A panel in a small
// container may have no bash, so name /bin/sh. The script only assigns these values to variables. So a "-" at the beginning
// is harmless, and `flagProtection` is off.
const shescape = new Shescape({ shell: '/bin/sh', flagProtection: false });

/**
 * Returns the text of a script. It contains the two tokens but no password. The same input gives the same text.
 *
 * @throws RangeError when a value that only this program makes (token, slot, port, URL) has a wrong form. Such a value is a
 * bug in this program, so it is not corrected.
 */
export function renderScript(kind: ScriptKind, input: ScriptInput): string {
  assertForms(kind.name, input);
  return [kind.heading, assignments(kind, input), ...fragmentsOf(kind, input.control), 'main "$@"\n'].join('\n');
}

/** Returns the shell assignments of a script. They contain all its values. */
function assignments(kind: ScriptKind, input: ScriptInput): string {
  const values: Record<string, string> = {
    SCRIPT_NAME: kind.name,
    ...controlValues(input.control),
    LOCAL_API: input.localApiUrl.replace(/\/+$/u, ''),
    PHASE_TOKEN: input.phaseToken,
  };
  if (input.control.kind !== 'supervised') {
    Object.assign(values, {
      GENERATED_AT: input.generatedAt,
      NODE_NAME: `node_${String(input.nodeId)}`,
      SLOT: input.slotName,
      MAIN_HOST: input.mainHost,
      MAIN_PORT: String(input.mainPort),
      MAIN_USER: input.replicationUser,
      MAIN_AUTHORITIES: input.authorities ?? '',
      STANDBY_TLS: input.authorities === undefined ? '' : TLS_WORDS.map((word) => word.join('=')).join(' '),
      MAIN_NAME: displayable(input.mainDisplayName),
      OWN_NAME: displayable(input.ownDisplayName),
      MAJOR: String(input.postgresMajor ?? ''),
      DATABASE_SAYS: input.dataDirectory ?? '',
      DATABASE_USER: input.databaseUser ?? 'postgres',
      PANEL_URL: input.panelUrl ?? input.localApiUrl,
      RUN_AGAIN: input.runAgain ?? '',
      IN_POSTGRES: input.inPostgres ?? '',
      CREDENTIAL_TOKEN: input.credentialToken,
      REQUIRED_BYTES: String(Math.ceil(input.requiredBytes)),
      ...kind.values,
    });
  }
  return Object.entries(values)
    .map(([name, value]) => `${name}=${shescape.quote(value)}\n`)
    .join('');
}

function controlValues(control: PostgresControl): Record<string, string> {
  switch (control.kind) {
    case 'docker':
      return { CONTROL_KIND: control.kind, CONTAINER: control.container };
    case 'pg_ctlcluster':
      return { CONTROL_KIND: control.kind, CLUSTER_VERSION: control.version, CLUSTER_NAME: control.name };
    case 'pg_ctl':
      return { CONTROL_KIND: control.kind, CONTROL_DATA_DIR: control.dataDirectory };
    case 'supervised':
      return {};
  }
}

/**
 * Returns a server's name so that it is safe to print in a terminal and to pass to curl: one line, no control characters, no
 * more than 200 characters.
 */
function displayable(name: string): string {
  return [...name.slice(0, 1_000).replace(/[\p{Cc}\p{Cf}\p{Zl}\p{Zp}\p{Cs}]+/gu, ' ')].slice(0, 200).join('').trim();
}

function fragmentsOf(kind: ScriptKind, control: PostgresControl): string[] {
  if (control.kind === 'supervised') return [report, supervised];
  const kinds = {
    docker: [controlDocker],
    pg_ctlcluster: [controlLocal, controlPgCtlcluster],
    pg_ctl: [controlLocal, controlPgCtl],
  };
  return [
    report,
    kind.usage,
    basics,
    `DISK_TOOL=$(\n  cat <<'DISK_TOOL'\n${diskTool}DISK_TOOL\n)\n`,
    ...kinds[control.kind],
    preflight,
    compression,
    join,
    kind.steps,
    main,
  ];
}

function assertForms(name: string, input: ScriptInput): void {
  const token = /^[A-Za-z0-9_-]{16,256}$/u;
  const url = /^https?:\/\/[A-Za-z0-9.:[\]_-]+\/?$/u;
  const forms: [string, boolean][] = [
    ['nodeId', Number.isSafeInteger(input.nodeId) && input.nodeId > 0],
    ['slotName', /^[a-z0-9_]{1,63}$/u.test(input.slotName)],
    ['mainHost', /^[A-Za-z0-9.:_-]{1,253}$/u.test(input.mainHost)],
    ['mainPort', Number.isSafeInteger(input.mainPort) && input.mainPort > 0 && input.mainPort < 65_536],
    ['replicationUser', /^[a-z0-9_]{1,63}$/u.test(input.replicationUser)],
    [
      'postgresMajor',
      input.postgresMajor === null || (Number.isSafeInteger(input.postgresMajor) && input.postgresMajor >= 15),
    ],
    ['requiredBytes', Number.isFinite(input.requiredBytes) && input.requiredBytes >= 0],
    ['localApiUrl', url.test(input.localApiUrl)],
    ['credentialToken', token.test(input.credentialToken)],
    ['phaseToken', token.test(input.phaseToken)],
  ];
  for (const [value, good] of forms) {
    if (!good) throw new RangeError(`${name} cannot be made: ${value} is not of its form`);
  }
}
