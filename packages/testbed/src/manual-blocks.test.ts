import { expect, test } from 'vitest';
import { blockNamed, blocksIn } from './manual-blocks.ts';

test('reads the language, name and text of a block, also inside a list', () => {
  const page = '```\nplain\n```\n\n1. Run:\n\n   ```sh name=two-lines\n   one &&\n     two\n   ```\n';
  expect(blocksIn('a.md', page)).toEqual([
    { page: 'a.md', language: '', name: undefined, text: 'plain\n' },
    { page: 'a.md', language: 'sh', name: 'two-lines', text: 'one &&\n  two\n' },
  ]);
});

test('fails for an unknown name instead of returning an empty command', () => {
  expect(() => blockNamed('no-such-block')).toThrow('0 blocks named "no-such-block"');
});
