/** Tests "I am the only main" while the arbiter loses answers (docs/safety.md#only-main). */
import { Fault } from '@proxpanel/contracts/fault';
import { say } from '@proxpanel/contracts/messages/say';
import { expect, test, vi } from 'vitest';
import { arbiterWith } from '../testing/secondary-in-memory.ts';
import { aWaitingMain } from '../testing/waiting-main.ts';

/** Creates a waiting main. Its first request for the lease gets no answer, and `isGiven` says whether the arbiter had got it. */
async function aMainWithLostAnswer(isGiven: boolean) {
  const main = await aWaitingMain();
  const { arbiter } = main.context;
  const take = arbiter.takeLease;
  main.outside.arbiter = arbiterWith({}, { main: null });
  vi.spyOn(arbiter, 'takeLease').mockImplementationOnce(async (request) => {
    if (isGiven) await take(request);
    throw new Fault('ARBITER_AWAY', 'No answer.');
  });
  return main;
}

test.each([true, false])(
  'safety.md#only-main: a lost answer does not refuse the claim (lease given: %s)',
  async (isGiven) => {
    await using main = await aMainWithLostAnswer(isGiven);
    const beganMs = main.outside.bootMs;
    expect(await main.claim()).toMatchObject({ kind: 'resume_main', actor: 'rania' });
    // The admin does not wait for the length of a lease.
    expect(main.outside.bootMs - beganMs).toBeLessThan(10_000);
    expect(main.context.nodeFile.get().membership).toMatchObject({
      term: 2,
      lease: { term: 2 },
      arbiter_override: null,
    });
    expect(main.calls.filter((call) => call === 'arbiter.takeLease')).toHaveLength(1);
  },
);

test('safety.md#only-main: the claim ends if the arbiter loses every answer, and says that it may still happen', async () => {
  await using main = await aMainWithLostAnswer(false);
  const takeLease = vi
    .spyOn(main.context.arbiter, 'takeLease')
    .mockRejectedValue(new Fault('ARBITER_AWAY', 'No answer.'));
  await expect(main.claim()).rejects.toThrow('so this server may still become main');
  expect([takeLease.mock.calls.length, main.operations.size]).toEqual([3, 0]);
});

test('safety.md#only-main: after a lost answer, a lease that nobody can renew is waited for, and not for ever', async () => {
  await using main = await aMainWithLostAnswer(true);
  vi.spyOn(main.context.arbiter, 'renewLease').mockResolvedValue({ renewed: false, sentence: 'It has ended.' });
  const beganMs = main.outside.bootMs;
  await expect(main.claim()).rejects.toMatchObject({ code: 'LEASE_HELD' });
  expect(main.outside.bootMs - beganMs).toBeGreaterThan(10_000);
});

test.each([
  ['resume_main', 'running', true],
  ['resume_main', 'failed', false],
  ['rejoin', 'running', false],
] as const)(
  'safety.md#only-main: the operation %s (%s) begins while the claim takes the lease',
  async (kind, state, isSame) => {
    await using main = await aWaitingMain();
    const { context, clock, outside } = main;
    const take = context.arbiter.takeLease;
    const operation = { kind, state } as NonNullable<typeof context.memory.operation>;
    outside.arbiter = arbiterWith({}, { main: null });
    vi.spyOn(context.arbiter, 'takeLease').mockImplementationOnce((request) => {
      context.memory.operation = operation;
      void context.lock.run(say('a switchover'), () => new Promise<void>((end) => clock.startTimer(60_000, end)));
      return take(request);
    });
    expect(await main.claim().catch((error: unknown) => error)).toMatchObject(isSame ? operation : { code: 'BUSY' });
    expect(outside.arbiter.main !== null).toBe(isSame);
    await clock.runFor(60_000);
  },
);

test('safety.md#lease: a claim that cannot begin gives back the lease whose answer was lost', async () => {
  await using main = await aMainWithLostAnswer(true);
  vi.spyOn(main.context.operationFiles, 'save').mockRejectedValue(new Fault('HOST_FAULT', 'No space.'));
  await expect(main.claim()).rejects.toThrow('No space.');
  expect(main.outside.arbiter?.main).toBeNull();
});
