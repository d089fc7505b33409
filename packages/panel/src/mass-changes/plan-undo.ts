/** Decides what an undo does with one subscriber (docs/safety.md#undo). Pure functions. */
import { type Row, HIDDEN, PASSWORD } from '@proxpanel/contracts/panel/journal-values';
import { groupsOf, SUBSCRIPTION } from '@proxpanel/contracts/panel/field-groups';
import type { LeftReason } from '@proxpanel/contracts/panel/undo';
import type { History, UndoFacts, WriterKind } from '../mass-change-ports.ts';
import { changedSince, expiryMs, hiddenSecrets, isSame, oldValues, standingEntries, valuesBefore } from './history.ts';

export interface Left {
  readonly reason: LeftReason;
  /** Empty: the whole subscriber. */
  readonly columns: readonly string[];
}

export interface UndoPlan {
  /** The values to write. For a removal, the present ones. null: nothing is written. */
  readonly values: Row | null;
  readonly left: readonly Left[];
}

export interface UndoRules extends UndoFacts {
  /** Says whether this server's key opens a password of the journal. */
  readonly opens: (sealed: string) => boolean;
  /** Says whether another subscriber has this name or address, and keeps it. */
  readonly isTaken: (id: number, column: string, value: unknown) => boolean;
}

const NOTHING: UndoPlan = { values: null, left: [] };
const leave = (reason: LeftReason, columns: readonly string[] = []): UndoPlan => ({
  values: null,
  left: [{ reason, columns }],
});

/** For a subscriber whom the change has created. */
export function planRemoval({ present, later }: History, isInUse: boolean): UndoPlan {
  if (present === null) return NOTHING;
  if (later.length > 0) return leave('changed_since');
  return isInUse ? leave('in_use') : { values: present, left: [] };
}

/** For a subscriber whom the change has deleted. The conflicts are those of `undelete`. */
export function planRestore(history: History, rules: UndoRules): UndoPlan {
  const { id, present, own } = history;
  const row = valuesBefore(own);
  if (present !== null)
    return ['created_at', 'username'].some((name) => present[name] === row[name]) ? NOTHING : leave('id_taken');
  // It came back, and somebody has deleted it again.
  if (standingEntries(history, rules).length > 0) return leave('changed_since');
  // The transaction has replaced the password before the deletion, at a time when the journal kept none.
  const isUnknown = row[PASSWORD] === HIDDEN;
  const values = isUnknown ? { ...row, [PASSWORD]: own.at(-1)?.before?.[PASSWORD] } : row;
  const obstacle = findObstacle(id, values, rules);
  if (obstacle !== null) return leave(obstacle);
  return { values: withNamesake(values, rules), left: isUnknown ? leave('secret_unknown', [PASSWORD]).left : [] };
}

/** The old expiry plus later renewals, or that the admin has declined it. undefined: there is no such offer. */
export type RenewedTo = { readonly expiry: string | null } | 'declined' | undefined;

interface Revert {
  readonly history: History;
  readonly present: Row;
  readonly old: Row;
  /** The columns that somebody has changed since. */
  readonly since: readonly string[];
  readonly rules: UndoRules;
}

/** For a subscriber whom the change has updated. */
export function planRevert(history: History, rules: UndoRules, renewedTo: RenewedTo): UndoPlan {
  const { present } = history;
  const old = oldValues(history, rules);
  const changed = Object.keys(old);
  if (changed.length === 0) return NOTHING;
  if (present === null) return leave('deleted_since', changed);
  const revert = { history, present, old, since: changedSince(history, present, rules), rules };
  const lostSecrets = findLostSecrets(revert);
  const isKnown = (name: string): boolean => !lostSecrets.some(({ columns }) => columns.includes(name));
  const plans = groupsOf('subscribers', [...new Set([...changed, ...revert.since])]).map((group) =>
    group === SUBSCRIPTION ? planSubscription(revert, renewedTo) : planField(revert, group.filter(isKnown)),
  );
  const values = plans.reduce<Row>((all, plan) => ({ ...all, ...plan.values }), {});
  const left = [...plans.flatMap((plan) => plan.left), ...lostSecrets];
  return { values: Object.keys(values).length === 0 ? null : values, left };
}

function findLostSecrets({ history, old, rules }: Revert): Left[] {
  const hidden = hiddenSecrets(history, rules);
  const password = old[PASSWORD];
  const isUnreadable = typeof password === 'string' && password !== HIDDEN && !rules.opens(password);
  return [
    ...(hidden.length > 0 ? leave('secret_unknown', hidden).left : []),
    ...(isUnreadable ? leave('password_unreadable', [PASSWORD]).left : []),
  ];
}

/** Returns the old values of those columns that do not have them. */
function missingValues({ old, present }: Revert, group: readonly string[]): Row {
  const columns = group.filter((name) => name in old && !isSame(old[name], present[name]));
  return Object.fromEntries(columns.map((name) => [name, old[name]]));
}

function lastWriterOf({ history, rules }: Revert, group: readonly string[]): WriterKind | undefined {
  const last = history.later.findLast(({ before }) => group.some((name) => before !== null && name in before));
  return last && rules.writers.get(last.writer);
}

function planField(revert: Revert, group: readonly string[]): UndoPlan {
  const values = missingValues(revert, group);
  const columns = Object.keys(values);
  // An earlier undo may have added renewals, or chosen a service of the same name.
  if (columns.length === 0 || lastWriterOf(revert, group) === 'own_undo') return NOTHING;
  return group.some((name) => revert.since.includes(name))
    ? leave('changed_since', columns)
    : unlessBlocked(revert, values);
}

function planSubscription(revert: Revert, renewedTo: RenewedTo): UndoPlan {
  const { history, present, old, rules } = revert;
  const values = missingValues(revert, SUBSCRIPTION);
  if (renewedTo === 'declined') return leave('renewed_since', Object.keys({ expires_at: null, ...values }));
  if (renewedTo !== undefined) return unlessBlocked(revert, { ...values, expires_at: renewedTo.expiry });
  // A renewal of the old main may have led to the old expiry. Only an admin can tell that from a lost undo.
  if ('expires_at' in old && lastWriterOf(revert, SUBSCRIPTION) === 'recovery')
    return leave('changed_since', Object.keys({ expires_at: null, ...values }));
  const plan = planField(revert, SUBSCRIPTION);
  // The clerk may have seen that the expiry is right already.
  const dropsPayment = 'expires_at' in values && expiryMs(values) < expiryMs(present) && rules.payerIds.has(history.id);
  return plan.values !== null && dropsPayment ? leave('paid_since', Object.keys(values)) : plan;
}

function unlessBlocked({ history, rules }: Revert, values: Row): UndoPlan {
  const obstacle = findObstacle(history.id, values, rules);
  return obstacle === null ? { values: withNamesake(values, rules), left: [] } : leave(obstacle, Object.keys(values));
}

function findObstacle(id: number, values: Row, { isTaken, services, resellerIds }: UndoRules): LeftReason | null {
  const { username, fixed_ip: address, service_id: service, reseller_id: reseller } = values;
  if (isTaken(id, 'username', username)) return 'name_taken';
  if (isTaken(id, 'fixed_ip', address)) return 'address_taken';
  if (service != null && !services.has(service)) return 'service_gone';
  if (reseller != null && !resellerIds.has(reseller)) return 'reseller_gone';
  return null;
}

function withNamesake(values: Row, { services }: UndoFacts): Row {
  const service = services.get(values['service_id']);
  return service === undefined ? values : { ...values, service_id: service.id };
}
