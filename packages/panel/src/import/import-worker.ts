/** Entry point of the parser's thread. */
import { workerData } from 'node:worker_threads';
import { openChannelToMain } from '../threads/channel.ts';
import { createFileParser, type FileSource } from './file-parser.ts';
import type { ParserOptions } from './unfit-columns.ts';

const parser = createFileParser((offset, length) => source.read(offset, length), workerData as ParserOptions);
const source = openChannelToMain<FileSource>(parser);
