/** A fault that is not about one row ends the call. The row stays open, and is neither skipped nor written in part. */
import { expect, test } from 'vitest';
import type { StoredRow } from '@proxpanel/contracts/cluster/lost-rows';
import { Fault } from '@proxpanel/contracts/fault';
import { created } from '../../testing/main-with-lists.ts';
import { aSplit } from '../../testing/split-in-memory.ts';
import { requireList } from './read-lost-rows.ts';
import { settleRepeats } from './settle-repeats.ts';

const INVOICE = { id: '7', subscriber_id: '1', subscriber_name: 'anna', amount_minor: '5' };
const invoice = (more: Partial<StoredRow> = {}): StoredRow => created('invoices', INVOICE, { earlier: {}, ...more });

test.each([new Fault('READ_ONLY', 'Fenced.'), new Error('A bug.')])(
  '%s ends Add all and a look at the options',
  async (fault) => {
    const split = await aSplit([invoice()], {});
    split.world.tableParts['invoices'] = { check: () => Promise.reject(fault) };
    await expect(split.addAll()).rejects.toBe(fault);
    await expect(split.options(0)).rejects.toBe(fault);
    expect([split.world.tables['invoices'], split.world.added]).toEqual([[], []]);
  },
);

test('an invoice loses a subscriber whom main has deleted only if the journal lists it', async () => {
  const split = await aSplit(
    [created('invoices', INVOICE), created('invoices', { ...INVOICE, id: '8', amount_minor: '6' }, { earlier: {} })],
    {},
  );
  split.world.deletedSubscribers = ['1'];
  expect(await split.addAll({ preview: true })).toMatchObject({ added: { invoices: 1 }, skipped: [{ number: 1 }] });
});

test('a main that has shut its writes notes no repeated row', async () => {
  const split = await aSplit([invoice({ entries: ['e1'] })], {});
  split.world.origins.set('e1', '7');
  split.gate.writesAllowed = false;
  await expect(settleRepeats(split.context, requireList(split.context, split.id))).rejects.toMatchObject({
    code: 'READ_ONLY',
  });
  expect(split.world.added).toEqual([]);
});

test('the later of two answers for one row changes nothing, and says so', async () => {
  const split = await aSplit([invoice()], {});
  const first = await split.add(0);
  for (const answer of [{ keep: {} }, { if_duplicate: 'add' }, { instead: {} }])
    expect(await split.add(0, answer)).toMatchObject({ ...first, was_settled: true });
  expect(split.world.tables['invoices']).toEqual([INVOICE]);
});
