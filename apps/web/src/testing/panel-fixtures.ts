/** Test data: rows of the panel. When a test uses them in a reply, the API client checks them against their schemas. */
import type { MeReply } from '@proxpanel/contracts/accounts/auth';
import type { DashboardReply } from '@proxpanel/contracts/panel/dashboard';
import type { ReplyOf } from '@proxpanel/contracts/api/endpoints';
import type { InvoiceTotals } from '@proxpanel/contracts/panel/invoice-search';
import type { SignInOutlook, SignInSpeed } from '@proxpanel/contracts/panel/sign-in-outlook';
import type { Nas } from '@proxpanel/contracts/panel/nas';
import type { AuditEntry, BandwidthRule, Invoice } from '@proxpanel/contracts/panel/records';
import type { Reseller } from '@proxpanel/contracts/panel/resellers';
import type { UserRole } from '@proxpanel/contracts/roles';
import type { OpenSession } from '@proxpanel/contracts/accounts/sessions';
import type { CoaStatus, SubscriberSessions } from '@proxpanel/contracts/radius/coa';
import type { Service } from '@proxpanel/contracts/panel/services';
import type { Subscriber, SubscriberListReply } from '@proxpanel/contracts/panel/subscribers';
import { agoIso } from './node-fixtures.ts';

const DAY_MS = 86_400_000;

export function me(role: UserRole): MeReply {
  return {
    user: { username: role, role },
    accounts_from_main_since: null,
    writes: { allowed: true, sentence: 'Writes are accepted.', main_url: null },
    keeps_secrets: true,
  };
}

/** The field `writes` in the reply of a secondary. */
export const closedWrites: MeReply['writes'] = {
  allowed: false,
  sentence: 'This server is a secondary: changes are made on DC1 Primary (10.0.0.1).',
  main_url: 'http://10.0.0.1',
};

export function retention(): ReplyOf<'readRetention'> {
  return {
    keep_days: { sessions: null, daily_counters: null, audit_log: null, events: null },
    row_version: 0,
    sizes: {
      sessions: { bytes: 1_240_000_000, rows: 3_000_000 },
      daily_counters: { bytes: 410_000_000, rows: 5_400_000 },
      audit_log: { bytes: 52_000_000, rows: 180_000 },
      events: { bytes: 98_304, rows: null },
    },
    waiting: null,
  };
}

export function radiusSettings(): ReplyOf<'readRadiusSettings'> {
  return { settings: { time_zone: 'UTC', interim_interval_seconds: 300, router_logins: [] }, row_version: 0 };
}

export function panelSettings(): ReplyOf<'readPanelSettings'> {
  return {
    settings: { company_name: 'North Net', currency: 'EUR', support_contact: 'help@north.example' },
    row_version: 1,
  };
}

export function subscriber(changes: Partial<Subscriber> = {}): Subscriber {
  return {
    id: 1,
    username: 'amina',
    has_password: true,
    service_id: 1,
    service_name: 'Silver',
    reseller_id: null,
    reseller_name: null,
    expires_at: agoIso(-30 * DAY_MS),
    is_active: true,
    is_online: false,
    note: '',
    created_at: agoIso(10 * DAY_MS),
    updated_at: agoIso(DAY_MS),
    row_version: 4,
    ...changes,
  };
}

export function subscriberPage(
  subscribers: readonly Subscriber[],
  changes: Partial<SubscriberListReply> = {},
): SubscriberListReply {
  return {
    subscribers: [...subscribers],
    next: null,
    matches: { count: subscribers.length, more: false },
    ...changes,
  };
}

export function openSession(changes: Partial<OpenSession> = {}): OpenSession {
  return {
    id: '6d3c2c0e-0c0e-4d7e-9d52-6f0f4f0b8a11',
    began_at: agoIso(DAY_MS),
    address: '10.0.0.9',
    browser: 'Firefox',
    system: 'Linux',
    is_current: false,
    ...changes,
  };
}

export function service(changes: Partial<Service> = {}): Service {
  return {
    id: 1,
    name: 'Silver',
    download_kbps: 20_000,
    upload_kbps: 512,
    daily_quota_bytes: null,
    monthly_quota_bytes: 100_000_000_000,
    quota_reset_day: 1,
    slow_download_kbps: null,
    slow_upload_kbps: null,
    price_minor: 1_999,
    expiry_value: 1,
    expiry_unit: 'month',
    pool: 'pool-a',
    created_at: agoIso(90 * DAY_MS),
    updated_at: agoIso(90 * DAY_MS),
    row_version: 2,
    ...changes,
  };
}

export function rule(changes: Partial<BandwidthRule> = {}): BandwidthRule {
  return {
    id: 7,
    service_id: 1,
    name: 'Night',
    from_time: '00:00',
    to_time: '06:30',
    download_kbps: 50_000,
    upload_kbps: 5_000,
    is_active: true,
    row_version: 0,
    ...changes,
  };
}

export function nas(changes: Partial<Nas> = {}): Nas {
  return {
    id: 3,
    name: 'Tower 1',
    address: '10.1.0.1',
    type: 'mikrotik',
    ports: null,
    coa_enabled: false,
    coa_address: null,
    coa_port: 3799,
    created_at: agoIso(90 * DAY_MS),
    updated_at: agoIso(90 * DAY_MS),
    row_version: 0,
    ...changes,
  };
}

export function sessionsWith(changes: Partial<SubscriberSessions['sessions'][number]>): SubscriberSessions {
  const router = { router_name: 'Tower 1', router_address: '10.1.0.1', router_type: 'mikrotik', coa_enabled: true };
  const state = { started_at: agoIso(DAY_MS), is_open: true, disconnect: null, speed_change: null };
  return { sessions: [{ id: 1, framed_ip: '10.2.0.9', ...router, ...state, ...changes }], coa_routers: 'some' };
}

export function coaStatus(changes: Partial<CoaStatus> = {}): CoaStatus {
  const held = { count: 0, until: null, rows: [] };
  return { targets: [], queued: { disconnects: 0, speed_changes: 0 }, held, ...changes };
}

export function reseller(changes: Partial<Reseller> = {}): Reseller {
  return {
    id: 5,
    username: 'north',
    display_name: 'North Shop',
    is_active: true,
    subscriber_count: 12,
    balance_minor: -505,
    currency: 'EUR',
    other_balances: [],
    created_at: agoIso(90 * DAY_MS),
    row_version: 1,
    ...changes,
  };
}

export function invoice(changes: Partial<Invoice> = {}): Invoice {
  return {
    id: 9,
    number: 'INV-9',
    subscriber_id: 1,
    subscriber_name: 'amina',
    service_name: 'Silver',
    amount_minor: 1_999,
    currency: 'EUR',
    status: 'open',
    issued_at: agoIso(DAY_MS),
    due_at: null,
    row_version: 0,
    ...changes,
  };
}

export function invoiceTotals(changes: Partial<InvoiceTotals> = {}): InvoiceTotals {
  const none = { count: 0, amount_minor: 0 };
  return { currency: 'EUR', open: none, paid: none, cancelled: none, other_currencies: [], ...changes };
}

export function signInOutlook(speed: Partial<SignInSpeed> = {}, changes: Partial<SignInOutlook> = {}): SignInOutlook {
  return {
    refusals: [],
    speed: { reason: 'service', download_kbps: 20_000, upload_kbps: 512, rule_name: null, slow_until: null, ...speed },
    is_at_session_limit: false,
    ...changes,
  };
}

export function auditEntry(changes: Partial<AuditEntry> = {}): AuditEntry {
  return {
    id: 100,
    at: agoIso(60_000),
    actor: 'admin',
    address: '203.0.113.7',
    action: 'change',
    entity: 'subscriber',
    entity_id: '1',
    entity_name: 'amina',
    changes: { note: ['', 'pays in cash'], password: 'changed' },
    ...changes,
  };
}

export function dashboard(changes: Partial<DashboardReply> = {}): DashboardReply {
  return {
    counted_at: agoIso(12_000),
    source: 'cache',
    subscribers: { total: 12_480, online: 7_310, active: 12_001, expired: 401, expiring_in_7_days: 78 },
    sessions: { open: 7_322, started_today: 20_115 },
    server: { cpu_percent: 21, memory_percent: 48, disk_percent: null },
    ...changes,
  };
}
