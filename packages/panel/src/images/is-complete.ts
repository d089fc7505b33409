/** Says whether an image file reaches its end. It follows the lengths of the file's parts, and decodes nothing. */
import type { Upload } from '@proxpanel/contracts/panel/uploads';

const PNG_SIGNATURE_BYTES = 8;
/** A chunk's length, type and checksum. */
const PNG_FRAME_BYTES = 12;
const RIFF_HEADER_BYTES = 8;
const JPEG_START_OF_SCAN = 0xda;
const JPEG_END = Buffer.from([0xff, 0xd9]);

function isCompletePng(file: Buffer): boolean {
  for (
    let at = PNG_SIGNATURE_BYTES;
    at + PNG_FRAME_BYTES <= file.length;
    at += PNG_FRAME_BYTES + file.readUInt32BE(at)
  ) {
    if (file.toString('latin1', at + 4, at + 8) === 'IEND') return true;
  }
  return false;
}

/** The segments before the pixels are skipped, because a thumbnail among them has an end of its own. */
function isCompleteJpeg(file: Buffer): boolean {
  let at = 2;
  while (at + 4 <= file.length) {
    // Padding may stand between two segments.
    if (file[at] !== 0xff || file[at + 1] === 0xff) at += 1;
    else if (file[at + 1] === JPEG_START_OF_SCAN) return file.includes(JPEG_END, at);
    else at += 2 + file.readUInt16BE(at + 2);
  }
  return false;
}

const CHECKS: Readonly<Record<Upload['media_type'], (file: Buffer) => boolean>> = {
  'image/png': isCompletePng,
  'image/jpeg': isCompleteJpeg,
  'image/webp': (file) => RIFF_HEADER_BYTES + file.readUInt32LE(4) <= file.length,
};

/** Bytes after the end do no harm: phones append a video to some photos. */
export function isComplete(bytes: Uint8Array, type: Upload['media_type']): boolean {
  return CHECKS[type](Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength));
}
