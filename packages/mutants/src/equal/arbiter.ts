/** Mutants of the room `arbiter` that no test can notice. */
import type { EqualMutant } from './equal-mutant.ts';

const ROOM = 'packages/arbiter/src/';

export const EQUAL_IN_ARBITER: readonly EqualMutant[] = [
  {
    file: `${ROOM}arbiter.ts`,
    line: 'if (revision !== null) await compact(revision);',
    replacement: 'true',
    why: 'No revision counts as 0, which is never enough for a compaction.',
  },
  {
    file: `${ROOM}etcd-client.ts`,
    line: 'if (!(error instanceof EtcdRefusal)) return false;',
    replacement: 'false',
    why: 'Other errors have no gRPC code, and never say these words.',
  },
  {
    file: `${ROOM}etcd-http.ts`,
    line: 'const agents = createAgents(8, ca === null ? {} : { ca });',
    replacement: 'false',
    why: 'For Node.js, an authority that is null is the same as none.',
  },
  {
    file: `${ROOM}lease-calls.ts`,
    line: 'request_put: { key, value, ...(lease === undefined ? {} : { lease }) },',
    replacement: 'false',
    why: 'JSON leaves out a lease that is undefined.',
  },
  {
    file: `${ROOM}write-under-lease.ts`,
    line: 'if (result === null || result.succeeded) return result?.revision ?? null;',
    replacement: 'false',
    why: 'The result is null only for a transaction that uses a lease, and this one uses none.',
  },
  {
    file: `${ROOM}write-under-lease.ts`,
    line: 'return main?.leaseId === leaseId && isOurs && durability.modRevision > durabilityRevision',
    replacement: 'durability.modRevision >= durabilityRevision',
    why: 'At this very revision, the transaction succeeds.',
  },
  {
    file: 'arbiter/src/check-endpoints.ts',
    line: 'if (error instanceof Fault) return messageOf(error);',
    replacement: 'true',
    why: 'A call without a signal throws only a refusal or a fault.',
  },
  {
    file: 'arbiter/src/etcd-http.ts',
    line: 'silence.abort();',
    replacement: ';',
    why: 'A reader that stops early has destroyed the reply, and with it the connection.',
  },
  {
    file: 'arbiter/src/take-lease.ts',
    line: 'isAtRevision(keys.main, request.takeOverFrom === null ? 0 : seen.mainModRevision),',
    original: 'request.takeOverFrom === null',
    replacement: 'false',
    why: 'Without `takeOverFrom`, a view with a main was refused before. Any other view has revision 0.',
  },
  {
    file: 'arbiter/src/watch-main.ts',
    line: 'let wasQuiet = false;',
    replacement: 'true',
    why: 'A watch always ends with an error, and then this value is set again.',
  },
  {
    file: 'arbiter/src/write-under-lease.ts',
    line: 'if (seen === null) return result !== null;',
    original: 'result !== null',
    replacement: 'true',
    why: 'The result is null only for a transaction that uses a lease, and this one uses none.',
  },
];
