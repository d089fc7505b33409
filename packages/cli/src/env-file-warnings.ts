/** Names the lines of the settings file that have no effect (docs/install.md#the-settings-file). */
import { listStatements } from './env-file.ts';
import { panelVariables } from './variables.ts';

/** A backup does not carry these, but the panel, Node or a program that the panel starts reads them. */
const OTHER_VARIABLES =
  /^(WEB_DIST|NOTIFY_SOCKET|PATH|HOME|TMPDIR|TZ|LANG|PG\w+|(LC|LD|UV|SSL|MALLOC|DOCKER|PROXPANEL)_\w+|NODE_(ENV|OPTIONS|COMPILE_CACHE|EXTRA_CA_CERTS|USE_\w+)|(HTTPS?|NO)_PROXY|(https?|no)_proxy)$/;

const isKnown = (name: string): boolean =>
  OTHER_VARIABLES.test(name) || Object.hasOwn(panelVariables({ [name]: 'set' }), name);

/** Returns one line for each. It quotes only known names, because any other text may be a part of a password. */
export function envFileWarnings(path: string, text: string): string {
  return listStatements(text)
    .filter(({ name, isAssignment }) => !isAssignment || !isKnown(name))
    .map(({ line, name, isAssignment }) => {
      const meant = name.toUpperCase().replaceAll('-', '_');
      const cause = isAssignment ? 'the panel has no such variable' : 'write NAME=value';
      return `Warning: line ${String(line)} of ${path} has no effect: ${isKnown(meant) ? `write ${meant}=value` : cause}.\n`;
    })
    .join('');
}
