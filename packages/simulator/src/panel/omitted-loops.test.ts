import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { makeSchedule } from '../schedule/make-schedule.ts';
import { createWorld } from '../world/create-world.ts';
import { serverOf } from '../world/world.ts';
import { OMITTED_LOOPS } from './omitted-loops.ts';
import { createLoops, createPanel } from './start-panel.ts';

const ROOT = path.resolve(import.meta.dirname, '../../../..');
/** The name in a `Ticker` or a `Service`. */
const LOOP_NAME = /\bname: (['"])((?:(?!\1).)+)\1,\s+(?:async )?(?:intervalMs|run)\b/g;

function loopsInSource(): string[] {
  return globSync(['apps/bff/src/**/*.ts', 'packages/{cluster,panel,adapters}/src/**/*.ts'], { cwd: ROOT })
    .filter((file) => !file.endsWith('.test.ts'))
    .flatMap((file) => [...readFileSync(path.join(ROOT, file), 'utf8').matchAll(LOOP_NAME)])
    .map(([, , name = '']) => name);
}

test('each loop of the server is simulated, or omitted with a reason', () => {
  const world = createWorld(1, { ...makeSchedule(1, null).config, hasArbiter: true }, () => undefined);
  const simulated = createLoops(createPanel(world, serverOf(world, 1)).panel).map(({ name }) => name);
  expect(new Set([...simulated, ...Object.keys(OMITTED_LOOPS)])).toEqual(new Set(loopsInSource()));
});
