import { expect, test } from 'vitest';
import { Fault } from '@proxpanel/contracts/fault';
import { aDivergedPair, patchMembership } from '../../testing/diverged-pair.ts';
import { divergence } from '../../testing/old-main-in-memory.ts';
import { addAllRows } from './add-all-rows.ts';
import { findParting } from './find-parting.ts';
import { keepLostRows } from './keep-lost-rows.ts';

test('a long WAL gets one preview, which cannot be added and ends with the whole list', async () => {
  await using pair = await aDivergedPair();
  const { context } = pair.old;
  expect(context.comparedRowFiles.list()).toEqual([]);
  await context.lostRowFiles.remove(pair.list.id);
  await patchMembership(pair.old, { divergence: { ...divergence, own_last_lsn: '1/0' } });
  const { read } = context.lostRows;
  context.lostRows.read = (options) =>
    options.end === options.fork ? read(options) : Promise.reject(new Fault('HOST_FAULT', 'Too slow.'));
  await expect(keepLostRows(context, context.ending)).rejects.toThrow('Too slow.');
  const parting = findParting(context);
  expect(parting).toMatchObject({
    lists: [],
    preview: { tables: [{ created: 1 }], gaps: [{ code: 'still_reading' }] },
  });
  const adding = addAllRows(pair.main.context, parting?.preview?.id ?? '', { preview: false, after: 0 }, 'rania');
  await expect(adding).rejects.toMatchObject({ code: 'NOT_FOUND' });

  context.lostRows.read = read;
  await keepLostRows(context, context.ending);
  expect(findParting(context)).not.toHaveProperty('preview');
  expect(pair.main.context.comparedRowFiles.list()).toEqual([parting?.preview]);
});
