/** Decides what an undo does with one subscriber (docs/safety.md#undo). Pure functions. */
import { groupsOf, SUBSCRIPTION } from '@proxpanel/contracts/panel/field-groups';
import type { LeftReason } from '@proxpanel/contracts/panel/undo';
import type { History, Row, UndoFacts } from '../mass-change-ports.ts';
import { changedSince, HIDDEN, isSame, PASSWORD, standingEntries, valuesAfter, valuesBefore } from './history.ts';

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

/**
 * For a subscriber whom the change has updated.
 *
 * @param renewedTo the old expiry plus later renewals, or that the admin has declined it. undefined: there is no such offer.
 */
export function planRevert(
  history: History,
  rules: UndoRules,
  renewedTo: { readonly expiry: string | null } | 'declined' | undefined,
): UndoPlan {
  const { id, present, later } = history;
  const old = oldValues(history, rules);
  const changed = Object.keys(old);
  if (changed.length === 0) return NOTHING;
  if (present === null) return leave('deleted_since', changed);
  const since = changedSince(history, present, rules);

  function planField(group: readonly string[], now: Row): UndoPlan {
    const columns = group.filter((name) => name in old && !isSame(old[name], now[name]));
    const values = Object.fromEntries(columns.map((name) => [name, old[name]]));
    if (group === SUBSCRIPTION && renewedTo !== undefined) {
      if (renewedTo === 'declined') return leave('renewed_since', [...new Set(['expires_at', ...columns])]);
      return checked({ ...values, expires_at: renewedTo.expiry });
    }
    if (columns.length === 0) return NOTHING;
    // An earlier undo has added renewals, or has chosen a service of the same name.
    const last = later.findLast(({ before }) => group.some((name) => before !== null && name in before));
    if (last !== undefined && rules.writers.get(last.writer) === 'own_undo') return NOTHING;
    return group.some((name) => since.includes(name)) ? leave('changed_since', columns) : checked(values);
  }

  function checked(values: Row): UndoPlan {
    const obstacle = findObstacle(id, values, rules);
    return obstacle === null ? { values: withNamesake(values, rules), left: [] } : leave(obstacle, Object.keys(values));
  }

  const hidden = hiddenSecrets(history, rules);
  const password = old[PASSWORD];
  const isUnreadable = typeof password === 'string' && password !== HIDDEN && !rules.opens(password);
  const lost = [...hidden, ...(isUnreadable ? [PASSWORD] : [])];
  const groups = groupsOf('subscribers', [...new Set([...changed, ...since])]);
  const plans = groups.map((group) =>
    planField(group === SUBSCRIPTION ? group : group.filter((name) => !lost.includes(name)), present),
  );
  const values = plans.reduce<Row>((all, plan) => ({ ...all, ...plan.values }), {});
  const left = plans.flatMap((plan) => plan.left);
  if (hidden.length > 0) left.push({ reason: 'secret_unknown', columns: hidden });
  if (isUnreadable) left.push({ reason: 'password_unreadable', columns: [PASSWORD] });
  return { values: Object.keys(values).length === 0 ? null : values, left };
}

/** Returns the columns that the change has changed, with their values before it. */
export function oldValues(history: History, facts: UndoFacts): Row {
  const after = valuesAfter(history.own);
  const hidden = hiddenSecrets(history, facts);
  return Object.fromEntries(
    Object.entries(valuesBefore(history.own)).filter(
      ([name, value]) => facts.columns.has(name) && (!isSame(value, after[name]) || hidden.includes(name)),
    ),
  );
}

function hiddenSecrets({ own }: History, { secrets }: UndoFacts): string[] {
  const before = valuesBefore(own);
  return secrets.filter((name) => before[name] === HIDDEN);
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
