import { expect, test } from 'vitest';
import { majorVersionOf } from '../versions/postgres-versions.ts';
import { sayRemedyOfDatabase } from './start-database.ts';

test('a dead PostgreSQL without a secondary can only be started', () => {
  expect(sayRemedyOfDatabase(1, null).sentence).toBe('Start it again; its log says why it ended.');
  expect(sayRemedyOfDatabase(1, 'Tripoli').sentence).toMatch(
    /Tripoli has not taken over, promote Tripoli on its page\.$/,
  );
  expect(sayRemedyOfDatabase(0, 'Tripoli').sentence).toMatch(/promote Tripoli\.$/);
});

test('a database that has not told its version counts as the one that comes with the panel', () => {
  expect([majorVersionOf(null), majorVersionOf(170_004)]).toEqual([15, 17]);
});
