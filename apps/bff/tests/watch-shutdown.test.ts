/** The program that root runs under the shutdown inhibitor, with shell functions in place of D-Bus. */
import { spawn, type ChildProcessWithoutNullStreams } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { expect, onTestFinished, test } from 'vitest';

const PROGRAM = join(import.meta.dirname, '../../../packaging/debian/watch-shutdown.sh');

function start(monitor: string): ChildProcessWithoutNullStreams {
  const bus = `exec 3<<<$'b false\\nb true'
    exec() { "$@"; }
    busctl() { read -r -u 3 && echo "$REPLY"; }
    dbus-monitor() { echo '#type'; ${monitor}; }`;
  // The trap ends the rest of the program's own process group, as systemd does.
  const script = `${bus}\ntrap 'trap "" HUP; kill -HUP -- -$$' EXIT; source "$0"`;
  const child = spawn('bash', ['-c', script, PROGRAM], { detached: true });
  onTestFinished(() => void child.stdin.destroy());
  return child;
}

test("reports logind's state at each signal, and ends when the panel hangs up", async () => {
  const child = start('echo sig NameLost; echo sig PrepareForShutdown; sleep 120');
  const lines: string[] = [];
  createInterface(child.stdout).on('line', (line) => lines.push(line));
  await expect.poll(() => lines).toEqual(['b false', 'b true']);
  expect(child.exitCode).toBeNull();
  child.stdin.end();
  expect(await once(child, 'exit')).toEqual([0, null]);
});

test('ends with the monitor, so that no inhibitor is held unwatched', async () => {
  expect(await once(start('true'), 'exit')).toEqual([null, 'SIGTERM']);
});
