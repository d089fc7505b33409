/**
 * Kysely's types of the panel's tables, which `panel-migration.ts` creates. A column has the name that its field has in the
 * contract. The code that changes a row also sets its version and time.
 */
import type { ColumnType, Generated } from 'kysely';
import type { ReplyOf } from '@proxpanel/contracts/api/endpoints';
import type { Nas } from '@proxpanel/contracts/panel/nas';
import type { AuditEntry, BandwidthRule, Invoice, PanelSettings, QuotaUse } from '@proxpanel/contracts/panel/records';
import type { UserRole } from '@proxpanel/contracts/roles';
import type { Service } from '@proxpanel/contracts/panel/services';

/** The columns that the database fills in when the code names no value. */
type FilledIn = 'id' | 'at' | 'created_at' | 'updated_at' | 'issued_at' | 'row_version';
/** The type of a table whose columns are the fields of `Row`. */
type TableOf<Row> = { [Name in keyof Row]: Name extends FilledIn ? Generated<Row[Name]> : Row[Name] };

interface UsersTable {
  id: Generated<number>;
  username: string;
  role: Exclude<UserRole, 'staff'>;
  password_hash: string;
  display_name: Generated<string>;
  is_active: Generated<boolean>;
  created_at: Generated<string>;
  row_version: Generated<number>;
  /** Sessions of this user that began earlier are refused. */
  sessions_valid_from: Generated<string | null>;
  /** Staff are stored as disabled viewers with this state. null: not staff. */
  staff_state: Generated<'active' | 'disabled' | null>;
  /** JSON: `StoredSecondFactor` of the panel. */
  second_factor: ColumnType<unknown, string | null | undefined, string | null>;
}

interface SubscribersTable {
  id: Generated<number>;
  username: string;
  /** The username in lower case. The database generates it. */
  name_key: ColumnType<string, never, never>;
  password_sealed: Generated<Buffer | null>;
  service_id: Generated<number | null>;
  reseller_id: Generated<number | null>;
  expires_at: Generated<string | null>;
  is_active: Generated<boolean>;
  fixed_ip: Generated<string | null>;
  open_sessions: Generated<number>;
  note: Generated<string>;
  created_at: Generated<string>;
  updated_at: Generated<string>;
  row_version: Generated<number>;
}

type AuditLogTable = Omit<TableOf<AuditEntry>, 'changes' | 'names' | 'currency'> & {
  changes: ColumnType<Record<string, unknown>, string, never>;
};

type InvoicesTable = Omit<TableOf<Invoice>, 'number' | 'status'> & {
  status: ColumnType<Invoice['status'], never, Invoice['status']>;
};

interface RadacctTable {
  radacctid: Generated<number>;
  acctsessionid: string;
  acctuniqueid: string;
  username: string | null;
  nasipaddress: string;
  acctstarttime: string | null;
  acctupdatetime: string | null;
  acctstoptime: string | null;
  acctinputoctets: number | null;
  acctoutputoctets: number | null;
}

export interface PanelTables {
  users: UsersTable;
  services: TableOf<Service>;
  subscribers: SubscribersTable;
  nas_devices: TableOf<Nas> & { secret_sealed: Buffer };
  audit_log: AuditLogTable;
  reseller_transactions: Omit<TableOf<ReplyOf<'createTransaction'>>, 'reseller_name'>;
  invoices: InvoicesTable;
  bandwidth_rules: TableOf<BandwidthRule>;
  fup_counters: ReplyOf<'subscriberUsage'>['days'][number] & { subscriber_id: number };
  /** A view. It calculates what each subscriber has used of the quotas. */
  fup_states: QuotaUse & { subscriber_id: number };
  panel_settings: PanelSettings & { the_only: Generated<boolean>; row_version: Generated<number> };
  radius_settings: ReplyOf<'readRadiusSettings'>['settings'] & {
    interval_changed_at: string;
    time_zone_chosen_at: string | null;
    row_version: number;
  };
  /** Only the database's own triggers write this table. */
  reseller_counts: { reseller_id: number; subscribers: number };
  radacct: RadacctTable;
}
