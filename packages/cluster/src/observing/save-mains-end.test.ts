import { expect, test } from 'vitest';
import { createClusterMemory } from '../loops/cluster-context.ts';
import { evaluateFreshness } from '@proxpanel/failover/replication/freshness';
import { startLoops } from '../testing/start-loops.ts';
import { restoreMainsEnd } from './save-mains-end.ts';
import { mainPeer } from '../state/membership.ts';
import { mainsEndOf } from './note-mains-end.ts';
import { observeForDecision, policyOf } from './observe-for-decision.ts';
import { observeReplication } from './observe-replication.ts';
import { probePeer } from '../peers/probe-peers.ts';
import { aSecondaryInMemory } from '../testing/secondary-in-memory.ts';

type Secondary = Awaited<ReturnType<typeof aSecondaryInMemory>>;

function membershipOf({ context }: Secondary) {
  const { membership } = context.nodeFile.get();
  if (membership === null) throw new Error('It is a member.');
  return membership;
}

async function hearMain(secondary: Secondary): Promise<void> {
  const main = mainPeer(membershipOf(secondary));
  if (main === null) throw new Error('It knows its main.');
  await probePeer(secondary.context, membershipOf(secondary), main, new AbortController().signal);
  await observeReplication(secondary.context);
}

/** Restarts the panel. It then knows only what is in node.json. */
async function startAgain(secondary: Secondary): Promise<void> {
  Object.assign(secondary.context, { memory: createClusterMemory(), nodeFile: await secondary.reopenFile() });
  restoreMainsEnd(secondary.context);
  await observeReplication(secondary.context);
}

function evaluate(secondary: Secondary) {
  const policy = policyOf(secondary.context, membershipOf(secondary));
  return evaluateFreshness(mainsEndOf(secondary.context), secondary.outside.positions.receiveLsn, policy);
}

async function endPanelInOrder({ context }: Secondary): Promise<void> {
  await startLoops(context, ["main's end"]).stop();
}

test('safety.md#fresh: a panel that was started again knows main’s end and version, and its own absence counts', async () => {
  await using secondary = await aSecondaryInMemory();
  await hearMain(secondary);
  await endPanelInOrder(secondary);
  secondary.pass(20_000);
  await startAgain(secondary);
  expect(evaluate(secondary).state).toBe('fresh');
  const [main] = observeForDecision(secondary.context, membershipOf(secondary)).peers;
  expect(main).toMatchObject({ heardMs: null, version: '1.0.0' });
  // The panel ends once more before it hears main. Now both absences count.
  await endPanelInOrder(secondary);
  secondary.pass(20_000);
  await startAgain(secondary);
  expect(evaluate(secondary)).toMatchObject({ state: 'unknown', cause: 'own_absence' });
  await hearMain(secondary);
  expect(evaluate(secondary).state).toBe('fresh');
});

test('safety.md#fresh: after a power cut main may have been away as well, for so long as the wall clock says', async () => {
  await using secondary = await aSecondaryInMemory();
  await hearMain(secondary);
  const running = startLoops(secondary.context, ["main's end"]);
  await expect.poll(() => membershipOf(secondary).mains_end?.orderly).toBe(false);
  const atTheCut = await secondary.reopenFile();
  await running.stop();
  const startAfterCut = async (wallMs: number) => {
    const { outside, context } = secondary;
    const before = outside.wallMs;
    // The machine was started again, so the clock since boot begins anew.
    Object.assign(outside, { bootId: 'next-boot', bootMs: 30_000, wallMs: before + wallMs });
    Object.assign(context, { memory: createClusterMemory(), nodeFile: atTheCut });
    restoreMainsEnd(context);
    await observeReplication(context);
    outside.wallMs = before;
    return evaluate(secondary);
  };
  expect(await startAfterCut(10 * 60_000)).toMatchObject({ state: 'fresh' });
  expect(await startAfterCut(16 * 60_000)).toMatchObject({ cause: 'own_absence' });
  expect(await startAfterCut(-1)).toMatchObject({ cause: 'own_absence' });
});

test('safety.md#fresh: a PostgreSQL of this server that was away for long may lack what nobody told it of', async () => {
  await using secondary = await aSecondaryInMemory();
  const { context, outside, pass } = secondary;
  await hearMain(secondary);
  const running = startLoops(context, ["main's end"]);
  outside.seeDatabase('down');
  pass(31_000);
  outside.seeDatabase('recovery');
  expect(evaluate(secondary)).toMatchObject({ state: 'unknown', cause: 'own_absence' });
  // If main's panel has told how far main had written, nothing is unknown.
  await hearMain(secondary);
  expect(evaluate(secondary).state).toBe('fresh');
  outside.seeDatabase('down');
  pass(31_000);
  await hearMain(secondary);
  outside.seeDatabase('recovery');
  expect(evaluate(secondary).state).toBe('fresh');
  await running.stop();
});

test('a panel that had kept nothing does not know what it missed, until it has all that main wrote', async () => {
  await using secondary = await aSecondaryInMemory();
  await startAgain(secondary);
  expect(evaluate(secondary).state).toBe('unknown');
  const { receiveLsn } = secondary.outside.positions;
  // Main has written a little more than this server holds. It could have done so at any time while this panel was away.
  secondary.outside.positions = { ...secondary.outside.positions, receiveLsn: (receiveLsn ?? 0n) - 1_000n };
  await hearMain(secondary);
  expect(evaluate(secondary).state).toBe('stale');
  secondary.outside.positions = { ...secondary.outside.positions, receiveLsn };
  expect(evaluate(secondary).state).toBe('fresh');
});
