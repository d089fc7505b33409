/** Entry point of the parser's thread. The bundle has it as a file of its own (apps/bff/build.mjs). */
import { parentPort, workerData } from 'node:worker_threads';
import type { ImportOptions } from '@proxpanel/contracts/panel/subscriber-import';
import { createFileParser, type FileParser } from './file-parser.ts';
import { openChannel, type FileSource } from './parser-channel.ts';

if (parentPort === null) throw new Error('This file runs only as a worker thread.');
const parser = createFileParser((offset, length) => source.read(offset, length), workerData as ImportOptions);
const source = openChannel<FileSource, FileParser>(parentPort, parser);
