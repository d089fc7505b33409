import { expect, test } from 'vitest';
import { recordingLog } from '../testing/node-file.ts';
import { testClock } from '../testing/test-clock.ts';
import { createStateMemory } from '../state/context.ts';
import type { ScriptsContext } from './context.ts';
import { refuseWhileScriptRuns, startScript } from './join-script.ts';

test('while the panel runs a script, no new one may be made: its tokens would cut the reports off', async () => {
  const ended = Promise.withResolvers<number>();
  const context = {
    log: recordingLog(),
    clock: testClock(),
    memory: createStateMemory(),
    host: { runScript: () => ended.promise },
  } as unknown as ScriptsContext;
  refuseWhileScriptRuns(context);
  startScript(context, '/tmp/setup_replica.sh');
  expect(() => {
    refuseWhileScriptRuns(context);
  }).toThrow(expect.objectContaining({ code: 'BUSY' }) as Error);
  ended.resolve(1);
  await expect.poll(() => context.memory.isScriptRunning).toBe(false);
  refuseWhileScriptRuns(context);
});
