/** Entry point of the thread that reads an image's header. Both libraries walk over any number of empty parts. */
import { fileTypeFromBuffer } from 'file-type';
import { imageSize } from 'image-size';
import type { Upload } from '@proxpanel/contracts/panel/uploads';
import { openChannelToMain } from '../threads/channel.ts';
import { isComplete } from './is-complete.ts';

export interface ImageReader {
  typeOf(bytes: Uint8Array): Promise<string | undefined>;
  /** null: the file is damaged. */
  sizeOf(bytes: Uint8Array): { readonly width: number; readonly height: number } | null;
  isComplete(bytes: Uint8Array, type: Upload['media_type']): boolean;
}

openChannelToMain({
  typeOf: async (bytes) => (await fileTypeFromBuffer(bytes))?.mime,
  isComplete,
  sizeOf(bytes) {
    try {
      const { width, height } = imageSize(bytes);
      return { width, height };
    } catch {
      return null;
    }
  },
} satisfies ImageReader);
