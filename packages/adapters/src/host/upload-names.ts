/**
 * Creates the names of the files in UPLOADS_DIR. Each part of a name is either from a fixed list or a hash. So a caller
 * cannot choose a file name.
 */
import type { Upload } from '@proxpanel/contracts/panel/uploads';

export const LIST_NAME = 'uploads.json';

const extensions: Record<Upload['media_type'], string> = {
  'image/png': 'png',
  'image/jpeg': 'jpg',
  'image/webp': 'webp',
};
const IMAGE = /^(logo|login_background)-[0-9a-f]{64}\.(png|jpg|webp)$/;
const PART = /^\.[0-9a-f]{64}\.part$/;

/**
 * Returns the name of an image's file. It contains the hash of the content. So a new image never overwrites an old one,
 * and the old one is served until the list contains the new one.
 */
export function imageName({ kind, sha256, media_type: mediaType }: Upload): string {
  return `${kind}-${sha256}.${extensions[mediaType]}`;
}

/**
 * Returns the name of the file for an image that this server is copying from another server. After a restart, the server
 * continues with this file.
 */
export function partName({ sha256 }: Pick<Upload, 'sha256'>): string {
  return `.${sha256}.part`;
}

/** Returns true for file names that this module creates. The panel removes no other files from the directory. */
export function isOurs(name: string): boolean {
  return IMAGE.test(name) || PART.test(name);
}
