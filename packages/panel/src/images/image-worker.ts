/** Entry point of the thread that reads an image's header. Both libraries walk over any number of empty parts. */
import { fileTypeFromBuffer } from 'file-type';
import { imageSize } from 'image-size';
import { openChannelToMain } from '../threads/channel.ts';

export interface ImageReader {
  typeOf(bytes: Uint8Array): Promise<string | undefined>;
  /** null: the file is damaged. */
  sizeOf(bytes: Uint8Array): { readonly width: number; readonly height: number } | null;
}

openChannelToMain({
  typeOf: async (bytes) => (await fileTypeFromBuffer(bytes))?.mime,
  sizeOf(bytes) {
    try {
      const { width, height } = imageSize(bytes);
      return { width, height };
    } catch {
      return null;
    }
  },
} satisfies ImageReader);
