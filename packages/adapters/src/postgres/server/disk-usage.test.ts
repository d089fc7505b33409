import { expect, test } from 'vitest';
import { parseDisks } from './disk-usage.ts';

test("root's reserve is not free, and a file system may have no number of inodes", () => {
  expect(parseDisks('4096 1000 600 400 200 20;\n1024 1000 0 0 0 0;   ')).toEqual({
    data: { usedPercent: 50, freeBytes: 1_638_400, inodes: { usedPercent: 90, free: 20 } },
    wal: { usedPercent: 100, freeBytes: 0 },
  });
});

test('the fullest tablespace counts, by its bytes or its inodes', () => {
  const lines = ['', '', '1 100 20 20 100 99;', '1 100 90 90 100 10;', '1 100 50 50 100 1'];
  expect(parseDisks(lines.join('\n')).tablespace).toMatchObject({ usedPercent: 10, inodes: { free: 10 } });
});

test('unreadable output and a file system without a size give no figures', () => {
  expect(parseDisks('stat: cannot read\n4096 0 0 0 0 0;')).toEqual({ data: null, wal: null });
});
