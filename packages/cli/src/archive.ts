/**
 * Writes and reads `.tar.gz` files in memory. So a secret is never on the disk outside of the archive. The programs `tar`
 * and `gzip` can read these archives.
 */
import { buffer } from 'node:stream/consumers';
import { gunzipSync, gzipSync } from 'node:zlib';
import { extract, pack } from 'tar-stream';

/** Maps each file's name in the archive to its content. */
export type Files = ReadonlyMap<string, Uint8Array>;

/** More than all images, the longest journal and the log of a support archive need. */
const MAX_BYTES = 200_000_000;

/** Returns the archive's bytes. Each file in it has mode 0600 and the given time. */
export async function packArchive(files: Files, atMs: number): Promise<Uint8Array> {
  const tar = pack();
  for (const [name, content] of files) {
    tar.entry({ name, mode: 0o600, mtime: new Date(atMs) }, Buffer.from(content));
  }
  tar.finalize();
  return gzipSync(await buffer(tar));
}

/**
 * Returns the ordinary files in an archive. Leaves out directories and links, because nothing of ours needs them.
 *
 * @throws Error if this is no complete archive.
 */
export async function unpackArchive(bytes: Uint8Array): Promise<Files> {
  const tar = extract();
  tar.end(gunzipSync(bytes, { maxOutputLength: MAX_BYTES }));
  const files = new Map<string, Uint8Array>();
  for await (const entry of tar) {
    const { name, type } = entry.header;
    // Read each entry to its end, even if it is not needed. Otherwise the next entry never arrives.
    const content = await buffer(entry);
    if (type === 'file') files.set(name.replace(/^\.\//, ''), content);
  }
  return files;
}
