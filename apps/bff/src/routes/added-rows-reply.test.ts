import { expect, test } from 'vitest';
import { countTurns } from '@proxpanel/panel/testing/turns';
import { addedRowsReply } from './added-rows-reply.ts';

const row = { at: '2026-01-01T00:00:00.000Z', by: 'admin', new_key: null, missing_secrets: [] };

test.each([0, 1, 4_001])('%i added rows are the same JSON, with a turn of the event loop for 2 000', async (length) => {
  const reply = { added: Array.from({ length }, (_, number) => ({ ...row, number })), counts: { invoices: 1 } };
  const turns = countTurns();
  let text = '';
  for await (const piece of addedRowsReply(reply).chunks) text += piece;
  expect(text).toBe(JSON.stringify(reply));
  expect(turns()).toBeGreaterThanOrEqual(length / 2_000);
});
