import { expect, test } from 'vitest';
import { keepsMuchWal, slotsToRelease, type SlotFacts } from './release-slots.ts';

const GB = 1_000_000_000n;
const slot = (name: string, atGb: bigint, isAbsent = true) => ({ name, restartLsn: atGb * GB, isAbsent });
const spacious = { freeBytes: 1.1e9, usedPercent: 99 };
const facts: SlotFacts = {
  disk: { freeBytes: 9e8, usedPercent: 99 },
  oldestLsn: GB,
  keptFromLsn: 50n * GB,
  recycledBytes: 0,
  burstBytes: 0,
  slots: [slot('a', 1n)],
};

test.each<[string, Partial<SlotFacts>, string[]]>([
  ['the disk is nearly full', {}, ['a']],
  ['the disk is full', { disk: { freeBytes: 0, usedPercent: 100 } }, ['a']],
  ['there is space', { disk: spacious }, []],
  ['a small disk has space', { disk: { freeBytes: 3e8, usedPercent: 90 } }, []],
  ['exactly the reserve is free', { disk: { freeBytes: 1e9, usedPercent: 99 } }, []],
  ['a release just doubles the space', { keptFromLsn: GB + 900_000_000n }, ['a']],
  ['a burst would fill the space', { disk: spacious, burstBytes: 1e9 }, ['a']],
  ['recycled files take the next WAL', { recycledBytes: 5e8 }, []],
  ['the slot is active or foreign', { slots: [slot('a', 1n, false)] }, []],
  ['another program keeps the same WAL', { slots: [slot('a', 1n), slot('backup', 1n, false)] }, []],
  ['another program keeps only newer WAL', { slots: [slot('backup', 9n, false), slot('a', 1n)] }, ['a']],
  ['the archiver keeps most of it', { keptFromLsn: GB + GB / 2n }, []],
  ['the member has only just left', { slots: [slot('a', 50n)] }, []],
  ['two members left together', { slots: [slot('a', 1n), slot('b', 1n)] }, ['a', 'b']],
  ['one of two is enough', { slots: [slot('b', 20n), slot('a', 1n)] }, ['a']],
])('safety.md#absent-members: %s', (_, changes, released) => {
  expect(slotsToRelease({ ...facts, ...changes })).toEqual(released);
});

test('the warning begins at a quarter of the free space', () => {
  expect([keepsMuchWal(9e8, 4e9), keepsMuchWal(1e9, 4e9), keepsMuchWal(1e6, 0)]).toEqual([false, true, false]);
});
