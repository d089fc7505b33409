/** UPLOADS_DIR as the cluster uses it: a list of images, and one file for each of them (docs/panel.md#images). */
import type { Upload } from '@proxpanel/contracts/panel/uploads';

export interface UploadChunk {
  readonly bytes: Uint8Array;
  readonly sizeBytes: number;
}

/** Every method throws HOST_FAULT if the directory cannot be used. The sentence names the directory. */
export interface UploadFilesPort {
  /** Returns the list of images, ordered by kind; null if there never was a list. */
  list(): Promise<readonly Upload[] | null>;
  /** Returns the listed images whose files are complete on this disk, checked by SHA-256. */
  listWhole(): Promise<readonly Upload[]>;
  /** Whether this disk has the complete file of this image, listed or not. */
  isWhole(upload: Upload): Promise<boolean>;
  /** Returns a part of a listed image; null if the image is not listed or its file is not complete. */
  readChunk(sha256: string, offset: number, maxBytes: number): Promise<UploadChunk | null>;
  /** Returns how many bytes of an image are already here from an earlier, interrupted fetch. */
  pulledBytes(upload: Upload): Promise<number>;
  appendPulled(upload: Upload, bytes: Uint8Array): Promise<void>;
  /**
   * Checks the fetched bytes by size and SHA-256, and makes them the image's file. If they are wrong, deletes them and
   * returns false.
   */
  finishPulled(upload: Upload): Promise<boolean>;
  /**
   * Makes `uploads` the new list in one step, and then deletes the files that are not in it. First asks `stillWanted`: if
   * the answer is false, the old list stays. No other change runs at the same time.
   */
  adopt(uploads: readonly Upload[], stillWanted: () => boolean): Promise<void>;
}
