/** Tests when a stop of PostgreSQL counts as done (docs/safety.md#control). PostgreSQL is in memory. */
import { Fault } from '@proxpanel/contracts/fault';
import { movingClock } from '@proxpanel/cluster/testing/moving-clock';
import pg from 'pg';
import { expect, test } from 'vitest';
import type { DatabasePool } from '../connections/pool.ts';
import { stopFromInside } from './stop-from-inside.ts';

const refused = Object.assign(new Error('connect ECONNREFUSED'), { code: 'ECONNREFUSED' });
const starting = Object.assign(new pg.DatabaseError('the database system is starting up', 0, 'error'), {
  code: '57P03',
});
const isDown = (cause: Error) => new Fault('DATABASE_DOWN', 'It does not answer.', { cause });

/** Creates a PostgreSQL that says `after` 200 ms after it was told to stop. `stop`: how the command itself ends. */
function aPostgres(after: () => string, stop: () => void = () => undefined) {
  const clock = movingClock({ bootId: 'boot', bootMs: 0, wallMs: 0 });
  const told: string[] = [];
  const query = async (text: string): Promise<object[]> => {
    await clock.runFor(1);
    if (!text.startsWith('COPY')) return [{ at: told.length > 0 && clock.steadyMs() > 200 ? after() : 'first' }];
    told.push(text);
    stop();
    return [];
  };
  const options: unknown[] = [];
  const session = (work: (session: object) => Promise<unknown>, how: unknown) => (
    options.push(how),
    work({ query, clock })
  );
  const pool = { clock, query, session } as unknown as DatabasePool;
  const end = new AbortController();
  return { clock, told, options, end, run: () => stopFromInside(pool, 5_000.5, end.signal) };
}

const fail = (error: Error) => () => {
  throw error;
};
/** Each run gets its own fault: Vitest changes an error with which a test has failed. */
const failWith = (cause: Error) => () => {
  throw isDown(cause);
};

test.each([
  ['it runs again', () => 'second'],
  ['nothing listens any more', failWith(refused)],
  ['it is starting again', failWith(starting)],
])('a stop ends when %s, also if the command’s own connection ended', async (_, after) => {
  const { clock, told, options, run } = aPostgres(after, fail(isDown(new Error('Connection terminated unexpectedly'))));
  await run();
  expect(clock.steadyMs()).toBeGreaterThan(200);
  // PostgreSQL ends this connection, so the pool must not use it again.
  expect(options).toEqual([{ discard: true }]);
  // The script beside PostgreSQL gets the limit as a whole number.
  expect(told.join()).toMatch(/proxpanel-stop-limit .* 5001 .*kill -INT/s);
});

test('a stop that fails at once is told, and so is a bug', async () => {
  const failed = aPostgres(() => 'first', fail(new Fault('HOST_FAULT', 'There is no shell.')));
  await expect(failed.run()).rejects.toThrow('There is no shell.');
  await expect(aPostgres(fail(new TypeError('A bug.'))).run()).rejects.toThrow('A bug.');
});

test('a PostgreSQL that only does not answer has not ended; the stop gives up 30 s after its limit', async () => {
  const { clock, run } = aPostgres(fail(isDown(new Error('timeout'))));
  await expect(run()).rejects.toMatchObject({ code: 'HOST_FAULT' });
  expect(Math.round(clock.steadyMs() / 1_000)).toBe(35);
});

test('a stop that is called off before it begins stops nothing, and later the caller waits no longer', async () => {
  const early = aPostgres(() => 'first');
  early.end.abort(new Error('Called off.'));
  await expect(early.run()).rejects.toThrow('Called off.');
  expect(early.told).toEqual([]);
  const late = aPostgres(() => 'first');
  const stopped = late.run();
  await late.clock.runFor(1_000);
  late.end.abort(new Error('Called off.'));
  await expect(stopped).rejects.toThrow('Called off.');
  expect(late.clock.steadyMs()).toBeLessThan(1_100);
});
