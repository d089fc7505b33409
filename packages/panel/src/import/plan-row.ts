/** Decides what the import does with one valid row, given the subscriber of that name. */
import { say } from '@proxpanel/contracts/messages/say';
import type { ImportError } from '@proxpanel/contracts/panel/subscriber-import';
import { unescapeFormulas } from './unescape-formulas.ts';
import type { EarlierValues, ImportedValues, JournalFacts, PlannedRow, StoredSubscriber } from '../import-ports.ts';
import { tryToOpen, type ColumnSeal } from '../seal-column.ts';
import { serviceNeeded } from '../subscribers/service-rule.ts';
import { planUpdate, type Column, type Update } from './plan-update.ts';
import type { FileRow } from './read-row.ts';

export interface PlanRules {
  readonly seal: ColumnSeal;
  readonly update: boolean;
  readonly keepsLongerExpiries: boolean;
  readonly nowMs: number;
  /** null: the file has no `exported_at`, or the database has no change journal. */
  readonly journal: JournalFacts | null;
  /** The reseller who imports. null: an admin. */
  readonly ownerId: number | null;
  readonly mayOmitService: boolean;
  /** By service: when a subscriber who begins now expires. */
  readonly expiries: ReadonlyMap<number | null | undefined, string | null>;
}

const NEW_SUBSCRIBER = {
  id: null,
  row_version: 0,
  digest: '',
  username: '',
  password_sealed: null,
  service_id: null,
  reseller_id: null,
  is_active: true,
  fixed_ip: null,
  note: '',
} as const;

/** A planned row with what the report says about it. */
export interface RowPlan {
  readonly planned: PlannedRow;
  /** Only for a stored subscriber, with `update`. */
  readonly update?: Update & {
    readonly storedExpiry: string | null;
    /** The change journal has every change since the row was exported. */
    readonly isChecked: boolean;
  };
  /** The subscriber was deleted or renamed after the export. */
  readonly isGone?: boolean;
}

/**
 * Fault: NOT_AVAILABLE for a password if this server has no key.
 *
 * @param earlier what was changed since the row was exported.
 */
export function planRow(
  rules: PlanRules,
  found: FileRow,
  stored: StoredSubscriber | undefined,
  earlier: EarlierValues,
): RowPlan | ImportError {
  const { ownerId } = rules;
  const { row, values } = found;
  if (ownerId !== null && stored !== undefined && stored.reseller_id !== ownerId)
    return { row, field: 'username', ...say('"{value}" belongs to another subscriber.', { value: stored.username }) };
  const owned = ownerId === null ? found : { ...found, values: { ...values, reseller_id: ownerId } };
  const plan = stored === undefined ? planNew(rules, owned) : planStored(rules, owned, stored, earlier);
  // An address that an admin has changed since the export is not the reseller's doing.
  const isStale = plan.isGone === true || 'fixed_ip' in earlier;
  if (ownerId !== null && !isStale && values.fixed_ip !== undefined && values.fixed_ip !== (stored?.fixed_ip ?? null))
    return { row, field: 'fixed_ip', ...say('Only an admin can change a fixed IP address.') };
  if (!rules.mayOmitService && omitsService(plan)) return { row, field: 'service_name', ...serviceNeeded() };
  return plan;
}

/** False for a stored subscriber who has no service already. */
function omitsService({ planned, update }: RowPlan): boolean {
  return planned.service_id === null && (planned.action === 'added' || update?.changed.includes('service_id') === true);
}

function planNew({ seal, expiries, journal }: PlanRules, { row, exportedAtMs, ...found }: FileRow): RowPlan {
  const { password, ...values } = found.values;
  const { username = '' } = values;
  if (exportedAtMs !== undefined && (journal?.goneAtMs.get(username) ?? -Infinity) >= exportedAtMs)
    return { planned: { ...NEW_SUBSCRIBER, username, expires_at: null, row, action: 'skipped' }, isGone: true };
  const expiresAt = expiries.get(values.service_id) ?? null;
  const sealed = password === undefined ? null : seal.seal(password);
  return {
    planned: { ...NEW_SUBSCRIBER, expires_at: expiresAt, ...values, password_sealed: sealed, row, action: 'added' },
  };
}

function planStored(rules: PlanRules, found: FileRow, stored: StoredSubscriber, earlier: EarlierValues): RowPlan {
  const { seal, journal } = rules;
  const { row, exportedAtMs = -Infinity } = found;
  const { password, ...values } = found.values;
  // What an export and its import do to a note is no change.
  if (values.note === unescapeFormulas(stored.note).replaceAll(/\r\n?/g, '\n').trim()) values.note = stored.note;
  const given = Object.keys(values) as (keyof ImportedValues)[];
  const differing: Column[] = given.filter((column) => stored[column] !== values[column]);
  if (!rules.update) {
    const isSame = differing.length === 0 && keepsPassword(seal, stored, password);
    return { planned: { ...stored, row, action: isSame ? 'unchanged' : 'skipped' } };
  }
  if (!keepsPassword(seal, stored, password)) differing.push('password_sealed');
  const update = planUpdate({ stored, values, differing, earlier }, rules);
  const planned: PlannedRow = { ...stored, row, action: update.changed.length > 0 ? 'updated' : 'unchanged' };
  for (const column of update.changed)
    Object.assign(planned, { [column]: column === 'password_sealed' ? seal.seal(password ?? '') : values[column] });
  const isChecked = exportedAtMs >= (journal?.completeSinceMs ?? Infinity);
  return { planned, update: { ...update, storedExpiry: stored.expires_at, isChecked } };
}

/** True if the file's password is the stored one without its leading zeros. */
export function losesZeros({ seal }: PlanRules, { values }: FileRow, stored: StoredSubscriber | undefined): boolean {
  if (stored?.password_sealed == null || !/^[1-9]\d*$/.test(values.password ?? '')) return false;
  return /^[+0]0*(\d+)$/.exec(tryToOpen(seal, stored.password_sealed) ?? '')?.[1] === values.password;
}

function keepsPassword(seal: ColumnSeal, stored: StoredSubscriber, password: string | undefined): boolean {
  return (
    password === undefined || (stored.password_sealed !== null && tryToOpen(seal, stored.password_sealed) === password)
  );
}
