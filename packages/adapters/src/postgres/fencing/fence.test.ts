/** Tests a fence beside a promotion that ends at the worst moment (docs/safety.md#fence). PostgreSQL is in memory. */
import pg from 'pg';
import { expect, test, vi } from 'vitest';
import { testClock } from '@proxpanel/cluster/testing/test-clock';
import type { DatabasePool } from '../connections/pool.ts';
import { movingClock } from '@proxpanel/cluster/testing/moving-clock';
import { Fault } from '@proxpanel/contracts/fault';
import { cancelPromotion, fence, untilInRecovery } from './fence.ts';

/** Creates a standby without standby.signal. Its promotion ends directly before or after the command at `promotedAt`. */
function aStandby(promotedAt: number, when: 'before' | 'after') {
  const server = { inRecovery: true, hasSignal: false, commands: 0 };
  const endPromotion = (moment: typeof when): void => {
    if (server.commands === promotedAt && when === moment)
      Object.assign(server, { inRecovery: false, hasSignal: false });
  };
  const answer = (text: string): object[] => {
    if (text.includes('pg_stat_file')) return [{ there: server.hasSignal }];
    if (!text.startsWith('COPY')) return [{ in_recovery: server.inRecovery, restarts: true }];
    server.hasSignal = true;
    if (!text.includes('kill -9')) return [];
    server.inRecovery = true;
    throw new Error('Connection terminated unexpectedly');
  };
  const query = async (text: string): Promise<object[]> => {
    server.commands += 1;
    endPromotion('before');
    try {
      return answer(text);
    } finally {
      endPromotion('after');
    }
  };
  const session = (work: (session: object) => Promise<unknown>) => work({ query });
  return { server, pool: { clock: testClock(), query, session } as unknown as DatabasePool };
}

// Commands: is it in recovery? is the file there? write the file.
test.each([
  [1, 'before'],
  [1, 'after'],
  [2, 'after'],
  [3, 'after'],
] as const)(
  'safety.md#fence: PostgreSQL is in recovery afterwards, if a promotion ends at command %i, %s it',
  async (at, when) => {
    const { server, pool } = aStandby(at, when);
    await fence(pool, () => 'psql', new AbortController().signal);
    expect(server).toMatchObject({ inRecovery: true, hasSignal: true });
  },
);

/** Creates a main. `afterKill`: its answers after the kill, one by one; the last one stays. `kill`: what the kill does. */
function aMain(afterKill: readonly boolean[], { restarts = true, kill = 'Connection terminated unexpectedly' } = {}) {
  const left = [...afterKill];
  const server = { kills: 0, isSeenInRecovery: false };
  const query = async (text: string): Promise<object[]> => {
    if (text.startsWith('COPY')) {
      server.kills += 1;
      throw new Error(kill);
    }
    if (server.kills === 0) return [{ in_recovery: false, restarts }];
    const inRecovery = (left.length > 1 ? left.shift() : left[0]) ?? false;
    server.isSeenInRecovery ||= inRecovery;
    return [{ in_recovery: inRecovery }];
  };
  const session = (work: (session: object) => Promise<unknown>) => work({ query });
  const pool = { clock: testClock(), query, session } as unknown as DatabasePool;
  return { server, run: () => fence(pool, () => 'psql', new AbortController().signal) };
}

test('safety.md#fence: nobody says that writes are shut before PostgreSQL is in recovery', async () => {
  const { server, run } = aMain([false, false, true]);
  await run();
  expect(server).toEqual({ kills: 1, isSeenInRecovery: true });
});

test('safety.md#fence: a PostgreSQL that would not start again is not killed, and a kill that fails is told at once', async () => {
  const off = aMain([true], { restarts: false });
  await expect(off.run()).rejects.toMatchObject({ code: 'BLOCKED' });
  expect(off.server.kills).toBe(0);
  await expect(aMain([false], { kill: 'No space left on device' }).run()).rejects.toThrow('No space left');
});

interface Promoted {
  readonly restarts?: boolean;
  readonly isPromoted?: boolean;
  readonly down?: 'DATABASE_DOWN' | 'INTERNAL';
}

/**
 * Creates a standby that was told to be promoted. It has the order in a file, and forgets it only by a restart without that
 * file. The restart takes 500 ms. `isPromoted`: the promotion has just ended.
 */
function aPromotedStandby({ restarts = true, isPromoted = false, down = 'DATABASE_DOWN' }: Promoted = {}) {
  const clock = movingClock({ bootId: 'boot', bootMs: 0, wallMs: 0 });
  const server = { hasOrder: true, inRecovery: !isPromoted, hasSignal: false, kills: 0, upAtMs: 0 };
  const options: unknown[] = [];
  const query = async (text: string): Promise<object[]> => {
    await clock.runFor(1);
    if (clock.steadyMs() < server.upAtMs) throw new Fault(down, 'PostgreSQL is starting.');
    if (text.includes('pg_stat_file')) return [{ there: server.hasSignal }];
    if (!text.startsWith('COPY')) return [{ in_recovery: server.inRecovery, restarts }];
    if (text.includes('rm -f promote')) server.hasOrder = false;
    else server.hasSignal = true;
    if (!text.includes('kill -9')) return [];
    Object.assign(server, { kills: server.kills + 1, upAtMs: clock.steadyMs() + 500 });
    // Without standby.signal it would come up writable. A promotion that has ended has removed it.
    server.inRecovery = server.hasSignal && !(isPromoted && server.kills === 1);
    throw new Error('Connection terminated unexpectedly');
  };
  const session = (work: (session: object) => Promise<unknown>, how: unknown) => (options.push(how), work({ query }));
  const pool = { clock, query, session } as unknown as DatabasePool;
  return { server, clock, options, cancel: (signal: AbortSignal) => cancelPromotion(pool, () => 'psql', signal), pool };
}

const { signal } = new AbortController();

test.each([
  [false, 1],
  [true, 2],
])(
  'safety.md#promotion: a promotion that is called off leaves a standby, also if it has ended (%s)',
  async (isPromoted, kills) => {
    const { server, options, cancel } = aPromotedStandby({ isPromoted });
    await cancel(signal);
    expect(server).toMatchObject({ hasOrder: false, inRecovery: true, hasSignal: true, kills });
    // The kill has ended this connection, so the pool must not use it again.
    expect(options).toContainEqual({ discard: true });
  },
);

test('safety.md#promotion: a promotion is not called off if that would stop PostgreSQL for good, or if the caller has ended', async () => {
  const off = aPromotedStandby({ restarts: false });
  await expect(off.cancel(signal)).rejects.toMatchObject({ code: 'BLOCKED' });
  const ended = aPromotedStandby();
  await expect(ended.cancel(AbortSignal.abort(new Error('It ends.')))).rejects.toThrow('It ends.');
  await expect(fence(ended.pool, () => 'psql', AbortSignal.abort(new Error('It ends.')))).rejects.toThrow('It ends.');
  expect([off.server.kills, ended.server.kills]).toEqual([0, 0]);
  await expect(aPromotedStandby({ down: 'INTERNAL' }).cancel(signal)).rejects.toMatchObject({ code: 'INTERNAL' });
});

test('safety.md#fence: a standby that has its standby.signal is left alone', async () => {
  const { server, options, pool } = aPromotedStandby();
  server.hasSignal = true;
  await fence(pool, () => 'psql', signal);
  expect([server.kills, options]).toEqual([0, []]);
});

/** Creates a main that never gets into recovery after the kill. `answer`: what it says then. */
function aStuckMain(answer: () => object[]) {
  const clock = movingClock({ bootId: 'boot', bootMs: 0, wallMs: 0 });
  let kills = 0;
  const query = async (text: string): Promise<object[]> => {
    await clock.runFor(1);
    if (text.startsWith('COPY')) {
      kills += 1;
      throw new Error('Connection terminated unexpectedly');
    }
    return kills === 0 ? [{ in_recovery: false, restarts: true }] : answer();
  };
  const session = (work: (session: object) => Promise<unknown>) => work({ query });
  const run = (until: AbortSignal) => fence({ clock, query, session } as unknown as DatabasePool, () => 'psql', until);
  return { clock, run };
}

test.each([
  ['it still takes writes', () => [{ in_recovery: false }]],
  ['It is starting.', () => expect.fail('It is starting.')],
])(
  'safety.md#fence: a fence that has no effect is told after 60 s, with what was seen last: %s',
  async (seen, answer) => {
    const { clock, run } = aStuckMain(answer);
    await expect(run(signal)).rejects.toMatchObject({
      code: 'HOST_FAULT',
      message: `PostgreSQL was not in recovery 60 s after its writes were shut: ${seen}`,
    });
    expect(Math.round(clock.steadyMs() / 1_000)).toBe(60);
  },
);

test('safety.md#fence: a caller that ends does not wait for the rest of the fence', async () => {
  const { clock, run } = aStuckMain(() => [{ in_recovery: false }]);
  const end = new AbortController();
  const fenced = run(end.signal);
  await clock.runFor(1_000);
  end.abort(new Error('It ends.'));
  await expect(fenced).rejects.toThrow('It ends.');
  expect(clock.steadyMs()).toBeLessThan(1_100);
});

test('safety.md#fence: a backend that outlives its own kill is told, because PostgreSQL still takes writes', async () => {
  const query = async (text: string) => (text.startsWith('COPY') ? [] : [{ in_recovery: false, restarts: true }]);
  const session = (work: (session: object) => Promise<unknown>) => work({ query });
  const pool = { clock: testClock(), query, session } as unknown as DatabasePool;
  await expect(fence(pool, () => 'psql', signal)).rejects.toMatchObject({ code: 'HOST_FAULT' });
});

test.each([
  ['in recovery', 'on', undefined],
  ['writable', 'off', expect.objectContaining({ code: 'HOST_FAULT' }) as unknown],
])(
  'safety.md#cannot-save: a PostgreSQL without room for a session tells a WAL sender that it is %s',
  async (_, hotStandby, outcome) => {
    const rows = [{ in_hot_standby: hotStandby, xlogpos: '0/3000028' }];
    using _connect = vi.spyOn(pg.Client.prototype, 'connect').mockResolvedValue(undefined);
    using _query = vi.spyOn(pg.Client.prototype, 'query').mockResolvedValue({ rows } as never);
    const clock = movingClock({ bootId: 'boot', bootMs: 0, wallMs: 0 });
    const query = () => Promise.reject(new pg.DatabaseError('could not write init file', 0, 'error'));
    const pool = { clock, query, targets: () => [{}] } as unknown as DatabasePool;
    const waiting = untilInRecovery(pool, 1_000, signal).catch((error: unknown) => error);
    await clock.runFor(2_000);
    expect(await waiting).toEqual(outcome);
  },
);
