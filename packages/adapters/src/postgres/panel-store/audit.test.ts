import { expect, test } from 'vitest';
import { requireSameVersion } from './audit.ts';

test.each(['the settings', 'the invoice'])('a version conflict names %s in a correct sentence', (what) => {
  expect(() => requireSameVersion(what, 1, 2)).toThrow(`Somebody else has changed ${what} meanwhile`);
});
