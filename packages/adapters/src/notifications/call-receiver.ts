/** One HTTP request to a receiver. Redirects are not followed. */
import { Agent as HttpAgent, type IncomingMessage } from 'node:http';
import { Agent as HttpsAgent } from 'node:https';
import type { SendResult } from '@proxpanel/cluster/ports/notifier-ports';
import { destroyAgents, sendHttp, type SentRequest } from '@proxpanel/cluster/ports/shared/http-request';
import { createStepWatch, StepTimeout } from '@proxpanel/cluster/ports/shared/step-watch';
import { say } from '@proxpanel/contracts/messages/say';
import { DELIVERED, final, retry } from './send-result.ts';
import { refuseLinkLocal, TO_RECEIVER } from './targets.ts';

export function resultOfStatus({ statusCode: status = 0, headers }: IncomingMessage): SendResult {
  if (status >= 200 && status < 300) return DELIVERED;
  const sentence = say('The receiver answered with HTTP status {status}.', { status: String(status) });
  if (status === 410) return final('gone', sentence);
  // A date counts from the receiver's own clock.
  const after = headers['retry-after'] ?? '0';
  return retry(
    'http_status',
    sentence,
    /^\d+$/.test(after) ? Number(after) * 1_000 : Date.parse(after) - Date.parse(headers.date ?? ''),
  );
}

export async function callReceiver(
  address: string,
  request: SentRequest,
  evaluate: (reply: IncomingMessage) => SendResult | Promise<SendResult> = resultOfStatus,
): Promise<SendResult> {
  const url = new URL(address);
  refuseLinkLocal(url.hostname);
  const agents = { plain: new HttpAgent({ ...TO_RECEIVER }), tls: new HttpsAgent({ ...TO_RECEIVER }) };
  const headers = { 'user-agent': 'ProxPanel', 'content-type': 'application/json', ...request.headers };
  const steps = createStepWatch(url.hostname);
  try {
    return await evaluate(await sendHttp(url, agents, { ...request, headers }, steps.watchRequest));
  } catch (error) {
    throw request.signal.aborted && !(error instanceof StepTimeout) ? new StepTimeout(steps.step, error) : error;
  } finally {
    destroyAgents(agents);
  }
}
