/** Tests that the work of an operation begins only after the operation is on disk, so that a restart can go on with it. */
import { Fault } from '@proxpanel/contracts/fault';
import { say } from '@proxpanel/contracts/messages/say';
import { expect, onTestFinished, test, vi } from 'vitest';
import { aServerInMemory, type OtherAnswers } from '../testing/server-in-memory.ts';
import { beginOperation, beginPhase, requireNoOperation, startOperation } from './operation-record.ts';

const input = { kind: 'switchover', actor: 'admin', reason: null, phases: ['check'] } as const;

async function aServerThatBegins(other: OtherAnswers = {}) {
  const server = await aServerInMemory({}, other);
  const { context, calls, operations } = server;
  const work = async () => void calls.push(`work, with ${String(operations.size)} on disk`);
  const begin = () => startOperation(context, say('a test'), () => beginOperation(context, input), work);
  return { server, begin };
}

test('an operation begins its work after it is on disk', async () => {
  const { server, begin } = await aServerThatBegins();
  await using _ = server;
  const { id } = await begin();
  expect(server.calls).toEqual(['operationFiles.save', 'work, with 1 on disk']);
  await server.restart('panel');
  expect(await server.context.operationFiles.read(id)).toMatchObject({ id, state: 'running' });
});

test('an operation that cannot be written does nothing, and does not block the next one', async () => {
  const save = () => Promise.reject(new Fault('HOST_FAULT', 'No space.'));
  const { server, begin } = await aServerThatBegins({ operationFiles: { save } });
  await using _ = server;
  await expect(begin()).rejects.toThrow('No space.');
  await expect(begin()).rejects.toThrow('No space.');
  expect(server.calls).toEqual(['operationFiles.save', 'operationFiles.save']);
});

test('a panel that is killed while it writes an operation has not begun it', async () => {
  const { server, begin } = await aServerThatBegins();
  await using _ = server;
  void begin();
  await server.restart('panel');
  await server.clock.runFor(1_000);
  expect([server.operations.size, server.calls]).toEqual([0, ['operationFiles.save']]);
});

test('other work under the lock is not called a role change that has ended long ago', async () => {
  await using server = await aServerInMemory();
  const { context } = server;
  context.memory.operation = { ...(await beginOperation(context, input)), state: 'completed' };
  await context.lock.run(say('a join'), async () => expect(() => requireNoOperation(context)).not.toThrow());
});

test('a write that fails while a step still runs does not end the panel', async () => {
  await using server = await aServerInMemory();
  const { context } = server;
  const operation = await beginOperation(context, input);
  const onUnhandled = vi.fn<() => void>();
  process.on('unhandledRejection', onUnhandled);
  onTestFinished(() => void process.off('unhandledRejection', onUnhandled));
  Object.assign(context.operationFiles, { save: () => Promise.reject(new Fault('HOST_FAULT', 'No space.')) });
  const { written } = beginPhase(context, operation, 'check');
  // Node reports a rejection without a handler before its next turn.
  await new Promise((resolve) => setImmediate(resolve));
  await expect(written).rejects.toMatchObject({ code: 'HOST_FAULT' });
  expect(onUnhandled).not.toHaveBeenCalled();
});
