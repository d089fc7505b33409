import type { LostRowList, LostTable } from '@proxpanel/contracts/cluster/lost-rows';
import { expect, test } from 'vitest';
import type { LostRowFilesPort } from '../ports/lost-row-ports.ts';
import { countKeptRows } from './find-facts.ts';

const table = { name: 'subscribers', created: 2, changed: 1, deleted: 4 } as LostTable;
const takeover = { from_node_id: 1, writing_at: '2026-11-28T01:14:06.000Z' };

test('the rows of the old main count if their list was made since this failover', () => {
  const count = (nodeId: number, madeAt: string) => {
    const list = { node_id: nodeId, made_at: madeAt, tables: [table] } as unknown as LostRowList;
    return countKeptRows({ lostRowFiles: { list: () => [list] } as unknown as LostRowFilesPort }, { takeover });
  };
  expect(count(1, '2026-11-28T01:15:00.000Z')).toBe(7);
  expect(count(1, '2026-11-27T01:15:00.000Z')).toBe(0);
  expect(count(2, '2026-11-28T01:15:00.000Z')).toBe(0);
});
