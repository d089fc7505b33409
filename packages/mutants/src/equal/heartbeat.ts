/** Mutants of the room `heartbeat` that no test can notice. */
import type { EqualMutant } from './equal-mutant.ts';

export const EQUAL_IN_HEARTBEAT: readonly EqualMutant[] = [
  {
    file: 'heartbeat/accept-heartbeat.ts',
    line: 'if (body.term > membership.term) {',
    replacement: 'true',
    why: 'A term that is not higher changes nothing, unless its own main names it.',
  },
  {
    file: 'heartbeat/accept-heartbeat.ts',
    line: 'if (body.term > membership.term) {',
    replacement: 'body.term >= membership.term',
    why: 'A term that is not higher changes nothing, unless its own main names it.',
  },
  {
    file: 'heartbeat/send-heartbeat.ts',
    line: 'if (reply.term > membership.term) {',
    replacement: 'true',
    why: 'A term that is not higher changes nothing, unless its own main names it.',
  },
  {
    file: 'heartbeat/send-heartbeat.ts',
    line: 'if (reply.term > membership.term) {',
    replacement: 'reply.term >= membership.term',
    why: 'A term that is not higher changes nothing, unless its own main names it.',
  },
  {
    file: 'heartbeat/accept-heartbeat.ts',
    line: 'if (grant === null || peer.public_key === undefined) {',
    original: 'grant === null',
    replacement: 'false',
    why: 'Only a server without a membership has no grant, and it was refused before.',
  },
  {
    file: 'heartbeat/heartbeat-parts.ts',
    line: 'if (memory.ownTag?.peers === peers) return memory.ownTag.tag;',
    original: 'memory.ownTag?.peers === peers',
    replacement: 'false',
    why: 'The same tag is computed again, which only costs time.',
  },
  {
    file: 'heartbeat/judge-nodes.ts',
    line: "if (membership === null || configuredRole(membership) !== 'main') return;",
    original: 'membership === null',
    replacement: 'false',
    why: 'Without a membership, the configured role is standalone.',
  },
  {
    file: 'heartbeat/list-events.ts',
    line: 'next_before: hasMore && last !== undefined ? cursorOf(last) : null,',
    original: 'last !== undefined',
    replacement: 'true',
    why: 'If there are more events, this page is not empty. The condition is there for the compiler.',
  },
  {
    file: 'heartbeat/send-heartbeat.ts',
    line: 'if (reply.main_node_id === membership.main_node_id) {',
    replacement: 'true',
    why: '`noteMainsReport` ignores each server that is not main.',
  },
];
