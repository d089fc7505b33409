/** Keeps a large input out of memory. It may hold passwords, so the file has no name, and its key is only in memory. */
import { createCipheriv, randomBytes } from 'node:crypto';
import { open, unlink, type FileHandle } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Fault, messageOf } from '@proxpanel/contracts/fault';

/** For all open files of one purpose together, because PostgreSQL may be on the same disk. */
export const MAX_TEMP_BYTES = 200_000_000;
const BLOCK_BYTES = 16;
/** Decrypting a whole upload at once would hold up the event loop. */
const PIECE_BYTES = 1_000_000;

/** The rows of a running import must not lack room because of the uploads that wait behind it. */
const usedBytes = { uploads: 0, rows: 0 };
type Purpose = keyof typeof usedBytes;

export class TempFile {
  readonly #key = randomBytes(32);
  readonly #handle: FileHandle;
  readonly #purpose: Purpose;
  #size = 0;

  private constructor(handle: FileHandle, purpose: Purpose) {
    this.#handle = handle;
    this.#purpose = purpose;
  }

  /** Fault: NOT_AVAILABLE. */
  static async empty(purpose: Purpose): Promise<TempFile> {
    const path = join(tmpdir(), `proxpanel-${randomBytes(16).toString('hex')}`);
    const file = new TempFile(await open(path, 'wx+', 0o600).catch(refuseUnwritable), purpose);
    return file.#closeIfFails(() => unlink(path));
  }

  /** Faults: BUSY, NOT_AVAILABLE, and those of `chunks`. */
  static async from(chunks: AsyncIterable<Uint8Array>): Promise<TempFile> {
    const file = await TempFile.empty('uploads');
    return file.#closeIfFails(async () => {
      for await (const chunk of chunks) await file.append(chunk);
    });
  }

  get size(): number {
    return this.#size;
  }

  async read(offset: number, length: number): Promise<Uint8Array> {
    const bytes = Buffer.allocUnsafe(length);
    let done = 0;
    while (done < length) {
      const { bytesRead } = await this.#handle.read(bytes, done, Math.min(PIECE_BYTES, length - done), offset + done);
      if (bytesRead === 0) break;
      bytes.set(this.#applyKey(bytes.subarray(done, done + bytesRead), offset + done), done);
      done += bytesRead;
    }
    return bytes.subarray(0, done);
  }

  async close(): Promise<void> {
    usedBytes[this.#purpose] -= this.#size;
    this.#size = 0;
    // The content is given up, so an error loses nothing.
    await this.#handle.close().catch(() => undefined);
  }

  /** Faults: BUSY, NOT_AVAILABLE. */
  async append(chunk: Uint8Array): Promise<void> {
    if (usedBytes[this.#purpose] + chunk.length > MAX_TEMP_BYTES)
      throw new Fault('BUSY', 'Other imports are running. Try again when they have ended.');
    const encrypted = this.#applyKey(chunk, this.#size);
    usedBytes[this.#purpose] += chunk.length;
    this.#size += chunk.length;
    await this.#handle.appendFile(encrypted).catch(refuseUnwritable);
  }

  async #closeIfFails(work: () => Promise<void>): Promise<this> {
    try {
      await work();
      return this;
    } catch (error) {
      await this.close();
      throw error;
    }
  }

  /** Counter mode encrypts and decrypts alike, from any offset. */
  #applyKey(bytes: Uint8Array, offset: number): Uint8Array {
    const counter = Buffer.alloc(BLOCK_BYTES);
    counter.writeUInt32BE(Math.floor(offset / BLOCK_BYTES), BLOCK_BYTES - 4);
    const cipher = createCipheriv('aes-256-ctr', this.#key, counter);
    cipher.update(Buffer.alloc(offset % BLOCK_BYTES));
    return cipher.update(bytes);
  }
}

function refuseUnwritable(cause: unknown): never {
  throw new Fault('NOT_AVAILABLE', `No temporary file can be written in ${tmpdir()}: ${messageOf(cause)}`, { cause });
}
