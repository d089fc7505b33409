/**
 * Keeps one membership from affecting the next (docs/safety.md#end-of-a-membership). Each cluster counts its terms from 1, so
 * a term, a promise or a lease of the last one would look like news.
 */
import { Fault } from '@proxpanel/contracts/fault';
import type { ArbiterPort } from '../ports/arbiter-ports.ts';
import { allGateCodes } from '../state/gate.ts';
import { isSameMembership } from '../state/membership.ts';
import { createClusterMemory, type ClusterContext, type ClusterMemory } from './cluster-context.ts';

/** What describes this process and its machine. Every other field of the memory ends with the membership. */
const PROCESS_MEMORY: readonly (keyof ClusterMemory)[] = [
  // Work that may still run.
  'operation',
  'hasStoppedOperation',
  'handover',
  'isScriptRunning',
  'runningActions',
  'fencing',
  'following',
  'slotChange',
  'keepingRows',
  'listingRows',
  'durabilityTurn',
  'leaseRestores',
  'uploadsPull',
  'outbox',
  'deliveryCounts',
  // The start and the end of the panel.
  'isListOld',
  'rotationRead',
  'rowsRead',
  'isRestarting',
  'shutdown',
  // Local measurements.
  'databaseSinceMs',
  'positions',
  'resources',
  'disks',
  'diskSamples',
  'foreignOrders',
  'unknownTimeZone',
  'ownRadius',
  'https',
  'hookNames',
  'defects',
];

/** Settles like `call`, or rejects with `code` as soon as the membership begins or ends. */
type Scoped = <Result>(code: Fault['code'], call: Promise<Result>) => Promise<Result>;

/**
 * Returns the context for all loops and routes. When a membership begins or ends, its memory starts empty, and calls to members
 * and to the arbiter that are in flight fail at once.
 */
export function scopeToMembership(context: ClusterContext): ClusterContext {
  const { nodeFile, memory, peers, roles } = context;
  const inFlight = new Set<() => void>();
  let { membership: current } = nodeFile.get();
  nodeFile.onChange(({ membership }) => {
    if (isSameMembership(membership, current) && membership?.is_active === current?.is_active) return;
    current = membership;
    const kept = Object.fromEntries(PROCESS_MEMORY.map((name) => [name, memory[name]]));
    Object.assign(memory, createClusterMemory(), kept);
    for (const cancel of inFlight) cancel();
    if (membership?.is_active === true) roles.openGate(...allGateCodes);
  });
  const scoped: Scoped = (code, call) =>
    new Promise((resolve, reject) => {
      const cancel = (): void => reject(new Fault(code, 'This server has joined or left a cluster since it asked.'));
      inFlight.add(cancel);
      void call.then(resolve, reject).then(() => inFlight.delete(cancel));
    });
  return {
    ...context,
    peers: { ...peers, call: (...given) => scoped('NOT_CONFIGURED', peers.call(...given)) },
    arbiter: scopeArbiter(context.arbiter, scoped),
  };
}

function scopeArbiter(arbiter: ArbiterPort, scoped: Scoped): ArbiterPort {
  return {
    ...arbiter,
    configured: arbiter.configured,
    read: (...given) => scoped('ARBITER_AWAY', arbiter.read(...given)),
    takeLease: (...given) => scoped('ARBITER_AWAY', arbiter.takeLease(...given)),
    renewLease: (...given) => scoped('ARBITER_AWAY', arbiter.renewLease(...given)),
    replaceLease: (...given) => scoped('ARBITER_AWAY', arbiter.replaceLease(...given)),
    writeMembers: (...given) => scoped('ARBITER_AWAY', arbiter.writeMembers(...given)),
    writeDurability: (...given) => scoped('ARBITER_AWAY', arbiter.writeDurability(...given)),
  };
}
