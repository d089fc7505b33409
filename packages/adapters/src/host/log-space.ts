/** Says whether the log's disk has space for unnecessary lines. */
import { fstatSync } from 'node:fs';
import { diskUsage } from './machine-metrics.ts';

/**
 * If less than this is free, the space is for PostgreSQL and node.json. The log then leaves out lines that anybody can cause,
 * for example refused requests.
 */
const MIN_FREE_BYTES = 64 * 1_024 * 1_024;
const FRESH_MS = 5_000;

/**
 * Returns a function that says whether there is space. It answers at once, from a measurement that is some seconds old.
 * Before the first measurement, and if the path does not exist, it returns true.
 */
export function createLogSpaceCheck(logPath = pathOfLog(), minFreeBytes = MIN_FREE_BYTES): () => boolean {
  let hasSpace = true;
  let lookedMs = -Infinity;
  return () => {
    if (performance.now() - lookedMs > FRESH_MS) {
      lookedMs = performance.now();
      diskUsage(logPath).then(
        (disk) => {
          hasSpace = disk === null || disk.freeBytes > minFreeBytes;
        },
        () => {
          // The disk could not be measured. It may be full, so write no unnecessary lines to it.
          hasSpace = false;
        },
      );
    }
    return hasSpace;
  };
}

/** If standard output is a pipe or a socket, a log service stores the lines, usually in /var/log. */
function pathOfLog(): string {
  return fstatSync(1).isFile() ? '/proc/self/fd/1' : '/var/log';
}
