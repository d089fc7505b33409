/** What Disconnect and CoA need from the database and the network. */
import type {
  CoaAnswer,
  CoaStatus,
  CoaTarget,
  CoaTest,
  RouterProblems,
  SettleHeldBody,
  SubscriberSessions,
} from '@proxpanel/contracts/radius/coa';
import type { Owner } from './ports.ts';

export interface CoaRequest {
  readonly username: string;
  readonly sessionId: string;
  readonly framedIp: string | null;
  /** The new `Mikrotik-Rate-Limit`. null: end the session. */
  readonly rate: string | null;
}

export interface RouterTarget extends CoaTarget {
  readonly routerId: number;
  readonly sealedSecret: Buffer;
}

export interface QueuedRequest extends CoaRequest {
  readonly radacctid: number;
  readonly turn: number;
}

export interface Batch {
  /** The address under which the requests are queued. */
  readonly source: string;
  readonly target: RouterTarget;
  readonly requests: readonly QueuedRequest[];
}

export interface SentBatch extends Batch {
  /** In the order of the requests. null: not sent, or not waited for. */
  readonly answers: readonly (CoaAnswer | null)[];
}

export interface Backlog {
  /** Some router has the switch on. */
  readonly isOn: boolean;
  readonly needsPlan: boolean;
  readonly hasDue: boolean;
}

export interface Planned {
  /** Disconnects that were too many, and now wait for an admin. */
  readonly heldCount: number;
  readonly hasMore: boolean;
}

/** Faults of all methods: READ_ONLY, DATABASE_DOWN. */
export interface CoaQueue {
  /** Writes nothing. */
  backlog(): Promise<Backlog>;
  /** Turns some of the noted changes into requests. */
  plan(): Promise<Planned>;
  /**
   * Returns due requests that the present state still calls for, disconnects first. They stay queued until `record`.
   *
   * @param running Their sources get no second batch, and their targets only as many requests as they can be sent in a second.
   */
  take(running: readonly Batch[]): Promise<Batch[]>;
  record(batches: readonly SentBatch[]): Promise<void>;
  /** Counts the requests that have been due for over a minute, except those of silent routers. Writes nothing. */
  countOverdue(): Promise<number>;
  /** Deletes what belongs to ended sessions and old changes. */
  prune(): Promise<void>;
}

export interface CoaStore {
  status(): Promise<CoaStatus>;
  /** Returns how many disconnects it has released or discarded. */
  settleHeld(body: SettleHeldBody, actor: string): Promise<{ count: number }>;
  /** Fault: NOT_FOUND. */
  sessions(subscriberId: number, owner: Owner): Promise<SubscriberSessions>;
  /** Faults: NOT_FOUND; INVALID_REQUEST if no open session is on a router with the switch on. */
  disconnect(subscriberId: number, owner: Owner, actor: string): Promise<SubscriberSessions>;
  /** Faults: NOT_FOUND; INVALID_REQUEST for a network of which no address is known. */
  targetOf(routerId: number): Promise<RouterTarget>;
  recordTest(target: RouterTarget, answer: CoaAnswer, actor: string): Promise<CoaTest>;
}

/** Faults of all methods: READ_ONLY, DATABASE_DOWN. */
export interface RouterWatch {
  problems(): Promise<RouterProblems>;
  /** Returns some of the silent targets to which nothing has been sent for minutes. */
  dueProbes(): Promise<RouterTarget[]>;
  recordProbe(target: RouterTarget, answer: CoaAnswer): Promise<void>;
}

export interface Sending {
  readonly target: CoaTarget;
  readonly secret: string;
  /** At most 256. */
  readonly requests: readonly CoaRequest[];
  /** Asked before each packet. */
  readonly maySend: (isRepeat: boolean) => boolean;
  readonly signal: AbortSignal;
}

/** Sends the requests at a pace that suits one router. Returns as `SentBatch.answers`, and never throws for the network's sake. */
export type SendRequests = (sending: Sending) => Promise<(CoaAnswer | null)[]>;
