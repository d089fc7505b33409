/** The loops of the isolation checks (docs/safety.md#isolation). They look each second whether a round is due. */
import { logIfDefect } from '@proxpanel/contracts/defect';
import { askAnyWitness } from '../copy-wait/ask-any-witness.ts';
import { isInDoubt } from '../copy-wait/cut-off-facts.ts';
import { saveSuccessors } from '../copy-wait/successors.ts';
import { watchCutOff } from '../copy-wait/watch-cut-off.ts';
import { createIsolationMemory } from '../observing/context.ts';
import { checksIsolation, sharesWal } from '../observing/isolation-facts.ts';
import { askWitnesses, hearsCluster } from '../observing/watch-witnesses.ts';
import { knownWitnesses } from '../observing/witness-addresses.ts';
import { probeOtherPaths } from '../peers/probe-other-paths.ts';
import { reportServing } from '../peers/report-serving.ts';
import { saveMemberUrls } from '../peers/save-member-urls.ts';
import type { Membership } from '../ports/node-file.ts';
import { configuredRole, otherPeers } from '../state/membership.ts';
import { bootMs } from '../state/peer-contact.ts';
import type { ClusterContext } from './cluster-context.ts';
import type { Wake } from './loop.ts';
import type { Task } from './service.ts';

/** Pauses between rounds: on a server that hears no other and does not sell, while something is amiss, and otherwise. */
const PAUSE_MS = { urgent: 2_000, watchful: 10_000, calm: 30_000 } as const;

export function checkWitnesses(context: ClusterContext, signal: AbortSignal): Promise<void> {
  return whileChecked(context, (membership) => watchWitnesses(context, membership, signal));
}

export function checkOtherPaths(context: ClusterContext, signal: AbortSignal): Promise<void> {
  return whileChecked(context, (membership) => watchOtherPaths(context, membership, signal));
}

/** Waits for no call, because a round of silent witnesses takes seconds. */
export function createCutOffTask(context: ClusterContext, _: unknown, wake: Wake): Task {
  let neededProbe = false;
  return {
    tick(signal) {
      watchCutOff(context);
      const isDoubtful = isInDoubt(context);
      if (isDoubtful)
        askAnyWitness(context, signal).catch((error: unknown) =>
          logIfDefect(context.log, error, 'asking the witnesses failed'),
        );
      const needsProbe = isDoubtful || context.memory.cutOff.stop?.backMs != null;
      if (needsProbe && !neededProbe) wake('urgent probe');
      neededProbe = needsProbe;
      return Promise.resolve();
    },
  };
}

async function whileChecked(context: ClusterContext, check: (membership: Membership) => Promise<void>): Promise<void> {
  const { membership } = context.nodeFile.get();
  if (membership !== null && checksIsolation(context, membership)) {
    await check(membership);
  } else if (context.memory.isolation.machine !== null) context.memory.isolation = createIsolationMemory();
}

function isDue(
  context: ClusterContext,
  { settings }: Membership,
  lastMs: number | undefined,
  pauseMs: number,
): boolean {
  return bootMs(context) - (lastMs ?? -Infinity) >= Math.min(pauseMs, settings.probe_interval_ms);
}

async function watchWitnesses(context: ClusterContext, membership: Membership, signal: AbortSignal): Promise<void> {
  const { isolation } = context.memory;
  const isHeard = hearsCluster(context, membership);
  if (!isDue(context, membership, isolation.lastRoundMs, witnessPauseMs(context, membership, isHeard))) return;
  try {
    isolation.machine = { urls: context.network.ownUrls(), mayPing: await context.network.mayPing() };
    await askWitnesses(context, membership, signal);
  } finally {
    isolation.lastRoundMs = bootMs(context);
  }
}

function witnessPauseMs(context: ClusterContext, membership: Membership, isHeard: boolean): number {
  const { memory, database } = context;
  if (isInDoubt(context)) return 0;
  const takesWrites = configuredRole(membership) === 'main' && database.view().state === 'writable';
  if (!isHeard) return takesWrites && memory.cutOff.stop === null ? PAUSE_MS.watchful : PAUSE_MS.urgent;
  const isWell = knownWitnesses(membership).length > 0 && memory.isolation.reachability.isolatedSinceMs === null;
  return isWell ? PAUSE_MS.calm : PAUSE_MS.watchful;
}

/** Main calls the secondaries too, so that its page can name a cut link. */
async function watchOtherPaths(context: ClusterContext, membership: Membership, signal: AbortSignal): Promise<void> {
  const { otherPaths, machine, sourceUrls } = context.memory.isolation;
  if (machine === null) return;
  // Each second, so that the others soon learn of a link that has come up.
  context.memory.isolation.machine = { ...machine, urls: context.network.ownUrls() };
  const isMain = configuredRole(membership) === 'main';
  const peers = otherPeers(membership).filter(({ node_id: id }) => isMain || id === membership.main_node_id);
  for (const nodeId of otherPaths.keys()) {
    if (!peers.some(({ node_id: id }) => id === nodeId)) otherPaths.delete(nodeId);
  }
  for (const nodeId of sourceUrls.keys()) if (sharesWal(context, membership, nodeId)) sourceUrls.delete(nodeId);
  const due = peers.filter(({ node_id: id }) => {
    const last = otherPaths.get(id);
    const isUrgent = !sharesWal(context, membership, id);
    const pauseMs = isUrgent ? PAUSE_MS.urgent : PAUSE_MS.calm;
    return last?.isUrgent !== isUrgent || isDue(context, membership, last.endedMs, pauseMs);
  });
  await Promise.all(
    due.flatMap((peer) => [probeOtherPaths(context, membership, peer, signal), reportServing(context, peer, signal)]),
  );
  // On a full disk, an attempt each second would fill the log.
  if (due.length === 0 && context.nodeFile.lastWriteFailed?.() === true) return;
  await saveMemberUrls(context, membership);
  if (isMain) await saveSuccessors(context, membership);
}
