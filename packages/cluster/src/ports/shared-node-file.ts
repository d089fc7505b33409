/** Applies the changes of all callers to one node.json, on disk or in a test's memory (docs/architecture.md#nodejson). */
import { fileForm, type WrittenNodeFile } from './file-form.ts';
import type { Login } from '@proxpanel/contracts/cluster/peer';
import { makeServerKeys } from './server-keys.ts';
import { nodeFileSchema, type NodeFile } from './node-file.ts';
import type { LogPort, NodeFilePort } from './ports.ts';
import { errorFields } from '@proxpanel/contracts/defect';

interface Waiting {
  /** Keep the change in memory if the file cannot be written. */
  readonly remember: boolean;
  readonly change: (current: NodeFile) => NodeFile;
  readonly done: (file: NodeFile) => void;
  readonly failed: (reason: unknown) => void;
}

interface Written {
  readonly log: LogPort;
  /** Resolves once `next` is stored, so that the next start of this server reads it. */
  write(next: WrittenNodeFile): Promise<void>;
}

/** Returns the port that all callers share. Changes are applied one after another, and each resolves when it is written. */
export function shareNodeFile({ write, log }: Written, opened: NodeFile): NodeFilePort {
  const listeners = new Set<(next: NodeFile) => void>();
  let current = opened;
  let queue: Waiting[] = [];
  let writing = false;
  let lastWriteFailed = false;

  /**
   * If changes arrive while a write runs, they wait for its end. Then this function applies them in their order, and writes
   * them together with one fsync.
   */
  async function drain(): Promise<void> {
    writing = true;
    while (queue.length > 0) {
      const batch = queue;
      queue = [];
      const { next, applied } = applyAll(current, batch);
      try {
        if (next !== current) {
          await write(fileForm(next));
          lastWriteFailed = false;
        }
      } catch (error) {
        lastWriteFailed = true;
        remember(applied, error);
        continue;
      }
      const changed = next !== current;
      current = next;
      if (changed) tell(listeners, current, log);
      for (const { done } of applied) done(next);
    }
    writing = false;
  }

  /**
   * After a failed write: keeps only the changes from `updateOrRemember`, in memory. The other changes fail, because they
   * must survive a restart.
   */
  function remember(applied: readonly Waiting[], error: unknown): void {
    const kept = applied.filter((waiting) => waiting.remember);
    for (const { failed } of applied.filter((waiting) => !waiting.remember)) failed(error);
    if (kept.length === 0) return;
    log.warn(errorFields(error), 'writing node.json failed; keeping the change in memory');
    const { next, applied: held } = applyAll(current, kept);
    current = next;
    tell(listeners, current, log);
    for (const { done } of held) done(next);
  }

  function enqueue(change: Waiting['change'], remember: boolean): Promise<NodeFile> {
    const { promise, resolve, reject } = Promise.withResolvers<NodeFile>();
    queue.push({ change, remember, done: resolve, failed: reject });
    // `drain` cannot reject: each caller gets the fault of its own change.
    if (!writing) void drain();
    return promise;
  }

  return {
    get: () => current,
    lastWriteFailed: () => lastWriteFailed,
    update: (change) => enqueue(change, false),
    updateOrRemember: (change) => enqueue(change, true),
    onChange: (listener) => {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
  };
}

function tell(listeners: ReadonlySet<(next: NodeFile) => void>, next: NodeFile, log: LogPort): void {
  for (const listener of listeners) {
    try {
      listener(next);
    } catch (error) {
      // The file is already written, so a listener's error must not make the caller's update fail.
      log.error({ err: error }, 'a listener to node.json failed');
    }
  }
}

/** A change that throws, or whose result is not a valid node.json, fails alone. The other changes are still applied. */
function applyAll(current: NodeFile, batch: readonly Waiting[]): { next: NodeFile; applied: Waiting[] } {
  const applied: Waiting[] = [];
  let next = current;
  for (const waiting of batch) {
    try {
      const changed = waiting.change(next);
      if (changed !== next) next = freeze(nodeFileSchema.parse(fileForm(changed)));
      applied.push(waiting);
    } catch (error) {
      waiting.failed(error);
    }
  }
  return { next, applied };
}

/** Changes nothing, but makes the panel write the file. A change that returns its argument writes nothing. */
export function writtenAgain(file: NodeFile): NodeFile {
  return { ...file };
}

// The adapters' changes. An adapter may import only `ports/`, so they are here. All other changes are in `state/`.

/** Records the data directory that the local PostgreSQL has reported. */
export function withDataDirectory(file: NodeFile, dataDirectory: string): NodeFile {
  return { ...file, postgres_data_directory: dataDirectory };
}

/** Records the panel's own login. If there is one already, it stays: another caller may have made one a moment earlier. */
export function withPanelLogin(file: NodeFile, login: Login): NodeFile {
  return { ...file, panel_database: file.panel_database ?? login };
}

/**
 * Records the times in the newest accepted tokens (docs/safety.md#signatures). A later time that is known already stays.
 *
 * @param times Key: the caller. Value: the `iat` of its token, in seconds.
 * @param oldest entries before this time are deleted, in seconds.
 */
export function withNewestTimes(file: NodeFile, times: ReadonlyMap<string, number>, oldest: number): NodeFile {
  const merged = new Map(Object.entries(file.newest_iat_by_issuer).filter(([, iat]) => iat >= oldest));
  for (const [issuer, iat] of times) merged.set(issuer, Math.max(iat, merged.get(issuer) ?? iat));
  return { ...file, newest_iat_by_issuer: Object.fromEntries(merged) };
}

/**
 * Records the id of the data in Redis (docs/safety.md#redis). Changes nothing if this server is in no cluster.
 *
 * @param runId main: the run of Redis in which the id was found. undefined: on a replica, the run says nothing.
 */
export function withRedisDataset(file: NodeFile, id: string, runId: string | undefined): NodeFile {
  if (file.membership === null) return file;
  const { redis_seen_run_id: _, ...membership } = file.membership;
  const seen = runId === undefined ? {} : { redis_seen_run_id: runId };
  return { ...file, membership: { ...membership, redis_dataset_id: id, ...seen } };
}

/** Returns the node.json of a new server. `serverId`: a new UUID. */
export function firstFile(serverId: string): NodeFile {
  return {
    format: 1,
    server_id: serverId,
    address: null,
    membership: null,
    ended_membership: null,
    join_script: null,
    member_keys: makeServerKeys(),
    former_keys: [],
    accounts_from_main_since: null,
    cluster_database: null,
    panel_database: null,
    former_logins: [],
    postgres_data_directory: null,
    newest_iat_by_issuer: {},
    journal: [],
  };
}

/**
 * Makes the object read-only, because all readers share it. All of them would see a direct change, but nobody would write it
 * to disk.
 */
export function freeze<Value>(value: Value): Value {
  if (typeof value === 'object' && value !== null && !Object.isFrozen(value)) {
    Object.freeze(value);
    for (const inner of Object.values(value)) freeze(inner);
  }
  return value;
}
