import { expect, test, vi } from 'vitest';
import { Fault } from '@proxpanel/contracts/fault';
import type { CoaAnswer } from '@proxpanel/contracts/radius/coa';
import type { Batch, CoaQueue, Sending } from '../coa-ports.ts';
import { createSender } from './sender.ts';

const ACK: CoaAnswer = { outcome: 'ack', error_cause: null };
const { signal } = new AbortController();

function batchOf(source: string): Batch {
  const target = { routerId: 1, address: source, port: 3799, sealedSecret: Buffer.from('sealed') };
  return {
    source,
    target,
    requests: [{ radacctid: 1, turn: 0, username: 'a', sessionId: 's', framedIp: null, rate: null }],
  };
}

function aSender(sources: readonly string[], open = () => 'secret') {
  const world = { takesWrites: true, bootMs: 0 };
  const sendings: (Sending & { answer(): Promise<void> })[] = [];
  const queue = {
    backlog: vi.fn<CoaQueue['backlog']>(() => Promise.resolve({ isOn: true, needsPlan: false, hasDue: true })),
    plan: () => Promise.resolve({ heldCount: 0, hasMore: true }),
    take: vi.fn<CoaQueue['take']>((busy) =>
      Promise.resolve(sources.filter((each) => !busy.some(({ source }) => source === each)).map(batchOf)),
    ),
    record: vi.fn<CoaQueue['record']>(() => Promise.resolve()),
    countOverdue: vi.fn<CoaQueue['countOverdue']>(() => Promise.resolve(0)),
    prune: () => Promise.resolve(),
  };
  const warn = vi.fn();
  const sender = createSender({
    queue,
    send(sending) {
      const { promise, resolve } = Promise.withResolvers<CoaAnswer[]>();
      sendings.push({ ...sending, answer: () => new Promise((done) => setImmediate(done, resolve([ACK]))) });
      return promise;
    },
    seal: { open },
    takesWrites: () => world.takesWrites,
    bootMs: () => world.bootMs,
    log: { warn },
  });
  return { world, sendings, queue, sender, warn, tick: () => sender.tick(signal) };
}

test('a server that takes no writes does not even read the queue', async () => {
  const { world, queue, tick } = aSender(['10.0.0.1']);
  world.takesWrites = false;
  await tick();
  expect(queue.backlog).not.toHaveBeenCalled();
});

test('a batch stops when its server loses writes, and its answers are left to the next main', async () => {
  const { world, sendings, queue, tick } = aSender(['10.0.0.1']);
  await tick();
  expect(sendings[0]?.maySend(false)).toBe(true);
  world.takesWrites = false;
  expect([sendings[0]?.maySend(false), sendings[0]?.maySend(true)]).toEqual([false, false]);
  await sendings[0]?.answer();
  await tick();
  expect(queue.record).not.toHaveBeenCalled();
});

test('nothing is sent on an old check', async () => {
  const { world, sendings, tick } = aSender(['10.0.0.1']);
  await tick();
  world.bootMs = 3_000;
  expect([sendings[0]?.maySend(false), sendings[0]?.maySend(true)]).toEqual([false, true]);
  world.bootMs = 8_000;
  expect(sendings[0]?.maySend(true)).toBe(false);
});

test('a slow router holds up no other, and gets no second batch', async () => {
  const { sendings, tick } = aSender(['10.0.0.1', '10.0.0.2']);
  await tick();
  await sendings[1]?.answer();
  await tick();
  expect(sendings.map(({ target }) => target.address)).toEqual(['10.0.0.1', '10.0.0.2', '10.0.0.2']);
});

test('answers that could not be stored are kept, and nothing is sent twice meanwhile', async () => {
  const { sendings, queue, tick } = aSender(['10.0.0.1']);
  await tick();
  await sendings[0]?.answer();
  queue.record.mockRejectedValueOnce(new Fault('DATABASE_DOWN', 'away'));
  await expect(tick()).rejects.toThrow('away');
  expect(sendings).toHaveLength(1);
  await tick();
  expect(queue.record).toHaveBeenLastCalledWith([expect.objectContaining({ answers: [ACK] })]);
});

test('a secret that cannot be opened counts as no answer', async () => {
  const { queue, tick } = aSender(['10.0.0.1'], () => {
    throw new Fault('NOT_AVAILABLE', 'another key');
  });
  await tick();
  await tick();
  expect(queue.record).toHaveBeenCalledWith([
    expect.objectContaining({ answers: [{ outcome: 'no_answer', error_cause: null }] }),
  ]);
});

test('a bulk change is planned without the usual pauses', async () => {
  const { queue, sender, tick } = aSender([]);
  queue.backlog.mockResolvedValue({ isOn: true, needsPlan: true, hasDue: false });
  await tick();
  expect(sender.pauseMs(1_000)).toBe(10);
});

test('reports each minute in which the overdue requests do not become fewer', async () => {
  const { world, queue, sender, tick } = aSender([]);
  const reported: (string | undefined)[] = [];
  for (const count of [0, 90, 90, 40, 41]) {
    queue.countOverdue.mockResolvedValue(count);
    world.bootMs += 60_000;
    await tick();
    reported.push(sender.failure()?.message.match(/does not shrink\D+(\d+)/)?.[1]);
  }
  expect(reported).toEqual([undefined, '90', '90', undefined, '41']);
  world.takesWrites = false;
  await tick();
  expect(sender.failure()).toBeUndefined();
});
