import { expect, test } from 'vitest';
import {
  headlineAndRest,
  inFields,
  inTurn,
  quoteServer,
  say,
  withoutCommand,
  bytesInWords,
  durationInWords,
  measuredInWords,
  namesInWords,
  timeLeftInWords,
} from './say.ts';

test('a value is written by the unit at the end of its name, and kept as it is', () => {
  const values = { other: 'Tripoli', silent_ms: 12_000, pause_ms: 320, bytes: 1_200, node_id: 2, not_needed: null };
  const made = say('{other} ({node_id}): {silent_ms}, {pause_ms}, {bytes}.', values);
  expect(made.sentence).toBe('Tripoli (2): 12 s, 0.32 s, 1.2 kB.');
  const { not_needed: _, ...needed } = values;
  expect(made.said).toEqual([{ text: '{other} ({node_id}): {silent_ms}, {pause_ms}, {bytes}.', values: needed }]);
});

test('a time that is left is told without seconds, and a time that has passed with them', () => {
  const made = say('{left_ms}, {full_in_ms}, {silent_ms}', {
    left_ms: 631_000,
    full_in_ms: 631_000,
    silent_ms: 631_000,
  });
  expect(made.sentence).toBe('11 min, 11 min, 10 min 31 s');
});

test('the unit stands at the end of a name, whatever is before it', () => {
  const values = { copy_left_ms: 631_000, disk_full_in_ms: 631_000, longest_pause_ms: 320 };
  const made = say('{copy_left_ms}, {disk_full_in_ms}, {longest_pause_ms}', values);
  expect(made.sentence).toBe('11 min, 11 min, 0.32 s');
});

test('a value that another server did not send leaves its placeholder', () => {
  const heard = { sentence: 'Tripoli waits.', said: [{ text: '{other} waits.', values: {} }] };
  expect(headlineAndRest(heard)[0].sentence).toBe('{other} waits.');
});

test('names become a list', () => {
  expect(say('{others} wait.', { others: ['A', 'B', 'C'] }).sentence).toBe('A, B and C wait.');
});

test('a value may contain what looks like a placeholder', () => {
  expect(say('{actor} holds it: {reason}', { actor: '{reason}', reason: '$& {actor}' }).sentence).toBe(
    '{reason} holds it: $& {actor}',
  );
});

test('sentences after each other keep their own texts, and English without a text stays English', () => {
  const { sentence, said } = inTurn(say('It failed.'), null, '', 'Disk full.', { sentence: 'As before.' });
  expect(sentence).toBe('It failed. Disk full. As before.');
  expect(said).toEqual([{ text: 'It failed.', values: {} }, 'Disk full.', 'As before.']);
  expect(inTurn('Disk full.', null)).toEqual({ sentence: 'Disk full.' });
});

test('a phrase can be two fields of a record', () => {
  expect(inFields('detail', say('It failed.'))).toEqual({
    detail: 'It failed.',
    detail_said: [{ text: 'It failed.', values: {} }],
  });
  expect(inFields('detail', 'Disk full.')).toStrictEqual({ detail: 'Disk full.' });
});

test('the text with a command is taken out of a phrase, in both languages', () => {
  const command = 'psql -c "SELECT 1"';
  const phrase = inTurn(
    say('{other} waits.', { other: 'Tripoli' }),
    say('Run this here: {command}', { command }),
    'Now.',
  );
  expect(withoutCommand(phrase)).toEqual({
    rest: { sentence: 'Tripoli waits. Now.', said: [{ text: '{other} waits.', values: { other: 'Tripoli' } }, 'Now.'] },
    command,
  });
  expect(withoutCommand('Disk full.')).toEqual({ rest: { sentence: 'Disk full.' }, command: null });
});

test('a command that another server names must run on that server, not on the one that repeats it', () => {
  const told = inTurn(say('Its replay is paused.'), say('Run this here: {command}', { command: 'psql' }));
  expect(quoteServer('Tripoli', told).sentence).toBe(
    '"Tripoli" says: Its replay is paused. Run this on "Tripoli": psql',
  );
  expect(quoteServer('Tripoli', 'Disk full.').sentence).toBe('"Tripoli" says: Disk full.');
});

test('the first text of a phrase is its headline', () => {
  const [headline, rest] = headlineAndRest(inTurn(say('It failed.'), say('Nothing is lost.'), 'Disk full.'));
  expect([headline.sentence, rest.sentence]).toEqual(['It failed.', 'Nothing is lost. Disk full.']);
  expect(headlineAndRest('It failed. Disk full.').map(({ sentence }) => sentence)).toEqual([
    'It failed. Disk full.',
    '',
  ]);
});

test('a value may be a sentence itself, or a list with sentences', () => {
  const operation = say('a switchover');
  const busy = say('This server is busy with {operation}.', { operation });
  expect(busy.sentence).toBe('This server is busy with a switchover.');
  expect(busy.said).toMatchObject([{ values: { operation: { said: [{ text: 'a switchover' }] } } }]);
  expect(say('{names} wait.', { names: ['A', say('{count} more', { count: 2 })] }).sentence).toBe('A and 2 more wait.');
});

test.each([
  [0, '0 bytes'],
  [1, '1 byte'],
  [999, '999 bytes'],
  [1_000, '1.0 kB'],
  [9_999, '10.0 kB'],
  [10_000, '10 kB'],
  [1_260_000, '1.3 MB'],
  [52_428_800, '52 MB'],
  [7.5e12, '7.5 TB'],
  [9e18, '9000 PB'],
])('%d bytes', (bytes, words) => {
  expect(bytesInWords(bytes)).toBe(words);
});

test.each([
  [0, '0 s'],
  [430, '0.4 s'],
  [59_999, '59 s'],
  [119_999, '119 s'],
  [120_000, '2 min'],
  [150_000, '2 min 30 s'],
  [7_199_999, '119 min 59 s'],
  [7_200_000, '2 h'],
  [10_999, '10 s'],
  [28_680_000, '7 h 58 min'],
  [172_800_000, '2 days'],
  [259_080_000, '2 days 23 h'],
  [867_600_000, '10 days'],
])('%d ms', (durationMs, words) => {
  expect(durationInWords(durationMs)).toBe(words);
});

test('a time that is left has no seconds from two minutes on', () => {
  expect([59_999, 631_000, 7_198_000].map(timeLeftInWords)).toEqual(['59 s', '11 min', '2 h']);
});

test('a short measured time keeps two decimals', () => {
  expect([320, 999, 1_000, 1_940].map(measuredInWords)).toEqual(['0.32 s', '0.99 s', '1 s', '1.9 s']);
  expect(measuredInWords(150_000)).toBe('2 min 30 s');
});

test.each([
  [[], 'no server'],
  [['Beirut'], 'Beirut'],
  [['Beirut', 'Tripoli'], 'Beirut and Tripoli'],
  [['Beirut', 'Tripoli', 'Sidon'], 'Beirut, Tripoli and Sidon'],
])('names %j', (names, words) => {
  expect(namesInWords(names)).toBe(words);
});

test('a placeholder without a value or without its end stays as it is', () => {
  const text = '{a} {b} {a.';
  const made = say(text, { a: 1 } as never);
  expect(made).toStrictEqual({ sentence: '1 {b} {a.', said: [{ text, values: { a: 1 } }] });
});

test('only the end of a name says its unit', () => {
  expect(say('{left_ms_count}', { left_ms_count: 7 }).sentence).toBe('7');
});
