/** Entry point of the parser's thread. */
import { workerData } from 'node:worker_threads';
import type { ImportOptions } from '@proxpanel/contracts/panel/subscriber-import';
import { openChannelToMain } from '../threads/channel.ts';
import { createFileParser, type FileSource } from './file-parser.ts';

const parser = createFileParser((offset, length) => source.read(offset, length), workerData as ImportOptions);
const source = openChannelToMain<FileSource>(parser);
