import type { ClusterEvent } from '@proxpanel/contracts/cluster/events';
import { expect, test } from 'vitest';
import { asCsv, asJson } from './event-file.ts';

const event: ClusterEvent = {
  id: '11111111-1111-4111-8111-111111111111',
  at: '2026-01-01T00:00:00.000Z',
  type: 'hold_set',
  node_id: 2,
  actor: '@karim',
  severity: 'warning',
  message: '=HYPERLINK("http://x")',
  rule: null,
  details: { reason: '-1, "UPS"\nfails' },
};

async function* inBatches(...batches: readonly (readonly ClusterEvent[])[]) {
  yield* batches;
}

async function textOf(pieces: AsyncIterable<string>): Promise<string> {
  let text = '';
  for await (const piece of pieces) text += piece;
  return text;
}

test('a spreadsheet runs nothing of the CSV, and its head stands there once', async () => {
  const names = new Map([[2, '+DC2']]);
  const text = await textOf(asCsv(inBatches([event], [{ ...event, node_id: 9 }]), names));
  expect(text.split('\r\n')).toEqual([
    'at,severity,type,server,actor,message,rule,details,id',
    `${event.at},warning,hold_set,'+DC2,'@karim,"'=HYPERLINK(""http://x"")",,"{""reason"":""-1, \\""UPS\\""\\nfails""}",${event.id}`,
    expect.stringMatching(/,9,'@karim,/),
    '',
  ]);
});

test('the JSON file is one array, also without any event', async () => {
  expect(JSON.parse(await textOf(asJson(inBatches([event, event], [event]))))).toEqual([event, event, event]);
  expect(JSON.parse(await textOf(asJson(inBatches([]))))).toEqual([]);
});
