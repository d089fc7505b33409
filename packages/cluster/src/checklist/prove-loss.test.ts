import type { LostRowList } from '@proxpanel/contracts/cluster/lost-rows';
import { expect, test } from 'vitest';
import type { LostRowFilesPort } from '../ports/lost-row-ports.ts';
import { findOldMainsRows } from './prove-loss.ts';

const takeover = { from_node_id: 1, writing_at: '2026-11-28T01:14:06.000Z' };

test('the rows of the old main count if their list was made since this failover', () => {
  const isFound = (nodeId: number, madeAt: string) => {
    const list = { node_id: nodeId, made_at: madeAt } as unknown as LostRowList;
    return findOldMainsRows({ lostRowFiles: { list: () => [list] } as unknown as LostRowFilesPort }, takeover) === list;
  };
  expect(isFound(1, '2026-11-28T01:15:00.000Z')).toBe(true);
  expect(isFound(1, '2026-11-27T01:15:00.000Z')).toBe(false);
  expect(isFound(2, '2026-11-28T01:15:00.000Z')).toBe(false);
});
