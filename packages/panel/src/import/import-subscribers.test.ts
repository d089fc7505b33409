import { expect, test } from 'vitest';
import type { ImportStore } from '../import-ports.ts';
import { createColumnSeal } from '../seal-column.ts';
import { countTurns } from '../testing/turns.ts';
import { importSubscribers } from './import-subscribers.ts';

test('the event loop goes on while a file is parsed, even if its source never waits', async () => {
  const bytes = Buffer.from(`username,expiry\n${'anna,03/04/2027\n'.repeat(5_000)}`);
  const imports: ImportStore = {
    readCatalog: () => Promise.resolve({ timeZone: 'UTC', nowMs: 0, services: [], resellers: [] }),
    readJournal: () => Promise.resolve(null),
    transaction: () => Promise.reject(new Error('The question comes first.')),
  };
  const turns = countTurns();
  const turnsOfReads = new Set<number>();
  const read = (offset: number, length: number): Buffer => {
    turnsOfReads.add(turns());
    return bytes.subarray(offset, offset + length);
  };
  const report = await importSubscribers(
    { imports, seal: createColumnSeal(null), awaitCopy: () => Promise.resolve(true) },
    {
      read,
      options: { dry_run: true, update: false },
      actor: 'admin',
      owner: null,
      mayOmitService: true,
      onProgress: () => undefined,
    },
  );
  expect(report).toMatchObject({ outcome: 'question', header_row: 1, question: { option: 'date_order' } });
  expect(turnsOfReads.size).toBeGreaterThan(2);
});
