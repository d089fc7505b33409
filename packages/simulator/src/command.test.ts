/** Tests `pnpm sim` as a developer uses it: find a broken run, repeat it, and stop in the product's code. */
import { spawn, spawnSync } from 'node:child_process';
import { on, once } from 'node:events';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';

const COMMAND = join(import.meta.dirname, 'command.ts');
const LIMIT_MS = 120_000;

const sim = (line: string) =>
  spawnSync(process.execPath, [COMMAND, ...line.split(' ')], { encoding: 'utf8', timeout: LIMIT_MS });

test('a wrong argument gets one sentence', () => {
  expect(sim('--plot x')).toMatchObject({ status: 2, stderr: 'There is no scenario "x".\nSee: pnpm sim --help\n' });
});

test('a broken run is made shorter, and the printed command breaks the same promise', { timeout: 2 * LIMIT_MS }, () => {
  const { status, stdout } = sim('--slip history_check');
  expect(status).toBe(1);
  const [, kept, all] = /^Seed \d+ with (\d+) of its (\d+) faults:$/m.exec(stdout) ?? [];
  expect(Number(kept)).toBeLessThan(Number(all));
  const [, promise = 'no promise', line = ''] = /^BROKEN: (.+)\nRepeat it: pnpm sim (.+)$/m.exec(stdout) ?? [];
  expect(sim(line).stdout).toContain(promise);
});

test.each([
  ['memory_survives', 'superseded-by-the-last-cluster', 'is fenced unasked'],
  ['promises_end_early', 'fenced-when-the-arbiter-returns', 'is fenced unasked'],
  ['other_main_replaced', 'chosen-during-a-failover', 'was meant to replace'],
])('with the mutant %s, the recorded run %s breaks a promise', { timeout: LIMIT_MS }, (mutant, name, promise) => {
  const { status, stdout } = sim(`--recorded ${name} --slip ${mutant}`);
  expect([status, stdout.trim().split('\n').at(-1)]).toEqual([1, expect.stringContaining(promise)]);
});

interface InspectorMessage {
  readonly method?: string;
  readonly params: { readonly callFrames: readonly { readonly functionName: string }[] };
}

test(
  'with --inspect, a replay waits for a debugger and stops before the run',
  { timeout: LIMIT_MS },
  async ({ signal }) => {
    const child = spawn(process.execPath, ['--inspect-port=0', COMMAND, '--replay', '21', '--inspect']);
    onTestFinished(() => void child.kill('SIGKILL'));
    let output = '';
    for (const stream of [child.stdout, child.stderr]) stream.on('data', (data) => (output += String(data)));
    const address = /ws:\/\/127\.0\.0\.1:\S+(?=\n)/;
    await expect.poll(() => output, { timeout: LIMIT_MS }).toMatch(address);
    const socket = new WebSocket(address.exec(output)?.[0] ?? '');
    await once(socket, 'open', { signal });
    socket.send(JSON.stringify({ id: 1, method: 'Debugger.enable' }));
    socket.send(JSON.stringify({ id: 2, method: 'Runtime.runIfWaitingForDebugger' }));
    let stoppedIn: string | undefined;
    for await (const [event] of on(socket, 'message', { signal })) {
      const { method, params } = JSON.parse((event as { data: string }).data) as InspectorMessage;
      if (method !== 'Debugger.paused') continue;
      stoppedIn = params.callFrames[0]?.functionName;
      break;
    }
    expect(stoppedIn).toBe('replay');
    expect(output).not.toContain('takes writes');
    socket.close();
    await once(child, 'close', { signal });
    expect(output).toContain('takes writes');
  },
);
