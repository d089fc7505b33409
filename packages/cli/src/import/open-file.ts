/** Opens the file of an import, so that it can be read several times. */
import { closeSync, createReadStream, fstatSync, openSync, readSync } from 'node:fs';
import { TempFile } from '@proxpanel/adapters/temp-file';
import { Fault, messageOf } from '@proxpanel/contracts/fault';
import { bytesInWords } from '@proxpanel/contracts/messages/say';
import { MAX_IMPORT_BYTES } from '@proxpanel/contracts/panel/subscriber-import';
import type { ReadBytes } from '@proxpanel/panel/import/encoding';

interface ImportFile {
  read: ReadBytes;
  close(): Promise<void> | void;
}

/**
 * `-` is standard input. The file stays open until the command ends, because the panel's user may not be allowed to open it.
 * Faults: INVALID_REQUEST, BODY_TOO_LARGE.
 */
export async function openImportFile(path: string): Promise<ImportFile> {
  try {
    const fd = path === '-' ? 0 : openSync(path, 'r');
    const stats = fstatSync(fd);
    if (!stats.isFile())
      return await TempFile.from(withinLimit(path === '-' ? process.stdin : createReadStream(path, { fd })));
    requireSize(stats.size);
    return {
      read(offset, length) {
        const buffer = Buffer.allocUnsafe(length);
        return buffer.subarray(0, readSync(fd, buffer, 0, length, offset));
      },
      close() {
        closeSync(fd);
      },
    };
  } catch (error) {
    if (error instanceof Fault) throw error;
    throw new Fault('INVALID_REQUEST', `${path} cannot be read: ${messageOf(error)}`, { cause: error });
  }
}

async function* withinLimit(pipe: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  let size = 0;
  for await (const chunk of pipe) {
    size += chunk.length;
    requireSize(size);
    yield chunk;
  }
}

function requireSize(bytes: number): void {
  if (bytes > MAX_IMPORT_BYTES)
    throw new Fault('BODY_TOO_LARGE', `The file is larger than ${bytesInWords(MAX_IMPORT_BYTES)}. Split it.`);
}
