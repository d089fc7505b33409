/**
 * Tells systemd regularly that the panel's event loop runs. When these signs stay away, systemd kills the panel and starts a new
 * one. Without this, a panel that hangs would hang for ever. PostgreSQL goes on in both cases.
 */
import { spawn } from 'node:child_process';
import type { Writable } from 'node:stream';
import type { LogPort } from '@proxpanel/cluster/ports/ports';
import { minimalEnvironment } from './run-program.ts';

/**
 * On a very busy machine, a healthy panel may be silent for some seconds. If a machine was paused for longer, systemd may end a
 * healthy panel. This costs one start of the panel, about 2 s. PostgreSQL goes on.
 */
const PATIENCE_MS = 60_000;
const INTERVAL_MS = 10_000;

/**
 * Node cannot write to systemd's socket, because it is a datagram socket. This program can. It sends one message for each line
 * of its input, and ends with the input. It ignores SIGTERM, because a panel that ends slowly still needs it.
 *
 * The message also sets systemd's time limit. So the limit begins with the first sign. Neither a slow start nor a machine
 * without this program can end a healthy panel.
 */
const MESSENGER = String.raw`
  $0 = 'proxpanel: signs of life';
  $SIG{TERM} = $SIG{INT} = 'IGNORE';
  my $message = "WATCHDOG=1\nWATCHDOG_USEC=$ARGV[0]000";
  my $path = $ENV{NOTIFY_SOCKET} =~ s/^@/\0/r;
  socket(my $socket, AF_UNIX, SOCK_DGRAM, 0) or die "$!\n";
  while (<STDIN>) { send($socket, $message, 0, pack_sockaddr_un($path)) or die "$ENV{NOTIFY_SOCKET}: $!\n" }`;

/**
 * Sends signs until the process ends, or until the returned function is called.
 *
 * @param notifySocket the value of NOTIFY_SOCKET. null: systemd did not start this panel, so no signs are sent.
 */
export function sendSignsOfLife(notifySocket: string | null, log: LogPort): () => void {
  if (notifySocket === null) return () => undefined;
  let messenger: Writable | null = null;
  const start = (): Writable => {
    const child = spawn('perl', ['-MSocket', '-e', MESSENGER, String(PATIENCE_MS)], {
      stdio: ['pipe', 'ignore', 'inherit'],
      cwd: '/',
      env: { ...minimalEnvironment, NOTIFY_SOCKET: notifySocket },
    });
    // The next sign starts another one. There is time for several tries.
    const onEnd = (reason: unknown): void => {
      if (messenger !== child.stdin) return;
      messenger = null;
      log.warn({ reason: String(reason) }, 'the systemd watchdog helper exited; restarting it at the next ping');
    };
    child.once('error', onEnd).once('exit', onEnd);
    child.stdin.on('error', onEnd);
    return child.stdin;
  };
  const send = (): void => {
    messenger ??= start();
    messenger.write('\n');
  };
  send();
  const timer = setInterval(send, INTERVAL_MS);
  return () => {
    clearInterval(timer);
    const last = messenger;
    messenger = null;
    last?.end();
  };
}
