/**
 * A line of libpq's password file. The generated script gets one from the panel, and a standby has one in its data
 * directory.
 */
import type { Login } from '@proxpanel/contracts/cluster/peer';

/**
 * Returns `host:port:database:user:password`, with `:` and `\` escaped. The line is for any database, because pg_rewind uses
 * it too.
 */
export function pgpassLine(source: { readonly host: string; readonly port: number; readonly login: Login }): string {
  const field = (text: string): string => text.replace(/[\\:]/g, '\\$&');
  const { host, port, login } = source;
  return `${field(host)}:${String(port)}:*:${field(login.user)}:${field(login.password)}\n`;
}
