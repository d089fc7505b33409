/** Asks the witnesses whether this server has a network, and learns which ones to trust (docs/safety.md#isolation). */
import { isDeepStrictEqual } from 'node:util';
import { MAX_WITNESSES } from '@proxpanel/contracts/cluster/isolation';
import { noteReachability, recordRound, selectWitnesses } from '@proxpanel/failover/decision/witnesses';
import { noteIsolation } from '@proxpanel/failover/replication/end-of-wal';
import type { Membership } from '../ports/node-file.ts';
import { changeMembership } from '../state/change-membership.ts';
import { configuredRole, otherPeers } from '../state/membership.ts';
import { bootMs, contactWith, isSilent } from '../state/peer-contact.ts';
import { withWitnesses } from '../state/saved-facts.ts';
import type { IsolationMemory, ObservingContext } from './context.ts';
import { answersElsewhere, sharesWal } from './isolation-facts.ts';
import { mainsEndOf } from './note-mains-end.ts';
import { knownWitnesses, readCandidates } from './witness-addresses.ts';

/** Addresses that are tried at once. Each needs two sockets. */
const BATCH_SIZE = 64;

/** Returns whether a secondary hears main, or main a secondary, at the usual address. */
export function hearsCluster(context: ObservingContext, membership: Membership): boolean {
  if (configuredRole(membership) === 'main') {
    return otherPeers(membership).some(({ node_id: id }) => sharesWal(context, membership, id));
  }
  const main = contactWith(context, membership.main_node_id);
  return sharesWal(context, membership, membership.main_node_id) || (main.heardMs !== null && !isSilent(main));
}

/**
 * One round. If no known witness answers, it tries every candidate before this server counts as isolated.
 *
 * @throws Fault HOST_FAULT when node.json cannot be written.
 */
export async function askWitnesses(
  context: ObservingContext,
  membership: Membership,
  signal: AbortSignal,
): Promise<void> {
  const { isolation } = context.memory;
  const known = knownWitnesses(membership);
  const wasHeard = hearsCluster(context, membership);
  if (!wasHeard && known.length === 0) return;
  const candidates = wasHeard ? await readCandidates(context, membership) : [];
  const askedMs = bootMs(context);
  const first = chooseAddresses(isolation, known, candidates);
  let answered = await context.network.answering(first, signal);
  isolation.isSearching = answered.length === 0 && known.length > 0;
  if (isolation.isSearching) {
    answered = await askAll(context, [...first, ...(await readCandidates(context, membership))], signal);
    isolation.isSearching = false;
  }
  // The checks were switched off meanwhile, or the membership has ended.
  if (signal.aborted || context.memory.isolation !== isolation) return;
  const isHeard = hearsCluster(context, membership);
  const round = { askedMs, asked: [...first, ...answered], answered, isMainHeard: wasHeard && isHeard };
  if (known.length > 0) {
    if (!isHeard && (answered.length === 0 || isolation.reachability.isolatedSinceMs !== null)) {
      noteTimeWithoutWitness(context, membership, isolation.reachability.answeredMs ?? context.own.startedMs);
    }
    isolation.reachability = noteReachability(isolation.reachability, round, bootMs(context));
  } else isolation.reachability = { ...isolation.reachability, isolatedSinceMs: null };
  if (answered.length > 0 && !wasHeard && !isHeard) isolation.confirmedMs = askedMs;
  isolation.records = recordRound(isolation.records, round, (address) => candidates.includes(address));
  if (!round.isMainHeard) return;
  const witnesses = selectWitnesses(known, isolation.records, bootMs(context), MAX_WITNESSES);
  if (isDeepStrictEqual(witnesses, membership.witnesses ?? [])) return;
  await changeMembership(context, (now) => withWitnesses(now, witnesses));
}

/** Returns the known witnesses and those that have just answered. The other candidates take turns in the free places. */
function chooseAddresses(
  isolation: IsolationMemory,
  known: readonly string[],
  candidates: readonly string[],
): string[] {
  const promising = [...isolation.records].filter(([address, { answers, silentSinceMs }]) => {
    return answers && silentSinceMs === null && !known.includes(address);
  });
  const chosen = [...known, ...promising.map(([address]) => address)].slice(0, 2 * MAX_WITNESSES);
  const others = candidates.filter((address) => !chosen.includes(address));
  const start = isolation.nextCandidate < others.length ? isolation.nextCandidate : 0;
  const added = others.slice(start, start + Math.max(0, MAX_WITNESSES - chosen.length));
  isolation.nextCandidate = start + added.length;
  return [...chosen, ...added];
}

async function askAll(context: ObservingContext, addresses: readonly string[], signal: AbortSignal): Promise<string[]> {
  const all = [...new Set(addresses)];
  for (let start = 0; start < all.length && !signal.aborted; start += BATCH_SIZE) {
    const answered = await context.network.answering(all.slice(start, start + BATCH_SIZE), signal);
    if (answered.length > 0) return answered;
  }
  return [];
}

/** Noted in each round, and not only at the end: node.json then keeps the state from before, also through a reboot. */
function noteTimeWithoutWitness(context: ObservingContext, membership: Membership, sinceMs: number): void {
  const end = mainsEndOf(context);
  if (end === null || answersElsewhere(context, membership.main_node_id) !== null) return;
  context.memory.mainsEnd = noteIsolation(end, sinceMs, bootMs(context));
}
