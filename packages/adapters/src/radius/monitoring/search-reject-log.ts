/** Searches this server's reject log, for one caller at a time (docs/radius.md#the-reject-log). */
import pLimit from 'p-limit';
import type { Logger } from 'pino';
import type { SearchRejectLog } from '@proxpanel/cluster/ports/radius-ports';
import { untilAborted } from '@proxpanel/cluster/ports/shared/until-aborted';
import { logIfDefect } from '@proxpanel/contracts/defect';
import { messageOf } from '@proxpanel/contracts/fault';
import type { FoundRejects, Reject, RejectSearch } from '@proxpanel/contracts/radius/rejects';
import { readRadiusInstallation } from '../setup/installation.ts';
import { readHostZone } from './local-times.ts';
import { readRejects } from './read-rejects.ts';

export const MAX_WAITING_SEARCHES = 32;

export function createRejectLogSearch({ log, stateDir }: { log: Logger; stateDir: string }): SearchRejectLog {
  // So a slow disk leaves Node's other threads free for node.json.
  const inTurn = pLimit(1);

  async function searchNow(search: RejectSearch, signal: AbortSignal): Promise<FoundRejects> {
    signal.throwIfAborted();
    const installation = await readRadiusInstallation(stateDir);
    if (installation === null) return { state: 'not_set_up', rejects: [] };
    const rejectLog = { spoolDirectory: installation.spoolDirectory, hostZone: await readHostZone() };
    const rejects: Reject[] = [];
    try {
      for await (const reject of readRejects(rejectLog, search, signal)) rejects.push(reject);
      return { state: 'read', rejects };
    } catch (error) {
      return failed(error, signal, rejects);
    }
  }

  function failed(error: unknown, signal: AbortSignal, rejects: Reject[]): FoundRejects {
    if (signal.aborted) return { state: 'no_answer', rejects };
    logIfDefect(log, error, 'the search of the reject log failed');
    log.debug({ reason: messageOf(error) }, 'reading the reject log failed');
    return { state: 'unreadable', rejects };
  }

  return async (search, signal) => {
    if (inTurn.pendingCount >= MAX_WAITING_SEARCHES) return { state: 'no_answer', rejects: [] };
    return untilAborted(signal, inTurn(searchNow, search, signal)).catch((error: unknown) => failed(error, signal, []));
  };
}
