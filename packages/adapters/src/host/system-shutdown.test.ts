import { once } from 'node:events';
import { createServer, type Socket } from 'node:net';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { recordingLog, temporaryDirectory } from '@proxpanel/cluster/testing/node-file';
import { createShutdownInhibitor } from './system-shutdown.ts';

interface Run {
  readonly steps: string[];
  readonly pausesMs: number[];
  readonly logged: readonly unknown[];
  readonly ended: Promise<void>;
  stop(): void;
}

/** Root answers each connection with the next text, and hangs up for an empty one. The run ends at its tenth pause. */
async function start(answers: string[] | 'no socket', prepared?: Promise<void>): Promise<Run> {
  const directory = await temporaryDirectory();
  const path = join(directory.path, 'inhibitor');
  const steps: string[] = [];
  const pausesMs: number[] = [];
  const root = createServer((socket: Socket) => {
    const answer = answers === 'no socket' ? '' : (answers.shift() ?? '');
    if (answer === '') socket.destroy();
    else
      socket
        .on('end', () => steps.push('released'))
        .resume()
        .write(answer);
  });
  if (answers !== 'no socket') await once(root.listen(path), 'listening');
  const controller = new AbortController();
  const sleep = (ms: number): Promise<void> => {
    if (pausesMs.push(ms) === 10) controller.abort();
    return Promise.resolve();
  };
  const handler = (step: string) => async (): Promise<void> => {
    steps.push(step);
    await prepared;
  };
  const log = recordingLog();
  const handlers = { prepare: handler('prepare'), cancel: handler('cancel') };
  const ended = createShutdownInhibitor({ clock: { sleep }, log }, handlers, path).run(controller.signal);
  onTestFinished(async () => {
    controller.abort();
    await ended;
    root.close();
    await directory[Symbol.asyncDispose]();
  });
  return { steps, pausesMs, logged: log.lines, ended, stop: () => controller.abort() };
}

test('holds the inhibitor until the panel is prepared; a refusal afterwards cancels nothing', async () => {
  const prepared = Promise.withResolvers<void>();
  const { steps, pausesMs, ended } = await start(['b true\n'], prepared.promise);
  await expect.poll(() => steps).toEqual(['prepare']);
  expect(pausesMs).toEqual([]);
  prepared.resolve();
  await ended;
  expect(steps).toEqual(['prepare', 'released']);
});

test('a new inhibitor cancels the shutdown once, and delays the next one', async () => {
  const { steps, ended } = await start(['b true\n', '', 'b false\nb false\nb true\n']);
  await ended;
  expect(steps).toEqual(['prepare', 'released', 'cancel', 'prepare', 'released']);
});

test('a panel that stops releases the inhibitor', async () => {
  const run = await start(['b false\n']);
  await expect.poll(() => run.steps).toContain('cancel');
  run.stop();
  await run.ended;
  await expect.poll(() => run.steps.at(-1)).toBe('released');
});

test.each(['no socket', 'no logind'] as const)('with %s, warns once and backs off', async (fault) => {
  const { steps, pausesMs, logged, ended } = await start(fault === 'no socket' ? fault : []);
  await ended;
  expect(steps).toEqual([]);
  expect(logged).toHaveLength(1);
  expect([pausesMs[0], pausesMs.at(-1)]).toEqual([10_000, 600_000]);
});
