/** What HTTP and the database know of idempotency keys. */
import asyncHooks from 'node:async_hooks';
import type { Endpoint } from '@proxpanel/contracts/api/endpoint';

export interface KeyedRequest {
  readonly key: string;
  readonly username: string;
  readonly endpoint: Endpoint;
  readonly params: object;
  /** The validated JSON, or the bytes of an upload. */
  readonly body: unknown;
}

export interface PendingKey {
  readonly id: string;
  readonly fingerprint: string;
  /** Turns the transaction's result into the reply to store. null: a repeat cannot get it. */
  readonly replyOf: (result: unknown) => unknown;
}

export interface StoredKey {
  readonly fingerprint: string;
  readonly reply: unknown;
}

export interface KeyStore {
  /** Resolves when keys can be stored. Faults: STARTING, DATABASE_DOWN. */
  untilReady(): Promise<void>;
  /** Returns a key once its write is as durable as a new commit would be. Waits for a running write with this key. */
  confirm(id: string): Promise<StoredKey | null>;
}

/** Resolves with the reply of `write`, or with the stored one. Faults: KEY_REUSED, ALREADY_DONE, and those of `write`. */
export type KeyedWrites = (
  request: KeyedRequest,
  write: () => Promise<unknown>,
) => Promise<{ readonly reply: unknown; readonly isReplay: boolean }>;

/** The key of the running call. The write's transaction reads it from here, so no operation can forget it. */
export const pendingKey = new asyncHooks.AsyncLocalStorage<PendingKey>();
