/**
 * Routes with which this server describes itself. GET /health answers 200 as long as the panel runs, even if its database
 * is down (docs/load-balancers.md). The other routes describe the API (docs/decisions.md#one-endpoint-table).
 */
import { renderApiPage } from '@proxpanel/contracts/api/api-page';
import type { EndpointName } from '@proxpanel/contracts/api/endpoints';
import { describeApi } from '@proxpanel/contracts/api/openapi';
import type { Register } from '../http/endpoints/call.ts';
import { RawReply } from '../http/endpoints/raw-reply.ts';
import type { RoleView } from '../http/load-balancer.ts';

export interface AboutRouteDeps {
  readonly roleView: () => RoleView;
  readonly registeredNames: () => EndpointName[];
  /** The panel's version, with the same text as in heartbeats. */
  readonly version: string;
}

export function registerAboutRoutes(register: Register, { roleView, registeredNames, version }: AboutRouteDeps): void {
  register('health', () => Promise.resolve({ status: 'ok', role: roleView().role, version }));
  // Make the text when it is first asked for, because routes may be registered after this one.
  let written: string | null = null;
  register('openApi', async () => {
    written ??= JSON.stringify(describeApi(registeredNames(), version));
    return RawReply.writtenJson(written);
  });
  register('apiPage', async () => RawReply.text(renderApiPage(registeredNames(), version), 'text/html; charset=utf-8'));
}
