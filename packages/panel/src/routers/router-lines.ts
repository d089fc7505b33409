/**
 * Creates the commands that point a router with a single RADIUS entry to the present main. They overwrite every entry, so
 * label them wherever they are shown (docs/radius-setup.md#routers-with-a-single-entry).
 */
import type { Nas } from '@proxpanel/contracts/panel/nas';

type Router = Pick<Nas, 'name' | 'address' | 'type'>;

/**
 * Returns the command for one router. If no command is known for its type, returns a comment that says what to do.
 * `radiusAddress`: main's address.
 */
export function routerLine(router: Router, radiusAddress: string): string {
  if (router.type === 'mikrotik') return `/radius set [find] address=${routerOsValue(radiusAddress)}`;
  const where = oneLine(`${router.name} (${router.address})`);
  return `# ${where} is no MikroTik router: set the address of its RADIUS server to ${oneLine(radiusAddress)} there.`;
}

/** Returns a script for MikroTik routers. For each router, it has a comment with the router's name, and then the command. */
export function routerScript(routers: readonly Router[], radiusAddress: string): string {
  const lines = routers.flatMap((router) => {
    const line = routerLine(router, radiusAddress);
    // Without the closing parenthesis, the comment could end with a backslash from the router's name. The next line would
    // then belong to the comment, too.
    return router.type === 'mikrotik' ? [`# ${oneLine(router.name)} (${router.address})`, line] : [line];
  });
  const label = '# Only for routers with a single RADIUS entry: it overwrites all entries. Others use recipe.rsc.';
  return [`# Points the routers to the RADIUS server at ${oneLine(radiusAddress)}.`, label, ...lines, ''].join('\n');
}

/**
 * Returns the text in the form that RouterOS needs. An address stays as it is. Other text gets quotes, and a backslash
 * before `"`, `\`, `$` and `?`, because these characters have a special meaning.
 */
function routerOsValue(text: string): string {
  if (/^[0-9A-Za-z.:-]+$/.test(text)) return text;
  return `"${oneLine(text).replace(/["\\$?]/g, '\\$&')}"`;
}

/**
 * Replaces line breaks and other control characters by spaces. Otherwise RouterOS would run the text after a line break as a
 * command.
 */
function oneLine(text: string): string {
  return text.replace(/[\p{Cc}\u2028\u2029]+/gu, ' ');
}
