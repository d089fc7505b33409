import { expect, test } from 'vitest';
import { shutdownRecordIn } from './control-data.ts';

test('a system identifier past 2^63 is the same in the control file and in SQL', () => {
  const text = [
    'Database system identifier:           11821773180760944009',
    'Database cluster state:               shut down',
    'Latest checkpoint location:           0/3000028',
    "Latest checkpoint's TimeLineID:       1",
  ].join('\n');
  const expected = { lsn: 0x3000028n, timeline: 1, systemIdentifier: '-6624970892948607607' };
  expect(shutdownRecordIn(text)).toEqual(expected);
});
