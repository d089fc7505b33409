/** Which endpoints staff may call (docs/panel.md#people). An endpoint that is not listed is closed to them. */
import type { UserRole } from '../roles.ts';
import { isForPeople, rolesByAccess } from './endpoint.ts';
import { endpoints, type EndpointName } from './endpoints.ts';

const STAFF: ReadonlySet<EndpointName> = new Set([
  // Their own account.
  'me',
  'logout',
  'changePassword',
  'endOtherSessions',
  'listSessions',
  'endSession',
  'readSecondFactor',
  'turnOnSecondFactor',
  'turnOffSecondFactor',
  // Single subscribers.
  'dashboard',
  'listSubscribers',
  'createSubscriber',
  'readSubscriber',
  'changeSubscriber',
  'removeSubscriber',
  'previewRenewal',
  'subscriberUsage',
  'signInOutlook',
  'subscriberRejects',
  'subscriberSessions',
  'disconnectSubscriber',
  // Invoices. A printed one has the company's name and contact.
  'listInvoices',
  'invoiceTotals',
  'createInvoice',
  'readInvoice',
  'changeInvoice',
  'readPanelSettings',
  // To read.
  'listServices',
  'listAudit',
]);

/** Returns the roles that may call this endpoint. Empty if it is not for signed-in people. */
export function rolesFor(name: EndpointName): readonly UserRole[] {
  const { access } = endpoints[name];
  if (!isForPeople(access)) return [];
  return STAFF.has(name) ? [...rolesByAccess[access], 'staff'] : rolesByAccess[access];
}
