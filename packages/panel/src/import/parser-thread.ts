/** Runs the parser in a worker thread, so that no file can hold up the lease (docs/safety.md#event-loop). */
import { extname } from 'node:path';
import { Worker } from 'node:worker_threads';
import pTimeout from 'p-timeout';
import { Fault } from '@proxpanel/contracts/fault';
import type { ImportOptions } from '@proxpanel/contracts/panel/subscriber-import';
import type { ReadBytes } from './encoding.ts';
import type { FileParser } from './file-parser.ts';
import { openChannel, type FileSource } from './parser-channel.ts';

export interface ParserLimits {
  /** For all steps together. The time that the database takes between them does not count. */
  readonly timeMs: number;
  readonly heapMb: number;
}

/** The largest file needs a small part of either (docs/measured.md#import). */
export const PARSER_LIMITS: ParserLimits = { timeMs: 600_000, heapMb: 128 };
/** V8's default would triple the thread's memory. */
const YOUNG_HEAP_MB = 4;
/** It is beside this file, in the source and in the bundle. */
const ENTRY = new URL(`import-worker${extname(import.meta.url)}`, import.meta.url);

export interface ParserThread extends FileParser {
  /** Ends the thread, even in the middle of a step. */
  close(): Promise<void>;
}

/** Each step may also throw BODY_TOO_LARGE at a limit, and what `read` throws. */
export function startParserThread(read: ReadBytes, options: ImportOptions, limits = PARSER_LIMITS): ParserThread {
  const worker = new Worker(ENTRY, {
    workerData: options,
    resourceLimits: { maxOldGenerationSizeMb: limits.heapMb, maxYoungGenerationSizeMb: YOUNG_HEAP_MB },
  });
  const remote = openChannel<FileParser, FileSource>(worker, {
    // Of a view, the whole buffer would be copied.
    read: async (offset, length) => new Uint8Array(await read(offset, length)),
  });
  let failure: Error | undefined;
  worker.on('error', (error: NodeJS.ErrnoException) => {
    const isOutOfMemory = error.code === 'ERR_WORKER_OUT_OF_MEMORY';
    failure = isOutOfMemory ? overLimit(`${String(limits.heapMb)} MB of memory`) : error;
  });
  worker.on('exit', () => remote.$close(failure));

  let leftMs = limits.timeMs;
  const step = async <Result>(call: () => Promise<Result>): Promise<Result> => {
    if (failure !== undefined) throw failure;
    const startedMs = performance.now();
    const result = await pTimeout(call(), {
      milliseconds: Math.max(1, leftMs),
      fallback: () => Promise.reject(overLimit(`${String(limits.timeMs / 1_000)} s`)),
    });
    leftMs -= performance.now() - startedMs;
    return result;
  };
  return {
    readHeader: () => step(() => remote.readHeader()),
    scan: (catalog) => step(() => remote.scan(catalog)),
    nextBatch: () => step(() => remote.nextBatch()),
    close: async () => void (await worker.terminate()),
  };
}

function overLimit(limit: string): Fault {
  return new Fault('BODY_TOO_LARGE', `Reading the file needs more than ${limit}. Nothing was saved. Split the file.`);
}
