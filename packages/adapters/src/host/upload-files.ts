/**
 * Manages UPLOADS_DIR. It contains the images, and uploads.json, which lists the images in use. The name of each image
 * file contains the hash of its content.
 *
 * A change first writes the new image, then replaces the list in one step, and deletes old files last. So the list
 * contains only complete files, even after a power cut.
 */
import { hash } from 'node:crypto';
import { constants } from 'node:fs';
import { mkdir, open, readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { uploadsSchema, type Upload } from '@proxpanel/contracts/panel/uploads';
import { NewerFormatFault, refuseNewerFormat } from '@proxpanel/contracts/stored-format';
import { z } from 'zod';
import type { UploadFilesPort } from '@proxpanel/cluster/ports/upload-ports';
import { Fault, messageOf } from '@proxpanel/contracts/fault';
import pLimit from 'p-limit';
import type { ImageStore } from '@proxpanel/panel/ports';
import { readPlainFile } from './state/plain-file.ts';
import { publishFile, removeLeftovers, writeFileAtomically } from './state/atomic-file.ts';
import { createImageReader, sizeOfFile, type ImageReader } from './image-reader.ts';
import { isOurs, LIST_NAME, partName, imageName } from './upload-names.ts';

/** Another web server may serve this directory, and may run as another user. So all users may read the files. */
const FILE_MODE = 0o644;
const DIRECTORY_MODE = 0o755;
const LIST_LIMIT_BYTES = 64 * 1024;

const LIST_VERSION = 1;
const listSchema = z.object({ version: z.literal(LIST_VERSION), uploads: uploadsSchema });

interface Directory {
  readonly path: string;
  readonly reader: ImageReader;
  /** Runs `work`. Turns errors of node:fs into a Fault that names the directory. */
  guard<T>(work: () => Promise<T>): Promise<T>;
  /** Runs changes one after another. */
  oneByOne<T>(work: () => Promise<T>): Promise<T>;
}

/**
 * Creates the port. Does not use the disk yet: the first change creates the directory if it is missing. If the directory
 * cannot be used, each call fails.
 */
export function createUploadFiles(path: string): UploadFilesPort & ImageStore {
  const directory = describeDirectory(path);
  return { ...readingOf(directory), ...pullingOf(directory), change: changeOf(directory) };
}

function describeDirectory(path: string): Directory {
  const inOrder = pLimit(1);
  const guard = async <T>(work: () => Promise<T>): Promise<T> => {
    try {
      return await work();
    } catch (error) {
      if (!isFileSystemError(error)) throw error;
      const sentence = `The uploads directory ${path} cannot be used: ${messageOf(error)}.`;
      throw new Fault('HOST_FAULT', sentence, { cause: error });
    }
  };
  return {
    path,
    reader: createImageReader(path),
    guard,
    oneByOne: (work) => inOrder(() => guard(work)),
  };
}

type Reading = Pick<UploadFilesPort & ImageStore, 'list' | 'listWhole' | 'isWhole' | 'read' | 'readChunk'>;

function readingOf({ path, reader, guard }: Directory): Reading {
  const readListed = async (isMeant: (upload: Upload) => boolean) => {
    const upload = (await readList(path))?.find(isMeant);
    const bytes = upload === undefined ? null : await reader.read(upload);
    return upload === undefined || bytes === null ? null : { upload, bytes };
  };
  return {
    list: () => guard(() => readList(path)),
    listWhole: () =>
      guard(async () => {
        const listed = (await readList(path)) ?? [];
        const whole = await Promise.all(listed.map((upload) => reader.isWhole(upload)));
        return listed.filter((_, index) => whole[index]);
      }),
    isWhole: (upload) => guard(() => reader.isWhole(upload)),
    read: (kind) => guard(() => readListed((upload) => upload.kind === kind)),
    readChunk: (sha256, offset, maxBytes) =>
      guard(async () => {
        const found = await readListed((upload) => upload.sha256 === sha256);
        if (found === null) return null;
        return { bytes: found.bytes.subarray(offset, offset + maxBytes), sizeBytes: found.bytes.length };
      }),
  };
}

function changeOf(directory: Directory): ImageStore['change'] {
  const { path } = directory;
  return (kind, next, record) =>
    directory.oneByOne(async () => {
      await mkdir(path, { recursive: true, mode: DIRECTORY_MODE });
      const before = await readList(path);
      const rest = (before ?? []).filter((upload) => upload.kind !== kind);
      const after = next === null ? rest : [...rest, next.upload];
      if (next !== null) await writeFileAtomically(join(path, imageName(next.upload)), next.bytes, FILE_MODE);
      let switched = false;
      try {
        await record(before?.find((upload) => upload.kind === kind) ?? null, async () => {
          switched = true;
          await directory.guard(() => writeList(path, after));
        });
      } catch (error) {
        if (switched && before === null) await rm(join(path, LIST_NAME), { force: true });
        if (switched && before !== null) await writeList(path, before);
        await sweep(directory, before ?? []);
        throw error;
      }
      await sweep(directory, after);
    });
}

type Pulling = Pick<UploadFilesPort, 'pulledBytes' | 'appendPulled' | 'finishPulled' | 'adopt'>;

function pullingOf(directory: Directory): Pulling {
  const { path, guard } = directory;
  const partOf = (upload: Upload): string => join(path, partName(upload));
  return {
    pulledBytes: (upload) =>
      guard(async () => {
        const bytes = (await sizeOfFile(partOf(upload))) ?? 0;
        if (bytes <= upload.size_bytes) return bytes;
        await rm(partOf(upload), { force: true });
        return 0;
      }),
    appendPulled: (upload, bytes) =>
      guard(async () => {
        await mkdir(path, { recursive: true, mode: DIRECTORY_MODE });
        await append(partOf(upload), bytes);
      }),
    finishPulled: (upload) =>
      guard(async () => {
        const bytes = await readPlainFile(partOf(upload), upload.size_bytes);
        if (bytes === null || bytes.length !== upload.size_bytes || hash('sha256', bytes) !== upload.sha256) {
          await rm(partOf(upload), { force: true });
          return false;
        }
        await publishFile(partOf(upload), join(path, imageName(upload)), FILE_MODE);
        return true;
      }),
    adopt: (uploads, stillWanted) =>
      directory.oneByOne(async () => {
        await mkdir(path, { recursive: true, mode: DIRECTORY_MODE });
        // Main's list replaces a damaged one, but not a newer one.
        await readList(path).catch((error: unknown) => {
          if (error instanceof NewerFormatFault) throw error;
        });
        if (!stillWanted()) return;
        await writeList(path, uploads);
        await sweep(directory, uploads);
      }),
  };
}

/** Returns the list of images. null when there has never been a list. */
async function readList(path: string): Promise<readonly Upload[] | null> {
  const text = await readPlainFile(join(path, LIST_NAME), LIST_LIMIT_BYTES);
  if (text === null) return null;
  try {
    const content: unknown = JSON.parse(text.toString('utf8'));
    refuseNewerFormat(join(path, LIST_NAME), content, LIST_VERSION, 'version');
    return listSchema.parse(content).uploads;
  } catch (error) {
    if (error instanceof NewerFormatFault) throw error;
    const sentence = `${join(path, LIST_NAME)} is no list of uploads; take it away to begin with none.`;
    throw new Fault('HOST_FAULT', sentence, { cause: error });
  }
}

/** Writes the list, sorted by the kind of image. So two servers with the same images have exactly the same list. */
function writeList(path: string, uploads: readonly Upload[]): Promise<void> {
  const ordered = uploads.toSorted((left, right) => (left.kind < right.kind ? -1 : 1));
  const text = `${JSON.stringify({ version: LIST_VERSION, uploads: ordered }, null, 2)}\n`;
  return writeFileAtomically(join(path, LIST_NAME), text, FILE_MODE);
}

/**
 * Removes all image files that are not in the list. The change itself is already complete, so errors are ignored. If a
 * file could not be removed, the next change tries again.
 */
async function sweep({ path, reader }: Directory, kept: readonly Upload[]): Promise<void> {
  const names = new Set(kept.map(imageName));
  try {
    for (const name of await readdir(path)) {
      if (!isOurs(name) || names.has(name)) continue;
      await rm(join(path, name), { force: true });
      reader.forget(name);
    }
    await removeLeftovers(path);
  } catch (error) {
    if (!isFileSystemError(error)) throw error;
  }
}

async function append(path: string, bytes: Uint8Array): Promise<void> {
  const { O_WRONLY, O_CREAT, O_APPEND, O_NOFOLLOW } = constants;
  const file = await open(path, O_WRONLY | O_CREAT | O_APPEND | O_NOFOLLOW, FILE_MODE);
  try {
    await file.writeFile(bytes);
  } finally {
    await file.close();
  }
}

function isFileSystemError(error: unknown): boolean {
  return error instanceof Error && 'syscall' in error;
}
