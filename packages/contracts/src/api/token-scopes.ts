/**
 * Which endpoints an API token may call (docs/api.md#scopes). An endpoint that is not listed is closed to all tokens. Never
 * list one that makes a login or returns a secret: its caller would keep access beyond the token's scope and lifetime.
 */
import { TOKEN_SCOPES, type TokenScope } from '../accounts/api-tokens.ts';
import type { EndpointName } from './endpoints.ts';

const CLUSTER_READ: readonly EndpointName[] = [
  'openApi',
  'clusterStatus',
  'operation',
  'checklist',
  'events',
  'eventsAsCsv',
  'eventsAsJson',
  'figures',
  'nodeMetrics',
];

const CLUSTER_CHANGE: readonly EndpointName[] = [
  'promote',
  'rehearse',
  'hold',
  'endHold',
  'claimMain',
  'demote',
  'endDemotion',
  'acknowledgeFailover',
  'confirmMainOff',
  'allowAsync',
  'sellAnyway',
  'settleLines',
  'backupDone',
  'nightlyBackup',
  'renameNode',
  'changeSettings',
  'changePlacement',
];

const PANEL: readonly EndpointName[] = [
  'openApi',
  'dashboard',
  'listSubscribers',
  'exportSubscribers',
  'importSubscribers',
  'listSubscriberIds',
  'bulkAction',
  'massProgress',
  'createSubscriber',
  'readSubscriber',
  'changeSubscriber',
  'removeSubscriber',
  'previewRenewal',
  'subscriberUsage',
  'signInOutlook',
  'subscriberRejects',
  'listServices',
  'createService',
  'changeService',
  'removeService',
  'listBandwidthRules',
  'createBandwidthRule',
  'changeBandwidthRule',
  'removeBandwidthRule',
  'listNas',
  'createNas',
  'changeNas',
  'removeNas',
  'heardRouters',
  'coaStatus',
  'testCoa',
  'subscriberSessions',
  'disconnectSubscriber',
  'listResellers',
  'listTransactions',
  'createTransaction',
  'listInvoices',
  'invoiceTotals',
  'exportInvoices',
  'createInvoice',
  'readInvoice',
  'changeInvoice',
  'readPanelSettings',
];

/** Returns the scopes that each allow this endpoint. Empty: no token may call it. */
export function scopesFor(name: EndpointName): TokenScope[] {
  const allows: Record<TokenScope, boolean> = {
    metrics: name === 'prometheusMetrics',
    'cluster:read': CLUSTER_READ.includes(name),
    'cluster:change': CLUSTER_READ.includes(name) || CLUSTER_CHANGE.includes(name),
    panel: PANEL.includes(name),
  };
  return TOKEN_SCOPES.filter((scope) => allows[scope]);
}
