import { expect, test } from 'vitest';
import { nextToUpdate } from './next-update.ts';

const of = (main: string | null, ...others: (string | null)[]) =>
  nextToUpdate([
    { name: 'main', isMain: true, version: main },
    ...others.map((version, index) => ({ name: `secondary ${String(index + 1)}`, isMain: false, version })),
  ]);

test('an older server is updated next, and main comes last', () => {
  expect(of('2.1.0', '2.1.0+7.1a2b3c4d')).toBe('main');
  expect(of('2.4.1', '2.4.2')).toBe('main');
  expect(of('2.10.0', '2.9.0')).toBe('secondary 1');
  expect(of('2.1.0~950.1a2b3c4d', '2.1.0')).toBe('main');
  expect(of('2.4.1', '2.4.2', '2.4.1')).toBe('secondary 2');
});

test('servers with the same version, or an unknown one, need nothing', () => {
  expect([of('2.4.1', '2.4.1'), of('2.4.1', null), of(null)]).toEqual([null, null, null]);
});
