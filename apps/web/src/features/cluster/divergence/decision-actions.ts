/** The buttons of the decision card (docs/failover.md#decisions). */
import { t } from '@lingui/core/macro';
import type { ConflictChoice, LostRow, RowConflict } from '@proxpanel/contracts/cluster/lost-rows';
import type { ButtonKind } from '../../../ui/button.tsx';
import { dateText } from '../../../ui/format.ts';
import {
  changedIn,
  isMoney,
  isName,
  keptSide,
  namesakeConflict,
  optionOf,
  type Answers,
  type Choices,
  type Decision,
  type SideName,
  type View,
} from './decision.ts';
import { actOf, isoTime } from './row-words.ts';
import type { Way } from './use-row-options.ts';

export interface Action extends Required<Answers> {
  readonly label: string;
  readonly kind: ButtonKind;
  /** False: further conflicts follow. */
  readonly isFinal: boolean;
}

/** Returns the buttons. None leads to a refusal that main has foreseen. */
export function actionsOf(decision: Decision, { way, keep, conflict }: View): Action[] {
  const { row, options } = decision;
  const actionFor = (to: Way, choices: Choices, label: string, kind: ButtonKind = 'plain'): Action => ({
    ...{ way: to, keep: choices, label, kind },
    isFinal: optionOf(options, to).conflicts.every(({ id }) => id in choices),
  });
  if (way !== undefined && conflict !== undefined) {
    return choiceLabels(decision, conflict)
      .filter(([choice]) => conflict.obstacle === undefined || keptSide(conflict, choice) === 'main')
      .map(([choice, label]) => actionFor(way, { ...keep, [conflict.id]: choice }, label));
  }
  if (way === 'already_there') return [actionFor(way, {}, sameLabel(row))];
  const kind = actOf(row) === 'deleted' ? 'danger' : way === undefined ? 'plain' : 'primary';
  const add = options.add.obstacle === null ? [actionFor('add', {}, addLabel(decision), kind)] : [];
  if (way === 'add') return add;
  const versions = namesakeConflict(decision);
  if (versions === undefined) return [actionFor('already_there', {}, sameLabel(row)), ...add];
  const sides: SideName[] = versions.obstacle === undefined ? ['old', 'main'] : ['main'];
  return [
    ...sides.map((side) => actionFor('already_there', { [versions.id]: side }, sameWithLabel(decision, side))),
    ...add,
  ];
}

/** Returns the way out of a view that the admin has not been asked about, or has chosen by mistake. */
export function wayBackOf({ options }: Decision, { way, keep }: View): { label: string; to: Answers } | null {
  if (way === undefined) return null;
  if (Object.keys(keep).length > 0) return { label: t`Back`, to: { way, keep: {} } };
  if (options.same === null) return null;
  if (way === 'add') return { label: t`Back`, to: { keep: {} } };
  return { label: t`They are not the same`, to: options.is_equal ? { way: 'add', keep: {} } : { keep: {} } };
}

export const moneyAnswers = () => ({ same: t`Entered twice`, add: t`Paid twice` });

function sameLabel(row: LostRow): string {
  if (isMoney(row)) return moneyAnswers().same;
  return row.table === 'subscribers' && row.act === 'created' ? t`The same customer` : t`The same`;
}

function sameWithLabel({ row, servers }: Decision, side: SideName): string {
  const name = servers[side];
  return row.table === 'users' ? t`The same, with ${name}’s sign-in` : t`The same, with ${name}’s values`;
}

function addLabel({ row, options: { add, same } }: Decision): string {
  if (actOf(row) === 'deleted') return t`Delete on main`;
  if (add.taken.some(({ column }) => isName(column))) return t`Add with another name`;
  if (add.taken.some(({ may_be_none: mayBeNone }) => mayBeNone)) return t`Add with another address, or none`;
  if (add.taken.length > 0) return t`Add with another address`;
  if (same === null) return t`Add to main`;
  return isMoney(row) ? moneyAnswers().add : t`Add it anyway`;
}

/** A button names the date if that alone tells the versions apart. Two equal versions need only one button. */
function choiceLabels({ servers }: Decision, conflict: RowConflict): [ConflictChoice, string][] {
  const columns = changedIn(conflict);
  const isSame = columns.length > 0 && columns.every((name) => conflict.old?.[name] === conflict.main?.[name]);
  const sides: SideName[] = isSame ? ['main'] : ['old', 'main'];
  const dates = sides.map((side) => {
    const expiry = columns.join() === 'expires_at' ? isoTime(conflict[side]?.['expires_at'] ?? '') : null;
    return expiry === null ? null : dateText(expiry);
  });
  const labels = sides.map((side, index): [ConflictChoice, string] => {
    const date = dates[0] === dates[1] ? null : (dates[index] ?? null);
    if (conflict[side] === null) return [side, t`Keep deleted`];
    return [side, date === null ? t`Keep ${{ name: servers[side] }}’s` : t`Keep ${date}`];
  });
  if (conflict.renews_to !== undefined) labels.push(['renew', t`Renew once more`]);
  if (conflict.renews_all_to !== undefined) labels.push(['renew_all', t`Count all renewals`]);
  return labels;
}
