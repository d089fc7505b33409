/** Starts small POSIX sh programs beside PostgreSQL. They go on when the backend that started them ends. */
import { shellWord } from '../server/server-files.ts';
import closeInherited from './sh/close-inherited.sh';
import nowMs from './sh/now-ms.sh';

/**
 * Returns the command that starts `script` in the working directory, which is the data directory. The command itself ends
 * at once. It uses bash if there is one, because Debian's sh cannot close descriptors above 9 (busybox's sh can). The
 * script runs in its own session, because PostgreSQL ends its backends with all of their process groups.
 *
 * @param script the text of the script. It may call the shell function `now_ms`.
 * @param name the process name ($0), by which people recognise the script.
 * @param args $1 and so on, each already quoted for the shell that runs the command.
 */
export function startDetachedCommand(script: string, name: string, args: readonly string[] = []): string {
  const start = `"$shell" -c ${shellWord([closeInherited, nowMs, script].join('\n'))} ${[name, ...args].join(' ')} </dev/null >/dev/null 2>&1 &`;
  return `shell=$(command -v bash || command -v sh); if command -v setsid >/dev/null; then setsid ${start} else ${start} fi`;
}
