import { expect, test } from 'vitest';
import { formatBenchTable, parseBenchRow, type BenchRow } from './bench-table.ts';

const row: BenchRow = {
  what: 'join',
  unit: 's',
  median: 4.123,
  min: 4,
  max: 5,
  goal: 'at most 1.15 × bare',
  ok: false,
  baseline: { what: 'bare', median: 3.5 },
  ratio: 1.178,
};

test('a row comes back as it was printed, and other output is no row', () => {
  expect(parseBenchRow(JSON.stringify(row))).toEqual(row);
  for (const line of ['', 'clone 3 s', '{"what":', '{"name":"x","value":1}'])
    expect(parseBenchRow(line)).toBeUndefined();
});

test('a goal that is missed says so, and figures have three digits', () => {
  const [, cells] = formatBenchTable([row]);
  expect(cells).toEqual(['join', '4.12 s (4 – 5)', 'bare 3.5 s', '1.18', 'at most 1.15 × bare', 'MISSED']);
  const single: BenchRow = {
    what: 'bundle',
    unit: 'kB',
    median: 137.99,
    min: 137.99,
    max: 137.99,
    goal: 'x',
    ok: true,
  };
  expect(formatBenchTable([single])[1]).toEqual(['bundle', '138 kB', '', '', 'x', 'yes']);
});
