/**
 * A model of etcd with the keys of one cluster (docs/safety.md#lease). Each method is one transaction. `adapters/src/etcd` has the
 * real transactions.
 */
import type { ArbiterView, DurabilityRecord, LeaseRequest, LeaseView } from '@proxpanel/cluster/ports/arbiter-ports';
import type { WorldTime } from './world-time.ts';

const EMPTY: ArbiterView = {
  arbiterId: 'arbiter 1',
  revision: 1,
  main: null,
  term: null,
  memberNodeIds: [],
  durability: { record: null, modRevision: 0 },
  end: null,
};

/** A refusal, in words. */
type Refusal = string;

export class ClusterKeys {
  /** The length of the longest lease that it has given. The servers may have to wait for its end. */
  longestTtlMs = 0;
  view = EMPTY;
  /** The revisions at which these keys were last written. */
  #writtenAt = { memberNodeIds: 0, end: 0 };
  /** Called when the key `main` has changed, and when the arbiter is there again. */
  readonly watchers = new Set<() => void>();
  readonly #time: WorldTime;
  readonly #etcd: { readonly isUp: boolean };
  #count = 1;
  #cancelEnd: () => void = () => undefined;

  constructor(time: WorldTime, etcd: { readonly isUp: boolean }) {
    this.#etcd = etcd;
    this.#time = time;
  }

  takeLease(request: LeaseRequest, leaseId: string): LeaseView | Refusal {
    const { main, term, durability, arbiterId, memberNodeIds } = this.view;
    const { nodeId, takeOverFrom, ownTerm, foundMembers } = request;
    const decidedOn = request.decidedOn ?? { arbiterId, term, durabilityRevision: durability.modRevision };
    if (decidedOn.arbiterId !== arbiterId) return 'Another arbiter stands there.';
    if (main?.nodeId !== takeOverFrom?.nodeId || main?.term !== takeOverFrom?.term) return 'Another server holds it.';
    if (decidedOn.term !== term) return 'The term has changed.';
    const members = term === null ? foundMembers : memberNodeIds;
    if (!members.includes(nodeId)) return 'This server is no member.';
    if (decidedOn.durabilityRevision !== durability.modRevision) return 'The durability has changed.';
    const ttlMs = main?.ttlMs ?? request.ttlMs;
    const next = Math.max(term ?? 0, ownTerm) + 1;
    const lease = { nodeId, term: next, ttlMs, grantedTtlMs: ttlMs, leaseId };
    this.#change({ main: lease, term: next, memberNodeIds: members });
    return lease;
  }

  renewLease(leaseId: string): LeaseView | null {
    const { main } = this.view;
    if (main?.leaseId !== leaseId) return null;
    this.#countDown();
    return main;
  }

  replaceLease(leaseId: string, ttlMs: number, nextId: string): LeaseView | null {
    const { main } = this.view;
    if (main?.leaseId !== leaseId) return null;
    const lease = { ...main, grantedTtlMs: ttlMs, leaseId: nextId };
    this.#change({ main: lease });
    return lease;
  }

  releaseLease(leaseId: string): void {
    if (this.view.main?.leaseId === leaseId) this.#change({ main: null });
  }

  /** Writes keys that only the holder of the lease may write. Returns false if somebody else holds it. */
  /** @param sentAt the arbiter's revision when the request was sent. A late request does not replace a newer value. */
  writeUnderLease<Key extends 'memberNodeIds' | 'end'>(
    leaseId: string,
    key: Key,
    value: ArbiterView[Key],
    sentAt: number,
  ): boolean {
    if (this.view.main?.leaseId !== leaseId || this.#writtenAt[key] > sentAt) return false;
    this.#change({ [key]: value });
    this.#writtenAt[key] = this.view.revision;
    return true;
  }

  writeDurability(leaseId: string, record: DurabilityRecord, knownRevision: number): number | null {
    const { main, durability, revision } = this.view;
    if (main?.leaseId !== leaseId || durability.modRevision !== knownRevision) return null;
    this.#change({ durability: { record, modRevision: revision + 1 } });
    return revision + 1;
  }

  forgetCluster(leaseId: string): boolean {
    if (this.view.main?.leaseId !== leaseId) return this.view.term === null;
    const { arbiterId, revision } = this.view;
    this.#change({ ...EMPTY, arbiterId, revision });
    return true;
  }

  /** Starts the arbiter with the data that it had. As in etcd, its lease then lasts for its whole length again. */
  start(): void {
    this.#countDown();
    this.#tell();
  }

  /** Puts another arbiter in its place: an empty one, or one with older data. The lease of the older data has ended. */
  replaceBy(older: ArbiterView = EMPTY): void {
    this.#count += 1;
    this.#writtenAt = { memberNodeIds: 0, end: 0 };
    this.#cancelEnd();
    this.view = { ...older, main: null, end: null, arbiterId: `arbiter ${String(this.#count)}` };
    this.#tell();
  }

  #change(keys: Partial<ArbiterView>): void {
    const { main: before, revision } = this.view;
    this.view = { ...this.view, ...keys, revision: revision + 1 };
    if (this.view.main === before) return;
    this.#countDown();
    this.#tell();
  }

  /** The lease ends if nobody renews it in time. */
  #countDown(): void {
    this.#cancelEnd();
    const { main } = this.view;
    if (main === null) return;
    this.longestTtlMs = Math.max(this.longestTtlMs, main.grantedTtlMs);
    this.#cancelEnd = this.#time.after(main.grantedTtlMs, () => {
      // No lease ends while the arbiter is down.
      if (this.#etcd.isUp) this.#change({ main: null });
    });
  }

  #tell(): void {
    if (this.#etcd.isUp) for (const tell of this.watchers) tell();
  }
}
