import { expect, test } from 'vitest';
import { PassThrough } from 'node:stream';
import { askLine } from './terminal.ts';

test.each([
  ['Ctrl-C', 'yes\x03'],
  ['Ctrl-D', '\x04'],
])('%s at a question cancels the command', async (_, keys) => {
  const input = new PassThrough();
  const answer = askLine({ input, output: new PassThrough(), terminal: true }, 'Go on?');
  input.write(keys);
  await expect(answer).rejects.toMatchObject({ code: 'CONFIRMATION_NEEDED' });
});
