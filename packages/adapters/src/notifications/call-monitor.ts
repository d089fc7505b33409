/** One call to the heartbeat URL. */
import type { SendResult } from '@proxpanel/cluster/ports/notifier-ports';
import { chunksOf } from '@proxpanel/cluster/ports/shared/http-request';
import { say } from '@proxpanel/contracts/messages/say';
import { callReceiver, resultOfStatus } from './call-receiver.ts';
import { retry } from './send-result.ts';

/** Healthchecks.io answers a mistyped URL with status 200 and this text. */
const NOT_FOUND = 'OK (not found)';

export function callMonitor(url: string, signal: AbortSignal): Promise<SendResult> {
  return callReceiver(url, { method: 'GET', headers: {}, signal }, async (reply) => {
    const result = resultOfStatus(reply);
    if (result.outcome !== 'delivered') return result;
    let start = '';
    for await (const chunk of chunksOf(reply, signal)) {
      start += chunk.toString();
      if (!NOT_FOUND.startsWith(start)) break;
    }
    return start.startsWith(NOT_FOUND) ? retry('unknown_url', say('The monitor does not know this URL.')) : result;
  });
}
