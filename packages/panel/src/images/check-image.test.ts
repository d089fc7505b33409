import { expect, test } from 'vitest';
import { noisePng } from '../testing/png.ts';
import { countTurns } from '../testing/turns.ts';
import { checkImage } from './check-image.ts';
import { isComplete } from './is-complete.ts';

test('the event loop goes on while a JPEG file is searched for its size', async () => {
  const turns = countTurns();
  const bytes = Buffer.concat([Buffer.from('ffd8ffe0', 'hex'), Buffer.alloc(1_000_000)]);
  await expect(checkImage(bytes, 'image/jpeg')).rejects.toThrow('does not say how large');
  expect(turns()).toBeGreaterThan(1);
});

/** 8 × 8 pixels, made with ImageMagick. */
const JPEG = Buffer.from(
  '/9j/4AAQSkZJRgABAQAAAQABAAD/2wBDABsSFBcUERsXFhceHBsgKEIrKCUlKFE6PTBCYFVlZF9VXVtqeJmBanGQc1tdhbWGkJ6jq62rZ4C8ybqmx5moq6T/2wBDARweHigjKE4rK06kbl1upKSkpKSkpKSkpKSkpKSkpKSkpKSkpKSkpKSkpKSkpKSkpKSkpKSkpKSkpKSkpKSkpKT/wAARCAAIAAgDASIAAhEBAxEB/8QAFQABAQAAAAAAAAAAAAAAAAAAAAX/xAAWEAEBAQAAAAAAAAAAAAAAAAAAE2H/xAAVAQEBAAAAAAAAAAAAAAAAAAADBf/EABcRAAMBAAAAAAAAAAAAAAAAAAADFFH/2gAMAwEAAhEDEQA/AJNtAVo1YNU3T//Z',
  'base64',
);
const WEBP = Buffer.from(
  'UklGRj4AAABXRUJQVlA4IDIAAAAwAgCdASoIAAgABABoJagCdGuA/gAFu1l4WAD+2cJ23n6ov90qv/on0g/a3P1NrMgAAA==',
  'base64',
);
/** As in a camera's photo, a segment at the start holds a whole thumbnail. */
const WITH_THUMBNAIL = Buffer.concat([Buffer.from([0xff, 0xd8, 0xff, 0xe2, 0, 0]), JPEG, JPEG.subarray(2)]);
WITH_THUMBNAIL.writeUInt16BE(JPEG.length + 2, 4);

test.each([
  ['a PNG', 'image/png', noisePng(20, 20)],
  ['a JPEG', 'image/jpeg', JPEG],
  ['a JPEG with a thumbnail', 'image/jpeg', WITH_THUMBNAIL],
  ['a WebP', 'image/webp', WEBP],
] as const)('%s is refused wherever it is cut off, and accepted with bytes after its end', async (_, type, file) => {
  await expect(checkImage(Buffer.concat([file, Buffer.from('more')]), type)).resolves.toBe(type);
  await expect(checkImage(file.subarray(0, -5), type)).rejects.toThrow('The file is cut off.');
  const lengths = Array.from({ length: file.length + 1 }, (_each, length) => length).slice(12);
  expect(lengths.filter((length) => isComplete(file.subarray(0, length), type))).toEqual([file.length]);
});
