/** A thread that runs the batches of seeds which simulate-on-cores.ts sends to it. */
// Each schema becomes a function of its own. It checks the same, and a schedule takes a tenth less time.
import 'zod/compile';
import './shell-files.ts';
import { on } from 'node:events';
import { parentPort } from 'node:worker_threads';
import type { Batch } from './simulate-on-cores.ts';

if (parentPort === null) throw new Error('This file runs only as a worker.');
const { simulateMany } = await import('./simulate-many.ts');

for await (const [{ from, seeds, scenario }] of on(parentPort, 'message') as AsyncIterable<[Batch]>) {
  parentPort.postMessage(await simulateMany(from, ({ count }) => count >= seeds, scenario));
}
