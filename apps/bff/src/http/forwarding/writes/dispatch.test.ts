import { Readable } from 'node:stream';
import { expect, onTestFinished, test } from 'vitest';
import { TempFile } from '@proxpanel/adapters/temp-file';
import type { RelayedReply, WriteRoute } from '@proxpanel/cluster/ports/forwarding-ports';
import { Fault } from '@proxpanel/contracts/fault';
import { RawReply } from '../../endpoints/raw-reply.ts';
import { relayDeps } from '../../testing/test-relay.ts';
import type { Job } from './attempt.ts';
import { createDispatcher, MAX_WAITING, type DispatchDeps } from './dispatch.ts';

const here = RawReply.text('here');
const lost = new Fault('OUTCOME_UNKNOWN', 'No reply.');
const unreachable = new Fault('MAIN_UNREACHABLE', 'Refused.');
const down = new Fault('DATABASE_DOWN', 'Stopped.');
const cutCommit = new Fault('DATABASE_DOWN', 'Stopped.', { reasons: [{ code: 'outcome_unknown', sentence: '' }] });

function reply(status: number, code?: string): RelayedReply {
  return { status, body: Buffer.from(JSON.stringify({ code })), contentType: '', headers: {}, position: 10n };
}

function job(changes: Partial<Job> = {}, body: Uint8Array | TempFile | string = '{}'): Job {
  const caller = { token: 't', address: '127.0.0.1', userAgent: '', host: '', isHttps: false };
  const request = { caller, method: 'POST', path: '/api/invoices', headers: {}, body };
  return {
    request,
    sessionExpiresAtMs: Infinity,
    signal: new AbortController().signal,
    runHere: async () => here,
    ...changes,
  };
}

/** Main gives these answers in turn, and then repeats the last. Only sleeping moves the clock. */
function secondary(answers: readonly (RelayedReply | Fault)[], changes: Partial<DispatchDeps> = {}) {
  const state = { nowMs: 0, sent: 0, route: 'main' as WriteRoute, replayed: 10n };
  const deps = relayDeps({
    clock: { steadyMs: () => state.nowMs, sleep: async (ms) => void (state.nowMs += ms) },
    route: () => state.route,
    replayPosition: async () => state.replayed,
    async send() {
      const answer = answers[state.sent++] ?? answers.at(-1) ?? unreachable;
      if (answer instanceof Fault) throw answer;
      return answer;
    },
    ...changes,
  });
  return { state, ...createDispatcher(deps) };
}

const statusOf = (answer: Promise<unknown>) =>
  answer.catch((error: unknown) => error).then((end) => (end as Fault | RawReply).status);

test.for([
  ['main takes writes again', [reply(503, 'READ_ONLY'), unreachable, reply(201)], 201],
  ['main stays away', [unreachable], 503],
  ['main is too old to know the caller', [reply(401, 'NOT_SIGNED_IN'), reply(201)], 503],
  ['a lost reply is repeated', [lost, reply(201)], 201],
  ['a lost reply was a refusal', [lost, reply(409, 'DUPLICATE')], 409],
  ['main stays away after a lost reply', [lost, unreachable], 504],
  ['main stays read-only after a cut commit', [reply(504, 'OUTCOME_UNKNOWN'), reply(503, 'READ_ONLY')], 504],
  ['an older main follows a lost reply', [lost, reply(401, 'NOT_SIGNED_IN')], 504],
  ['a proxy answers for main', [reply(503)], 504],
  ['a proxy has no route to main after a lost reply', [lost, reply(404)], 504],
] as const)('the status of a write when %s', async ([, answers, status]) => {
  expect(await statusOf(secondary(answers).write(job(), true))).toBe(status);
});

test('without a key, a write that may be saved is not repeated', async () => {
  expect(await statusOf(secondary([lost, reply(201)]).write(job(), false))).toBe(504);
});

async function importJob(): Promise<Job> {
  const file = await TempFile.from(Readable.from([Buffer.from('username\nanna')]));
  onTestFinished(() => file.close());
  return job({ isLong: true }, file);
}

test('an import gets minutes on main, and takes no place of the other writes', async () => {
  const limitsMs: number[] = [];
  const answer = Promise.withResolvers<RelayedReply>();
  const { write } = secondary([], { send: (_, timeoutMs) => (limitsMs.push(timeoutMs), answer.promise) });
  const jobs = [await importJob(), ...Array.from({ length: MAX_WAITING.writes }, () => job())];
  const statuses = Promise.all(jobs.map((each) => statusOf(write(each, false))));
  answer.resolve(reply(200));
  expect(new Set(await statuses)).toEqual(new Set([200]));
  expect(Math.max(...limitsMs)).toBeGreaterThan(600_000);
});

test('an import stops waiting for a main that this server has replaced', async () => {
  const listeners: (() => void)[] = [];
  const { state, write } = secondary([], {
    onRoleChange: (listener) => (listeners.push(listener), () => undefined),
    async send(_request, _timeoutMs, signal) {
      state.route = 'here';
      for (const listener of listeners) listener();
      signal.throwIfAborted();
      return reply(200);
    },
  });
  expect(await statusOf(write(await importJob(), false))).toBe(504);
});

test("a write outlasts main's wait for a slow secondary, but goes to a new main at once", async () => {
  const listeners: (() => void)[] = [];
  const calls: [string, number][] = [];
  let mainUrl = 'http://old';
  const { write } = secondary([], {
    mainUrl: () => mainUrl,
    onRoleChange: (listener) => (listeners.push(listener), () => undefined),
    async send(_request, timeoutMs, signal) {
      calls.push([mainUrl, timeoutMs]);
      mainUrl = 'http://new';
      for (const listener of listeners.splice(0)) listener();
      signal.throwIfAborted();
      return reply(201);
    },
  });
  expect(await statusOf(write(job(), true))).toBe(201);
  expect(calls).toEqual([
    ['http://old', 25_000],
    ['http://new', expect.any(Number)],
  ]);
});

test("an older main's empty 408 gets a sentence", async () => {
  await expect(secondary([reply(408)]).write(await importJob(), false)).rejects.toThrow('Nothing was saved');
});

test('a session that expires while it waits gets 401, so that the page renews it', async () => {
  const { write } = secondary([reply(401, 'NOT_SIGNED_IN')]);
  expect(await statusOf(write(job({ sessionExpiresAtMs: 0 }), true))).toBe(401);
});

test.for([down, cutCommit])('a write that the switchover interrupts goes to the new main', async (fault) => {
  const { state, write } = secondary([reply(201)]);
  state.route = 'here';
  const runHere = () => {
    state.route = 'main';
    return Promise.reject(fault);
  };
  expect(await statusOf(write(job({ runHere }), true))).toBe(201);
});

test('a write is dropped when its caller has left', async () => {
  const { state, write } = secondary([unreachable, reply(201)]);
  await statusOf(write(job({ signal: AbortSignal.abort() }), true));
  expect(state.sent).toBe(1);
});

test.for([
  [MAX_WAITING.writes, 1],
  [4, 15_000_000],
] as const)('only %i writes of %i bytes wait, and their places become free again', async ([count, bytes]) => {
  const { promise, resolve } = Promise.withResolvers<RelayedReply>();
  const { write } = secondary([], { send: () => promise });
  const sent = job({}, new Uint8Array(bytes));
  const waiting = Array.from({ length: count }, () => write(sent, true));
  await expect(write(sent, true)).rejects.toMatchObject({ details: { reasons: [{ code: 'queue_full' }] } });
  resolve(reply(201));
  await Promise.all(waiting);
  expect(await statusOf(write(sent, true))).toBe(201);
});

test.for([10n, null])('main answers reads until a write at position %s is replayed', async (position) => {
  const { state, write, read } = secondary([{ ...reply(201), position }, reply(200)]);
  state.replayed = 9n;
  await write(job(), true);
  expect(await read(job())).not.toBe(here);
  state.replayed = 10n;
  expect(await read(job())).toBe(here);
});

test('a secondary that is behind still answers reads when main is lost', async () => {
  const { state, write, read } = secondary([reply(201), unreachable]);
  state.replayed = 9n;
  await write(job(), true);
  expect(await read(job())).toBe(here);
});

test('when only main’s database is lost, a read is answered before the page gives up', async () => {
  const { state, write, read } = secondary([reply(201), reply(503, 'DATABASE_DOWN')]);
  state.replayed = 9n;
  await write(job(), true);
  expect(await read(job())).toBe(here);
  expect(state.nowMs).toBeLessThan(15_000);
});

test.for([true, false])('a read waits for the database only around a switchover (%s)', async (isSwitching) => {
  const { state, read } = secondary([], { isSwitching: () => isSwitching });
  const runHere = () => (state.nowMs < 500 ? Promise.reject(down) : Promise.resolve(here));
  expect(await read(job({ runHere })).catch((error: unknown) => error)).toBe(isSwitching ? here : down);
});
