/** The main thread's end of the parser. */
import { fileOverLimit, startThread, type ThreadLimits } from '../threads/start-thread.ts';
import type { ReadBytes } from './encoding.ts';
import type { FileParser, FileSource } from './file-parser.ts';
import type { ParserOptions } from './unfit-columns.ts';

/** The largest file needs a small part of either. */
export const PARSER_LIMITS: ThreadLimits = { timeMs: 600_000, heapMb: 128 };

export interface ParserThread extends FileParser {
  close(): Promise<void>;
}

/** Each step may also throw BODY_TOO_LARGE at a limit, and what `read` throws. */
export function startParserThread(read: ReadBytes, options: ParserOptions, limits = PARSER_LIMITS): ParserThread {
  // Of a view, the whole buffer would be copied.
  const offered: FileSource = { read: async (offset, length) => new Uint8Array(await read(offset, length)) };
  const entry = new URL('import-worker', import.meta.url);
  const thread = startThread<FileParser>({
    entry,
    data: options,
    offered,
    limits,
    overLimit: fileOverLimit('Split the file.'),
  });
  return {
    readHeader: () => thread.call((parser) => parser.readHeader()),
    scan: (catalog) => thread.call((parser) => parser.scan(catalog)),
    nextBatch: () => thread.call((parser) => parser.nextBatch()),
    close: () => thread.close(),
  };
}
