/** Which replies wait until a secondary has the write (docs/api.md#confirmed-writes). */
import { Fault } from '../fault.ts';
import { isForPeople, type CopyWait, type Endpoint } from './endpoint.ts';

/** The limit for a reply with a secret that is shown once. Without the reply, the secret would be lost for certain. */
export const BRIEF_WAIT_MS = 1_000;
/** An import keeps its locks, so between two batches it waits only while the secondary lacks more than this. */
export const IMPORT_SLACK_BYTES = 4 * 1024 * 1024;

/** Every write of the panel's data waits, and no operation of the cluster, unless its row says otherwise. */
export function copyWaitOf({ method, access, path, copyWait }: Endpoint): CopyWait {
  return copyWait ?? (method !== 'GET' && isForPeople(access) && !path.startsWith('/api/cluster/') ? 'full' : 'none');
}

export function outcomeUnknown(): Fault {
  const sentence = 'The change may have been saved or not: look before you repeat it.';
  return new Fault('OUTCOME_UNKNOWN', sentence, { reasons: [{ code: 'outcome_unknown', sentence }] });
}
