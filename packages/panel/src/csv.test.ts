import { stringify } from 'csv-stringify/sync';
import { expect, test } from 'vitest';
import { csvFile, csvLines } from './csv.ts';
import { countTurns } from './testing/turns.ts';

test('no part of a text becomes a formula, also where semicolons part the cells', () => {
  const rows = [['=1+1', 'x;=1+1', 'x\n@y', 'a-b; c=d', null, 'a\r\n\r\nb']];
  expect(csvLines(rows)).toBe(`'=1+1,x;'=1+1,"x\n'@y",a-b; c=d,,"a\r\n\r\nb"\r\n`);
});

test('the wide forms of these characters begin no formula either', () => {
  for (const sign of '＝＋－＠') expect(csvLines([[`${sign}1+1`, `x;${sign}1`]])).toBe(`'${sign}1+1,x;'${sign}1\r\n`);
});

test('cells are quoted as a CSV library quotes them', () => {
  const parts = ['', 'a', ' ', '"', ',', ';', "'", '\\', '\t', '\r', '\n', 'ع'];
  const rows = parts.flatMap((first) =>
    parts.map((second) => [`x${first}${second}`, `${first.trim()}${second.trim()}`, 1.5]),
  );
  expect(csvLines(rows)).toBe(stringify(rows, { record_delimiter: '\r\n', quoted_match: /[\r\n]/ }));
  expect(csvLines([[-1, 0, true, false]])).toBe("'-1,0,true,false\r\n");
});

test('a file without rows still names its columns, and a database that is down sends no part of a file', async () => {
  async function* noRows(fault?: Error): AsyncGenerator<{ id: number }[]> {
    if (fault !== undefined) throw fault;
    yield* [];
  }
  expect(await csvFile(['id'], noRows()).next()).toEqual({ done: false, value: 'id\r\n' });
  await expect(csvFile(['id'], noRows(new Error('down'))).next()).rejects.toThrow('down');
});

test('the event loop gets turns within a batch of long texts', async () => {
  const notes = Array.from({ length: 200 }, (_, index) => `${String(index)}${';='.repeat(500)}`);
  async function* batches(): AsyncGenerator<{ note: string }[]> {
    yield* [notes.map((note) => ({ note }))];
  }
  const turns = countTurns();
  let text = '';
  for await (const piece of csvFile(['note'], batches())) text += piece;
  expect(text).toBe(csvLines([['note'], ...notes.map((note) => [note])]));
  expect(turns()).toBeGreaterThanOrEqual(4);
});
