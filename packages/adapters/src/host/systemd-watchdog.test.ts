import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { afterEach, expect, test, vi } from 'vitest';
import { recordingLog, temporaryDirectory } from '@proxpanel/cluster/testing/node-file';
import { commandLineOf, listProcesses, signalProcess } from '@proxpanel/testbed/processes';
import { sendSignsOfLife } from './systemd-watchdog.ts';

/** Prints each message that arrives at a datagram socket, as systemd reads it. Node cannot listen there. */
const LISTENER = String.raw`
  $| = 1;
  socket(my $socket, AF_UNIX, SOCK_DGRAM, 0) or die "$!\n";
  bind($socket, pack_sockaddr_un($ARGV[0])) or die "$!\n";
  print "ready\n";
  while (defined recv($socket, my $message, 1000, 0)) { print $message =~ s/\n/ /r, "\n" }`;

const SIGN = { value: 'WATCHDOG=1 WATCHDOG_USEC=60000000' };

afterEach(() => vi.useRealTimers());

async function listen(path: string) {
  const listener = spawn('perl', ['-MSocket', '-e', LISTENER, path], { stdio: ['ignore', 'pipe', 'inherit'] });
  const lines = createInterface(listener.stdout)[Symbol.asyncIterator]();
  expect(await lines.next()).toMatchObject({ value: 'ready' });
  return {
    next: () => lines.next(),
    async [Symbol.asyncDispose]() {
      listener.kill();
      await once(listener, 'exit');
    },
  };
}

test('systemd gets a sign at once, with the time limit for the next one; a helper that has died is replaced', async () => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  await using directory = await temporaryDirectory();
  const path = join(directory.path, 'notify');
  await using systemd = await listen(path);
  const log = recordingLog();
  const stop = sendSignsOfLife(path, log);
  expect(await systemd.next()).toMatchObject(SIGN);
  vi.advanceTimersByTime(10_000);
  expect(await systemd.next()).toMatchObject(SIGN);

  const helpers = () =>
    listProcesses().filter(
      ({ pid, parentPid }) => parentPid === process.pid && commandLineOf(pid)?.includes('signs of life') === true,
    );
  const [helper, ...others] = helpers();
  expect(others).toEqual([]);
  expect(helper && signalProcess(helper, 'SIGKILL')).toBe(true);
  await expect.poll(() => log.lines).toHaveLength(1);
  vi.advanceTimersByTime(10_000);
  expect(await systemd.next()).toMatchObject(SIGN);
  stop();
  await expect.poll(helpers).toEqual([]);
});

test('without systemd, no process is started', () => {
  const log = recordingLog();
  const before = listProcesses().filter(({ parentPid }) => parentPid === process.pid).length;
  sendSignsOfLife(null, log)();
  expect(listProcesses().filter(({ parentPid }) => parentPid === process.pid)).toHaveLength(before);
  expect(log.lines).toEqual([]);
});
