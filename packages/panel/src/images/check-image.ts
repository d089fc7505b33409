/** Checks an uploaded image by its content, never by a name. Does not decode it. */
import pLimit from 'p-limit';
import { Fault } from '@proxpanel/contracts/fault';
import { say } from '@proxpanel/contracts/messages/say';
import { IMAGE_TYPES, type Upload } from '@proxpanel/contracts/panel/uploads';
import { fileOverLimit, startThread, type Thread, type ThreadLimits } from '../threads/start-thread.ts';
import type { ImageReader } from './image-worker.ts';

/** In pixels. Most photos are smaller. A browser needs at most 256 MB to show such an image. */
const LONGEST_SIDE = 8_000;
const LIMITS: ThreadLimits = { timeMs: 20_000, heapMb: 64 };

/** Each thread has its own memory. The limit on connections bounds the queue. */
const oneAtATime = pLimit(1);

/**
 * Returns the image's type.
 *
 * @throws Fault NOT_AN_IMAGE when the type is not accepted, or is not the declared one, or the image is cut off or has
 *   too many pixels; BODY_TOO_LARGE at a limit of the thread.
 */
export function checkImage(bytes: Uint8Array, declaredType: string | null): Promise<Upload['media_type']> {
  return oneAtATime(() => {
    const entry = new URL('image-worker', import.meta.url);
    const thread = startThread<ImageReader>({
      entry,
      limits: LIMITS,
      overLimit: fileOverLimit('Save the image again.'),
    });
    return check(thread, bytes, declaredType).finally(() => thread.close());
  });
}

async function check(
  thread: Thread<ImageReader>,
  bytes: Uint8Array,
  declaredType: string | null,
): Promise<Upload['media_type']> {
  const found = await thread.call((reader) => reader.typeOf(bytes));
  const type = IMAGE_TYPES.find((candidate) => candidate === found);
  if (type === undefined) throw new Fault('NOT_AN_IMAGE', 'The file is no PNG, JPEG or WebP image.');
  if (type !== declaredType) {
    const said = declaredType ?? 'nothing';
    throw new Fault('NOT_AN_IMAGE', `The file was sent as ${said}, and its content is ${type}.`);
  }
  const size = await thread.call((reader) => reader.sizeOf(bytes));
  if (size === null) throw new Fault('NOT_AN_IMAGE', 'The file is damaged: it does not say how large the image is.');
  const { width, height } = size;
  // A small file can become gigabytes in the browser of everybody who opens the sign-in page.
  if (!(width > 0 && height > 0 && Math.max(width, height) <= LONGEST_SIDE)) {
    const longest = String(LONGEST_SIDE);
    throw new Fault('NOT_AN_IMAGE', `The image may have at most ${longest} × ${longest} pixels.`);
  }
  if (await thread.call((reader) => reader.isComplete(bytes, type))) return type;
  throw new Fault('NOT_AN_IMAGE', say('The file is cut off. Save or download the image again.'));
}
