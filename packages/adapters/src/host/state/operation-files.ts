/**
 * Stores long operations in STATE_DIR/operations/<id>.json. So they survive a restart of the panel or the loss of the
 * database (docs/architecture.md#nodejson).
 */
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { operationSchema, type Operation } from '@proxpanel/contracts/cluster/operations';
import type { LogPort, OperationFilesPort } from '@proxpanel/cluster/ports/ports';
import { errorFields } from '@proxpanel/contracts/defect';
import { Fault, messageOf } from '@proxpanel/contracts/fault';
import pLimit from 'p-limit';
import { removeLeftovers } from './atomic-file.ts';
import { createReserve, type Reserve } from './reserve.ts';
import { openPrivateDirectory } from './state-directory.ts';
import { readRecordFiles } from './record-files.ts';

/**
 * How many finished operations are kept. Each needs about 4 kB. They are for people who want to see how an operation went.
 * The history is in the events.
 */
const KEPT = 200;
/**
 * On a full disk, each new operation uses one file of the reserve (see reserve.ts). Later changes of the same operation use
 * the same file.
 */
const RESERVE = { name: 'reserve', fileBytes: 16 * 1_024, files: 16 };
const KIND = { schema: operationSchema, format: 1, what: 'an operation file' };

/**
 * Reads all operations once. After that, only `save` uses the disk. A file that cannot be understood is logged and ignored,
 * but not deleted. An old operation must not prevent the panel from starting.
 *
 * @throws Fault HOST_FAULT when the directory cannot be used.
 */
export async function openOperationFiles(parts: {
  readonly stateDir: string;
  readonly log: LogPort;
}): Promise<OperationFilesPort> {
  const directory = join(parts.stateDir, 'operations');
  await openPrivateDirectory(directory);
  await removeLeftovers(directory);
  const { records, refuseIfNewer } = await readRecordFiles(directory, KIND, parts.log);
  const operations = new Map(records.map((operation) => [operation.id, operation]));
  const reserve = createReserve({ directory, log: parts.log, ...RESERVE });
  await reserve.refill();
  /** Saves run one after another, so that an earlier state never overwrites a later one. */
  const inOrder = pLimit(1);
  /**
   * Operations whose write waits for the end of another write. If the same operation changes again during this time, only
   * its newest state is written. It contains everything that the earlier state contained.
   */
  const waiting = new Map<string, { newest: Operation; readonly saved: Promise<void> }>();
  return {
    save: async (operation) => {
      refuseIfNewer(operation.id);
      const behind = waiting.get(operation.id);
      if (behind !== undefined) {
        behind.newest = operation;
        return behind.saved;
      }
      const saved = inOrder(() => {
        const newest = waiting.get(operation.id)?.newest ?? operation;
        waiting.delete(operation.id);
        return save({ directory, reserve, log: parts.log }, operations, newest);
      });
      waiting.set(operation.id, { newest: operation, saved });
      return saved;
    },
    read: async (id) => operations.get(id) ?? null,
    list: async () => newestFirst(operations),
  };
}

async function save(
  { directory, reserve, log }: { readonly directory: string; readonly reserve: Reserve; readonly log: LogPort },
  operations: Map<string, Operation>,
  operation: Operation,
): Promise<void> {
  const valid = operationSchema.parse(operation);
  const path = pathOf(directory, valid.id);
  try {
    await reserve.write(path, `${JSON.stringify({ format: KIND.format, ...valid }, null, 2)}\n`, 0o600);
    operations.set(valid.id, valid);
    const ended = newestFirst(operations).filter(({ state }) => state !== 'running');
    for (const { id } of ended.slice(KEPT)) {
      await rm(pathOf(directory, id), { force: true });
      operations.delete(id);
    }
  } catch (error) {
    // During a hand-over, main gives its role away, because its database is dead. This must continue even if the disk is
    // full (docs/safety.md#room). So keep the operation only in memory. If a restart loses it, the other servers still know
    // it.
    if (valid.kind === 'hand_over') {
      operations.set(valid.id, valid);
      log.warn(
        { operation_id: valid.id, ...errorFields(error) },
        "saving the hand-over's operation file failed; keeping it in memory",
      );
      return;
    }
    throw new Fault('HOST_FAULT', `${path} cannot be written: ${messageOf(error)}.`, { cause: error });
  }
}

function newestFirst(operations: ReadonlyMap<string, Operation>): Operation[] {
  return [...operations.values()].sort((a, b) => Date.parse(b.started_at) - Date.parse(a.started_at));
}

function pathOf(directory: string, id: string): string {
  return join(directory, `${id}.json`);
}
