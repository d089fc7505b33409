/** The names of the fields in the audit log and in the rows of an old main. */
import { t } from '@lingui/core/macro';
import { unitWords, wordText } from '../ui/format.ts';

const fields = (): Readonly<Record<string, string>> => ({
  username: t`Username`,
  display_name: t`Display name`,
  password: t`Password`,
  is_active: t`Active`,
  scopes: t`Scopes`,
  note: t`Note`,
  name: t`Name`,
  service_id: t`Service id`,
  reseller_id: t`Reseller id`,
  subscriber_id: t`Subscriber id`,
  service_name: t`Service`,
  subscriber_name: t`Subscriber name`,
  expires_at: t`Expires`,
  fixed_ip: t`Fixed IP address`,
  download_kbps: t`Download speed`,
  upload_kbps: t`Upload speed`,
  daily_quota_bytes: t`Daily quota`,
  monthly_quota_bytes: t`Monthly quota`,
  quota_reset_day: t`Quota reset day`,
  slow_download_kbps: t`Download over quota`,
  slow_upload_kbps: t`Upload over quota`,
  port_limit: t`Sessions per router`,
  price_minor: t`Price`,
  expiry_value: t`Expiry value`,
  expiry_unit: t`Expiry unit`,
  pool: t`Pool`,
  address: t`Address`,
  type: t`Type`,
  ports: t`Ports`,
  secret: t`Secret`,
  coa_enabled: t`Disconnect and CoA`,
  coa_address: t`CoA address`,
  coa_port: t`CoA port`,
  count: t`Count`,
  from_time: t`From time`,
  to_time: t`To time`,
  amount_minor: t`Amount`,
  status: t`Status`,
  issued_at: t`Issued`,
  due_at: t`Due at`,
  number: t`Number`,
  company_name: t`Company name`,
  currency: t`Currency`,
  relabel: t`Existing amounts relabelled`,
  relabelled_invoices: t`Invoices`,
  relabelled_payments: t`Payments`,
  support_contact: t`Support contact`,
  time_zone: t`Time zone`,
  interim_interval_seconds: t`Interim interval (seconds)`,
  router_logins: t`Router logins`,
  backup: t`Backup`,
  sessions_days: t`Finished sessions (days)`,
  daily_counters_days: t`Daily counters (days)`,
  audit_log_days: t`Audit log (days)`,
  events_days: t`Events (days)`,
  rows_to_delete: t`Rows to delete`,
  added: t`New`,
  updated: t`Changed`,
  role: t`Role`,
  sessions: t`Sessions`,
  second_factor: t`Second factor`,
  started_at: t`Started`,
  ended_at: t`Ended`,
  download_bytes: t`Download`,
  upload_bytes: t`Upload`,
  router: t`Router`,
  service: t`Service`,
  reseller: t`Reseller`,
  subscriber: t`Subscriber`,
  kept: t`Kept`,
  actor: t`By`,
  description: t`Description`,
  sessions_valid_from: t`Sign-in last changed`,
  token: t`Token`,
  owner: t`Owner`,
  created_by: t`Created by`,
  secrets: t`Secret`,
  kind: t`Type`,
  enabled: t`Send messages`,
  language: t`Language`,
  chat_id: t`Chat ID`,
  host: t`SMTP server`,
  port: t`Port`,
  security: t`Encryption`,
  from: t`Sender`,
  to: t`Recipients`,
  format: t`Format`,
  url_host: t`URL`,
  signed: t`Signing secret`,
});

/** Returns the name of a field in words. A newer server's fields and an admin's own columns are shown as they are named. */
export function fieldWord(field: string): string {
  const words = fields();
  return (Object.hasOwn(words, field) ? words[field] : undefined) ?? wordText(field);
}

/** The server writes no secret into the log, only what happened to it. */
export function secretWord(word: 'changed' | 'set'): string {
  return word === 'changed' ? t`changed` : t`set`;
}

/** Fields whose values are words of the program, not of a person. */
const values = (): Readonly<Record<string, Readonly<Record<string, string>>>> => ({
  status: { open: t`open`, paid: t`paid`, cancelled: t`cancelled` },
  expiry_unit: unitWords(),
  kept: {
    old: t`the old main’s version`,
    main: t`main’s version`,
    renew: t`both renewals`,
    renew_all: t`all renewals`,
    mixed: t`parts of both versions`,
  },
  role: { admin: t`admin`, staff: t`staff`, viewer: t`viewer`, reseller: t`reseller` },
  second_factor: { on: t`on`, off: t`off` },
  sessions: { ended: t`ended`, 'one ended': t`one ended` },
});

/** Returns null if the value is a text that a person has typed. */
export function valueWord(field: string, value: string): string | null {
  return values()[field]?.[value] ?? null;
}
