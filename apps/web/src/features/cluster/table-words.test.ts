import type { RowTally } from '@proxpanel/contracts/cluster/row-tally';
import { namesInWords } from '@proxpanel/contracts/messages/say';
import { sayRows } from '@proxpanel/failover/health/missing-rows';
import { expect, test } from 'vitest';
import { rowsText } from './table-words.ts';

test.each<RowTally>([
  { subscribers: 1, renewals: 1, invoices: 1, payments: 1, changes: 2, sessions: 1, others: 3 },
  { subscribers: 2, renewals: 3, invoices: 4, payments: 5, changes: 9, sessions: 7, others: 19 },
  { subscribers: 0, payments: 0, changes: 0, others: 2 },
])('the page words a count as the headline does: %j', (tally) => {
  expect(rowsText(tally)).toBe(namesInWords(sayRows(tally).map(({ sentence }) => sentence)));
});
