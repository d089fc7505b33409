/** After going back, the lists change places (docs/safety.md#going-back). The old main, node 2, is main again. */
import { expect, test } from 'vitest';
import type { LostRowList } from '@proxpanel/contracts/cluster/lost-rows';
import type { LostRowFilesPort } from '../../ports/lost-row-ports.ts';
import { aDivergedPair, patchMembership } from '../../testing/diverged-pair.ts';
import { created } from '../../testing/main-with-lists.ts';
import { promotion } from '../../testing/old-main-in-memory.ts';
import { findRow } from './read-lost-rows.ts';
import { swapLists } from './swap-lists.ts';

const ROW = created('invoices', { id: '7' });

async function store(files: LostRowFilesPort, list: LostRowList): Promise<void> {
  await files.begin(list.id);
  await files.append(list.id, [ROW]);
  await files.finish(list);
}

test('the former main’s rows become lost rows with the promotion, and older lists stay', async () => {
  await using pair = await aDivergedPair();
  const { context } = pair.old;
  const { lostRowFiles: lost, comparedRowFiles: compared } = context;
  const older = { ...pair.list, id: 'older', fork_lsn: '0/2000000' };
  const formerMains = { ...pair.list, id: 'a3f0c1de-0000-4000-8000-000000000009', node_id: 1 };
  await store(lost, older);
  await store(compared, formerMains);
  await swapLists(context);
  expect([lost.list(), compared.list()]).toEqual([[older, pair.list], [formerMains]]);

  await patchMembership(pair.old, { promotions: [{ ...promotion, promotion_id: formerMains.id }] });
  await swapLists(context);
  expect(lost.list()).toEqual([formerMains, older]);
  expect(await findRow(context, formerMains, 0)).toMatchObject(ROW);
  expect(compared.list()).toEqual([{ ...pair.list, id: expect.any(String) as string }]);
});

test('the former main’s rows are kept also if the new main has no list any more', async () => {
  await using pair = await aDivergedPair();
  const { lostRowFiles: lost, comparedRowFiles: compared } = pair.old.context;
  const formerMains = { ...pair.list, id: promotion.promotion_id, node_id: 1 };
  await lost.remove(pair.list.id);
  await store(compared, formerMains);
  await patchMembership(pair.old, { promotions: [promotion] });
  await swapLists(pair.old.context);
  expect([lost.list(), compared.list()]).toEqual([[formerMains], []]);
});
