/** Tests a main whose data, WAL and state lie on one disk, which an error makes read-only. */
import { expect, test } from 'vitest';
import { makePerishableDisk, type PowerLossDisk } from '@proxpanel/testbed/ha/perishable-disk';
import { makePair } from '@proxpanel/testbed/pair';
import { startOrdinaryWork } from '../support/ordinary-work.ts';
import { waitUntilProtected } from '../support/protection.ts';

test('safety.md#read-only-disk: a main whose disk turns read-only is replaced', async () => {
  let disk: PowerLossDisk | undefined;
  await using pair = await makePair({
    environment: { AUTO_FAILOVER: 'true', DB_DOWN_AFTER_MS: '1000', FAILOVER_AFTER_MS: '120000' },
    control: true,
    prepare: async ({ workspace }) => {
      disk = await makePerishableDisk(workspace, 'one', 600);
    },
  });
  await using work = await startOrdinaryWork(pair);
  await waitUntilProtected([pair.onePanel, pair.otherPanel], { despiteWarnings: true, deadlineMs: 60_000 });
  await disk?.turnReadOnly();
  await work.waitForService(pair.other);
  expect(await work.findLostSales(pair.other)).toEqual([]);
}, 240_000);
