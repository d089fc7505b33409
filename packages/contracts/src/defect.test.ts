import { expect, test, vi } from 'vitest';
import { z } from 'zod';
import { Defect, errorFields, isDefect, logIfDefect } from './defect.ts';
import { Fault } from './fault.ts';

function thrownBy(work: () => unknown): unknown {
  try {
    work();
  } catch (error) {
    return error;
  }
  throw new Error('Nothing was thrown.');
}

const cycle = new Error('cycle');
cycle.cause = cycle;

test.each([
  ['an unknown name', new ReferenceError('x is not defined')],
  ['a use of undefined', thrownBy(() => Object.keys(undefined as never))],
  ['an invalid date', thrownBy(() => new Date(NaN).toISOString())],
  ['a wrong argument for Node', thrownBy(() => Buffer.from(undefined as never))],
  ['a broken assertion', new Defect('No row holds.')],
  ['a wrapped ReferenceError', new Fault('HOST_FAULT', 'Failed.', { cause: new ReferenceError('x') })],
])('%s is a defect', (_, error) => {
  const log = { warn: vi.fn() };
  logIfDefect(log, error, 'failed');
  expect(log.warn.mock.calls).toMatchObject([[{ err: error }, 'failed']]);
});

test.each([
  ['a Fault', new Fault('DATABASE_DOWN', 'Down.')],
  ["a driver's plain Error", new Error('Connection terminated unexpectedly')],
  ['a failed fetch', new TypeError('fetch failed', { cause: new Error('other side closed') })],
  ['an abort', thrownBy(() => AbortSignal.abort().throwIfAborted())],
  ['garbage JSON', thrownBy(() => JSON.parse('<html>'))],
  ['JSON of another form', thrownBy(() => z.string().parse(1))],
  ['a bad URL', thrownBy(() => new URL('no url'))],
  ['a truncated packet', thrownBy(() => Buffer.alloc(1).readUInt32BE())],
  ["a parser's wrapped refusal", new Fault('INVALID_REQUEST', 'Bad zone.', { cause: new RangeError('zone') })],
  ['a cycle of causes', cycle],
  ['a thrown text', 'stopped'],
])('%s is no defect', (_, error) => {
  const log = { warn: vi.fn() };
  logIfDefect(log, error, 'failed');
  expect([isDefect(error), Object.keys(errorFields(error)), log.warn.mock.calls]).toEqual([false, ['reason'], []]);
});
