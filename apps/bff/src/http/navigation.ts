/** Distinguishes a browser that opens a page from a program that sends a request. */
import type { IncomingMessage } from 'node:http';

/**
 * Returns true when a browser opens a page. The request then has a header Accept that contains text/html. Requests for
 * images, and requests from scripts, load balancers and curl, do not contain text/html there. (The header Sec-Fetch-Mode
 * would say it directly, but browsers send it only over https.)
 */
export function isNavigation(request: Pick<IncomingMessage, 'method' | 'headers'>): boolean {
  return request.method === 'GET' && /\btext\/html\b/i.test(request.headers.accept ?? '');
}
