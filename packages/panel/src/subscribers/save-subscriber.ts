/** Adds and changes subscribers. */
import type { User } from '@proxpanel/contracts/accounts/auth';
import { hasRight } from '@proxpanel/contracts/accounts/rights';
import type { ChangeSubscriberBody, CreateSubscriberBody, Subscriber } from '@proxpanel/contracts/panel/subscribers';
import { Fault } from '@proxpanel/contracts/fault';
import { ownerOf, requireMayChooseReseller } from '../ownership.ts';
import type { BusinessCalendar, ResellerStore, ServiceStore, SubscriberStore, SubscriberValues } from '../ports.ts';
import type { ColumnSeal } from '../seal-column.ts';
import { resolveTime } from '../business-time.ts';
import { serviceNeeded } from './service-rule.ts';

export interface SubscriberDeps {
  readonly subscribers: SubscriberStore;
  readonly services: ServiceStore;
  readonly resellers: ResellerStore;
  readonly calendar: BusinessCalendar;
  readonly seal: ColumnSeal;
  readonly nowMs: () => number;
}

/**
 * Adds a subscriber. If a reseller does this, the subscriber belongs to that reseller. If the body contains a service but no
 * end date, the end date is calculated from the service. Faults: DUPLICATE, ADMIN_ONLY, NOT_AVAILABLE, NOT_FOUND if the
 * service does not exist, INVALID_REQUEST if the user must name one, READ_ONLY, DATABASE_DOWN.
 */
export async function createSubscriber(
  deps: SubscriberDeps,
  user: User,
  body: CreateSubscriberBody,
): Promise<Subscriber> {
  const values = { ...(await toStoredValues(deps, user, body)), username: body.username };
  if (body.service_id == null && !hasRight(user, 'omitService')) throw missingService();
  if (body.service_id != null && body.expires_at === undefined) {
    const { expiry_value: count, expiry_unit: unit } = await deps.services.find(body.service_id);
    values.expires_at = count === null ? null : await deps.calendar.add(deps.nowMs(), count, unit);
  }
  if (user.role === 'reseller') values.reseller_id = await deps.resellers.idOf(user.username);
  return deps.subscribers.insert(values, user.username);
}

/**
 * Changes a subscriber. If the row has changed since the caller read it, nothing is saved. Faults: ROW_CHANGED, NOT_FOUND,
 * DUPLICATE, ADMIN_ONLY, NOT_AVAILABLE, INVALID_REQUEST if the user may not take the service away, READ_ONLY, DATABASE_DOWN.
 */
export async function changeSubscriber(
  deps: Pick<SubscriberDeps, 'subscribers' | 'seal' | 'calendar'>,
  user: User,
  id: number,
  { row_version: rowVersion, ...body }: ChangeSubscriberBody,
): Promise<Subscriber> {
  const target = { id, rowVersion, owner: ownerOf(user) };
  const values = await toStoredValues(deps, user, body);
  if (body.service_id === null && !hasRight(user, 'omitService')) {
    if ((await deps.subscribers.find(id, target.owner)).service_id !== null) throw missingService();
    // It has none already. Leaving the column out also keeps a service that somebody sets at this moment.
    delete values.service_id;
  }
  return deps.subscribers.update(target, values, user.username);
}

const missingService = (): Fault => new Fault('INVALID_REQUEST', serviceNeeded().sentence, { field: 'service_id' });

/**
 * Returns the columns for what a person sent. Faults: ADMIN_ONLY when anybody but an admin sets `reseller_id` or `fixed_ip`,
 * NOT_AVAILABLE for a password when there is no key to encrypt it.
 */
async function toStoredValues(
  { seal, calendar }: Pick<SubscriberDeps, 'seal' | 'calendar'>,
  user: User,
  { password, ...body }: Omit<ChangeSubscriberBody, 'row_version'>,
): Promise<SubscriberValues> {
  if (body.reseller_id !== undefined) requireMayChooseReseller(user);
  if (!hasRight(user, 'setFixedIp') && body.fixed_ip !== undefined) {
    throw new Fault('ADMIN_ONLY', 'Only an admin sets a fixed IP address.', { field: 'fixed_ip' });
  }
  const expiry = body.expires_at == null ? {} : { expires_at: await resolveTime(calendar, body.expires_at) };
  return { ...body, ...expiry, password_sealed: password === undefined ? undefined : seal.seal(password) };
}
