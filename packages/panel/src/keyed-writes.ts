/** Runs a write at most once for each idempotency key (docs/api.md#idempotency-keys). */
import { createHmac, hash } from 'node:crypto';
import pTimeout from 'p-timeout';
import { outcomeUnknown } from '@proxpanel/contracts/api/copy-wait';
import { Fault } from '@proxpanel/contracts/fault';
import {
  pendingKey,
  type KeyedRequest,
  type KeyedWrites,
  type KeyStore,
  type PendingKey,
  type StoredKey,
} from './idempotency-ports.ts';

const MAX_REPEAT_WAIT_MS = 5_000;

export function createKeyedWrites(store: KeyStore, encryptionKey: string | null): KeyedWrites {
  const inTurn = createTurns();
  return async (request, write) => {
    const key: PendingKey = {
      id: hash('sha256', JSON.stringify([request.username, request.key]), 'base64url'),
      fingerprint: fingerprintOf(request, encryptionKey),
      // The schema keeps out what the API would not show. Sessions are issued after the commit, so they never get here.
      replyOf: (result) => request.endpoint.reply?.safeParse(result ?? { ok: true }).data ?? null,
    };
    return inTurn(key.id, () => runOnce(store, key, write));
  };
}

async function runOnce(store: KeyStore, key: PendingKey, write: () => Promise<unknown>): ReturnType<KeyedWrites> {
  await store.untilReady();
  try {
    return { reply: await pendingKey.run(key, write), isReplay: false };
  } catch (error) {
    // A repeat is always refused: by its transaction, or earlier by a check that sees the first write's effect.
    if (!(error instanceof Fault) || error.status >= 500) throw error;
    return { reply: replay(key, await store.confirm(key.id), error), isReplay: true };
  }
}

/**
 * Runs the requests with one key one after the other. The database would do that too, but each repeat of a long write would hold a
 * connection while it waits. Fault: OUTCOME_UNKNOWN.
 */
function createTurns(): <Result>(id: string, work: () => Promise<Result>) => Promise<Result> {
  const queues = new Map<string, Promise<unknown>>();
  return (id, work) => {
    const ahead = queues.get(id);
    const own =
      ahead === undefined
        ? work()
        : pTimeout(ahead, { milliseconds: MAX_REPEAT_WAIT_MS, message: outcomeUnknown() }).then(work);
    const all: Promise<unknown> = Promise.allSettled([ahead, own]).then(
      () => queues.get(id) === all && queues.delete(id),
    );
    queues.set(id, all);
    return own;
  };
}

/** Runs a write whose reply is neither its transaction's result nor `{ ok: true }`, so that a repeat gets the same reply. */
export async function writeWithReply<Result, Reply>(
  write: () => Promise<Result>,
  toReply: (result: Result) => Reply,
): Promise<Reply> {
  return toReply(await withStoredReply(write, toReply));
}

/** Runs a write whose repeat gets `toReply` of its result. */
export function withStoredReply<Result>(
  write: () => Promise<Result>,
  toReply: (result: Result) => unknown,
): Promise<Result> {
  const key = pendingKey.getStore();
  if (key === undefined) return write();
  return pendingKey.run({ ...key, replyOf: (result) => key.replyOf(toReply(result as Result)) }, write);
}

function replay(key: PendingKey, stored: StoredKey | null, refusal: Fault): unknown {
  // Beyond the limit on guesses, a repeated reply would tell that a password is the right one.
  if (stored === null || refusal.code === 'TOO_MANY_REQUESTS') throw refusal;
  if (stored.fingerprint !== key.fingerprint) {
    if (refusal.code === 'BAD_CREDENTIALS') throw refusal;
    throw new Fault('KEY_REUSED', 'This Idempotency-Key was used for another request. Nothing was saved.');
  }
  if (stored.reply !== null) return stored.reply;
  throw new Fault('ALREADY_DONE', 'This change was already saved. Its reply held a secret and cannot be repeated.');
}

const SECRET_FIELD = /(^|_)(password|secret|code)$/;

/** A copy of the database must not help to guess a password. So the hash is keyed, or else leaves the secrets out. */
function fingerprintOf({ key, endpoint, params, body }: KeyedRequest, encryptionKey: string | null): string {
  const content = body instanceof Uint8Array ? hash('sha256', body) : body;
  const text = JSON.stringify([key, endpoint.method, endpoint.path, params, content], (name, value: unknown) =>
    encryptionKey === null && SECRET_FIELD.test(name) ? true : value,
  );
  return createHmac('sha256', `proxpanel/idempotency ${encryptionKey ?? ''}`)
    .update(text)
    .digest('base64url');
}
