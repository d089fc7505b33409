import { expect, test } from 'vitest';
import { countTurns } from '../testing/turns.ts';
import { checkImage } from './check-image.ts';

test('the event loop goes on while a JPEG file is searched for its size', async () => {
  const turns = countTurns();
  const bytes = Buffer.concat([Buffer.from('ffd8ffe0', 'hex'), Buffer.alloc(1_000_000)]);
  await expect(checkImage(bytes, 'image/jpeg')).rejects.toThrow('does not say how large');
  expect(turns()).toBeGreaterThan(1);
});
