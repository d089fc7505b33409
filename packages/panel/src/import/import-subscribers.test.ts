import { expect, onTestFinished, test } from 'vitest';
import type { ImportStore } from '../import-ports.ts';
import { createColumnSeal } from '../seal-column.ts';
import { importSubscribers } from './import-subscribers.ts';

test('the event loop goes on while a file is parsed, even if its source never waits', async () => {
  const bytes = Buffer.from(`username,expiry\n${'anna,03/04/2027\n'.repeat(5_000)}`);
  const imports: ImportStore = {
    readCatalog: () => Promise.resolve({ timeZone: 'UTC', services: [], resellers: [] }),
    transaction: () => Promise.reject(new Error('The question comes first.')),
  };
  let turns = 0;
  let next = setImmediate(function count() {
    turns += 1;
    next = setImmediate(count);
  });
  onTestFinished(() => clearImmediate(next));
  const turnsOfReads = new Set<number>();
  const read = (offset: number, length: number): Buffer => {
    turnsOfReads.add(turns);
    return bytes.subarray(offset, offset + length);
  };
  const report = await importSubscribers(
    { imports, seal: createColumnSeal(null) },
    { read, options: { dry_run: true, update: false }, actor: 'admin', owner: null, onProgress: () => undefined },
  );
  expect(report).toMatchObject({ outcome: 'question', header_row: 1, question: { option: 'date_order' } });
  expect(turnsOfReads.size).toBeGreaterThan(2);
});
