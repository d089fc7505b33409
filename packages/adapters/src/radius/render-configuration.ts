/** Makes all files of a FreeRADIUS 3.2 configuration for this server. A pure function. */
// eslint-disable-next-line typescript/triple-slash-reference -- other packages find the ambient module only so
/// <reference path="./conf-modules.d.ts" />
import { Fault } from '@proxpanel/contracts/fault';
import mainDatabase from './conf/main-database.conf';
import modules from './conf/modules.conf';
import monitoring from './conf/monitoring.conf';
import passSpool from './conf/pass-spool.pl';
import policy from './conf/policy.conf';
import radiusd from './conf/radiusd.conf';
import servers from './conf/servers.conf';
import syncSpool from './conf/sync-spool.pl';
import { renderAccountingQueries } from './render-queries.ts';
import { renderServiceFile } from './render-service-file.ts';
import { renderRecordFormat, TEXT_ATTRIBUTES } from './render-record-format.ts';
import { renderSignInQueries } from './render-sign-in-queries.ts';
import { SET_ASIDE_DIRECTORY, SPOOLS, type ConfigurationFile, type RadiusSettings } from './radius-settings.ts';

/**
 * FreeRADIUS expands `$` and `%` in file names, by different rules in different places. So only plain paths are accepted.
 */
const PLAIN_PATH = /^(?:\/[A-Za-z0-9._-]+)+$/;

/**
 * Patterns for a value in hexadecimal, because FreeRADIUS cannot match all bytes. The first is printable ASCII without `"`, `%`
 * and `\`. The second is UTF-8 without ASCII's control characters; some routers end their texts with a zero byte.
 */
const PLAIN_ASCII = '^(2[^25]|[346].|5[^c]|7[^f])*$';
const UTF8 = '^([2-6].|7[^f]|(c[^01]|d.|e0[ab].|ed[89].|e[^0d]T|f0[9ab].T|f[1-3]TT|f48.T)T)*(00)?$'.replaceAll(
  'T',
  '[89ab].',
);

/** Variables of the configuration. FreeRADIUS never sends attributes with such numbers. */
const DICTIONARY = `ATTRIBUTE ProxPanel-May-Reject 3900 integer
ATTRIBUTE ProxPanel-Queries 3901 string
ATTRIBUTE ProxPanel-Reject-Reason 3902 string
ATTRIBUTE ProxPanel-Expired-At 3903 string
ATTRIBUTE ProxPanel-Has-Function 3904 string
`;

/** Each item has its values by name. */
const LISTS: Readonly<Record<string, readonly Readonly<Record<string, string>>[]>> = {
  spool: SPOOLS.map(({ digit, file, pattern }) => ({ spool: digit, spool_file: file, spool_pattern: pattern })),
  text_attribute: TEXT_ATTRIBUTES.map((name) => ({ text_attribute: name })),
  logged_attribute: ['User-Name', 'NAS-Identifier', 'Calling-Station-Id'].map((name) => ({ logged_attribute: name })),
};

const HEADING = '# Written by `proxpanel-cluster radius`. Updates keep your edits: docs/radius-setup.md.\n';

/** @throws Fault INVALID_REQUEST for a path or a name that cannot be written into the configuration. */
export function renderConfiguration(settings: RadiusSettings): ConfigurationFile[] {
  for (const path of [settings.directory, settings.spoolDirectory]) {
    if (!PLAIN_PATH.test(path)) {
      throw new Fault(
        'INVALID_REQUEST',
        `FreeRADIUS cannot use the directory "${path}". Give an absolute path with only letters, digits and . _ -`,
      );
    }
  }
  const file = (name: string, text: string): ConfigurationFile => ({ name, text: `${HEADING}\n${text}` });
  return [
    file('radiusd.conf', fill(radiusd, settings)),
    file('modules.conf', fill(modules, settings)),
    file('main-database.conf', mainDatabase),
    file('queries.conf', renderAccountingQueries()),
    file('sign-in-queries.conf', renderSignInQueries()),
    file('record-format.conf', renderRecordFormat()),
    file('policy.conf', fill(policy, settings)),
    file('monitoring.conf', monitoring),
    file('servers.conf', fill(servers, settings)),
    file(
      'rejected-attributes',
      'DEFAULT\n\tReply-Message =* ANY,\n\tMessage-Authenticator =* ANY,\n\tProxy-State =* ANY,\n\tMS-CHAP-Error =* ANY\n',
    ),
    file('dictionary', DICTIONARY),
    file('sync-spool.pl', syncSpool),
    file('pass-spool.pl', passSpool),
    { name: 'pg_service.conf', text: renderServiceFile(settings) },
  ];
}

/**
 * Fills in a template:
 * - `@name@` is replaced by the value with this name.
 * - The lines from `#if name` to `#end` stay only if this value is not null.
 * - The lines from `#each name` to `#end` are repeated for each item of this list, with that item's values.
 */
function fill(template: string, settings: RadiusSettings): string {
  const values: Readonly<Record<string, string | null>> = {
    directory: settings.directory,
    spool_directory: settings.spoolDirectory,
    set_aside_directory: `${settings.spoolDirectory}/${SET_ASIDE_DIRECTORY}`,
    reject_log_mode: settings.isRejectLogShared ? '0640' : '0600',
    plain_ascii: PLAIN_ASCII,
    utf8: UTF8,
    account: settings.account,
    ipv6: settings.hasIpv6 ? 'yes' : null,
    authentication_port: String(settings.authenticationPort),
    accounting_port: String(settings.accountingPort),
  };
  return template
    .replaceAll(/^#if (\w+)\n([^]*?)^#end\n/gm, (_, name: string, lines: string) =>
      (values[name] ?? null) === null ? '' : lines,
    )
    .replaceAll(/^#each (\w+)\n([^]*?)^#end\n/gm, (_, name: string, lines: string) =>
      (LISTS[name] ?? [])
        .map((item) => lines.replaceAll(/@(\w+)@/g, (word, key: string) => item[key] ?? word))
        .join(''),
    )
    .replaceAll(/@(\w+)@/g, (_, name: string) => {
      const value = values[name] ?? null;
      if (value === null) throw new Error(`A template asks for ${name}, which has no value.`);
      return value;
    });
}
