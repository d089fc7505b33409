/** Mutants of the room `peers` that no test can notice. */
import type { EqualMutant } from './equal-mutant.ts';

const ROOM = 'packages/cluster/src/peers/';

export const EQUAL_IN_PEERS: readonly EqualMutant[] = [
  {
    file: `${ROOM}hear-who-left.ts`,
    line: 'if (context.memory.isListOld) await memberListIsCurrent(context, context.clock.timeout(HOLDS_CALLS_FOR_MS));',
    replacement: 'true',
    why: 'With a current list, the wait ends at once.',
  },
  {
    file: `${ROOM}meet-term.ts`,
    line: 'if (sender === null) return null;',
    replacement: 'false',
    why: 'The question to nobody then fails, and the claim is believed too.',
  },
  {
    file: 'peers/answer-peer-status.ts',
    line: 'answers: heardMs !== null && (failedMs === null || failedMs < heardMs),',
    original: 'failedMs === null',
    replacement: 'false',
    why: 'In a comparison null counts as 0, and the boot clock is above 0.',
  },
  {
    file: 'peers/end-membership.ts',
    line: "if (ended === null || database.view().state !== 'writable') return ended;",
    original: 'ended === null',
    replacement: 'false',
    why: 'Null is read as an empty sentence. It has no command, so the next check returns it too.',
  },
  {
    file: 'peers/end-membership.ts',
    line: 'if (membership === null || self === null) return false;',
    original: 'membership === null',
    replacement: 'false',
    why: 'Without a membership, the second condition is true too.',
  },
  {
    file: 'peers/probe-peers.ts',
    line: 'if (membership === null || main === null || main.node_id === membership.node_id) return;',
    original: 'membership === null',
    replacement: 'false',
    why: 'Without a membership, the second condition is true too.',
  },
  {
    file: 'peers/refuse-copies.ts',
    line: 'if (membership === null || member === null || startId === null) return null;',
    original: 'membership === null',
    replacement: 'false',
    why: 'Without a membership, the second condition is true too.',
  },
  {
    file: 'peers/meet-term.ts',
    line: "if (membership !== null && configuredRole(membership) === 'main' && met.term > membership.term) {",
    original: 'membership !== null',
    replacement: 'true',
    why: 'Without a membership, the configured role is standalone.',
  },
  {
    file: 'peers/meet-term.ts',
    line: "if (membership === null || configuredRole(membership) !== 'main') return;",
    original: 'membership === null',
    replacement: 'false',
    why: 'Without a membership, the configured role is standalone.',
  },
  {
    file: 'peers/watch-followers.ts',
    line: 'if (membership === null || !isOurs || !mayStream || said.receiver_streaming !== false) {',
    original: 'membership === null',
    replacement: 'false',
    why: 'Without a membership, the configured role is standalone.',
  },
  {
    file: 'peers/meet-term.ts',
    line: 'const reply = other.nodeId === null ? null : (probes.get(other.nodeId)?.reply ?? null);',
    original: 'other.nodeId === null',
    replacement: 'false',
    why: 'No probe is kept under the key null.',
  },
  {
    file: 'peers/probe-peers.ts',
    line: 'context.memory.upstreamInRecovery = source === null ? null : await context.replication.upstreamInRecovery(source);',
    original: 'source === null',
    replacement: 'false',
    why: 'Only a server that knows another main comes here, and it has a source.',
  },
  {
    file: 'peers/refuse-copies.ts',
    line: 'const member = membership === null || nodeId === null ? null : peerById(membership, nodeId);',
    original: 'nodeId === null',
    replacement: 'false',
    why: 'No member has the number null.',
  },
  {
    file: 'peers/watch-followers.ts',
    line: 'if (seen !== undefined) memory.stuckFollowers.set(nodeId, { ...seen, sinceMs: Infinity });',
    replacement: 'true',
    why: 'An entry without a promotion and with an infinite time means the same as none.',
  },
  {
    file: 'peers/probe-peers.ts',
    line: 'if (membership === null || change(membership) === membership) return;',
    original: 'membership === null || change(membership) === membership',
    replacement: 'false',
    why: '`changeMembership` writes nothing either if there is no membership, or if it stays the same.',
  },
  {
    file: 'peers/probe-peers.ts',
    line: 'if (membership === null || change(membership) === membership) return;',
    original: 'change(membership) === membership',
    replacement: 'false',
    why: '`changeMembership` writes nothing either if there is no membership, or if it stays the same.',
  },
];
