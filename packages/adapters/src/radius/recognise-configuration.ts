/**
 * Reads back a generated configuration. `released/` has the files of the releases that kept no copy of what they generated:
 * only with them can hand edits be told from old text. Never edit them.
 */
// eslint-disable-next-line typescript/triple-slash-reference -- other packages find the ambient module only so
/// <reference path="./conf-modules.d.ts" />
import type { RadiusSettings } from './radius-settings.ts';
import queries2 from './released/0b98d8ba/queries.conf';
import modules1 from './released/3729eb0f/modules.conf';
import servers1 from './released/3729eb0f/servers.conf';
import dictionary from './released/4e597faa/dictionary.conf';
import modules from './released/4e597faa/modules.conf';
import queries from './released/4e597faa/queries.conf';
import radiusd from './released/4e597faa/radiusd.conf';
import rejectedAttributes from './released/4e597faa/rejected-attributes.conf';
import servers from './released/4e597faa/servers.conf';

/** What an admin chooses for a configuration. */
export type RadiusLayout = Pick<
  RadiusSettings,
  'directory' | 'spoolDirectory' | 'authenticationPort' | 'accountingPort'
>;

const RELEASED: Readonly<Record<string, readonly string[]>> = {
  'radiusd.conf': [radiusd],
  'modules.conf': [modules, modules1],
  'queries.conf': [queries, queries2],
  'servers.conf': [servers, servers1],
  'rejected-attributes': [rejectedAttributes],
  dictionary: [dictionary],
};

/** Lines that are missing on a machine without IPv6, or without FreeRADIUS' account. No file has both kinds. */
const OPTIONAL_LINES =
  /^client any_ipv6 \{[^}]*\}\n\n|^\tlisten \{[^}]*ipv6addr[^}]*\}\n|^\t(?:user|group) = freerad\n/gm;

/** Returns the ports and the spool that these files use, hand edits included; null if the files are not ours. */
export function readLayout(directory: string, radiusdText: string, serversText: string): RadiusLayout | null {
  const text = `${serversText}\n${radiusdText}`.replaceAll(/#.*/g, '');
  const server = /^\s*server proxpanel\s*\{[^]*/m.exec(text)?.[0] ?? '';
  const listeners = server.match(/listen\s*\{[^}]*/g) ?? [];
  const portOf = (type: string, standard: number): number | null => {
    const listener = listeners.find((each) => new RegExp(`type\\s*=\\s*"?${type}`).test(each));
    // To FreeRADIUS, 0 means the standard port.
    return listener === undefined ? null : Number(/\bport\s*=\s*"?(\d+)/.exec(listener)?.[1] ?? 0) || standard;
  };
  const authenticationPort = portOf('auth', 1812);
  const accountingPort = portOf('acct', 1813);
  const spoolDirectory = (
    /filename\s*=\s*"?(\/\S+)\/0\/detail/.exec(text) ?? /radacctdir\s*=\s*"?([^\s"]+)/.exec(text)
  )?.[1];
  if (authenticationPort === null || accountingPort === null || spoolDirectory === undefined) return null;
  return { directory, spoolDirectory, authenticationPort, accountingPort };
}

/** Returns each text that a release may have written into this file, the newest first. */
export function releasedTexts(name: string, layout: RadiusLayout): string[] {
  return (RELEASED[name] ?? [])
    .flatMap((template) => [template, template.replaceAll(OPTIONAL_LINES, '')])
    .map((template) =>
      template
        .replaceAll('@directory@', layout.directory)
        .replaceAll('@spool_directory@', layout.spoolDirectory)
        .replaceAll('@authentication_port@', String(layout.authenticationPort))
        .replaceAll('@accounting_port@', String(layout.accountingPort)),
    );
}

/**
 * Returns the generated text from which `present` was made; undefined if none is known.
 *
 * @param recorded what was last generated. After a downgrade, a release may have replaced the file since: its heading shows that.
 */
export function findOriginal(
  present: string,
  recorded: string | undefined,
  released: readonly string[],
): string | undefined {
  const lines = present.split('\n');
  const hasHeading = (text: string): boolean => text.startsWith(`${lines[0] ?? ''}\n`);
  const candidates = recorded === undefined ? released : [recorded, ...released.filter(hasHeading)];
  const distance = (text: string): number => {
    const others = text.split('\n');
    return (
      lines.filter((line) => !others.includes(line)).length + others.filter((line) => !lines.includes(line)).length
    );
  };
  return candidates.toSorted((one, other) => distance(one) - distance(other))[0];
}
