/** Collects the outcomes of an undo. It counts all subscribers, and keeps only the first names. */
import { type Row, describeChanges, fieldNameOf, shownValue } from '@proxpanel/contracts/panel/journal-values';
import type { UndoExample, UndoReply } from '@proxpanel/contracts/panel/undo';
import type { History } from '../mass-change-ports.ts';
import { usernameOf, valuesBefore } from './history.ts';
import type { LaterRenewals } from './later-renewals.ts';
import type { UndoPlan } from './plan-undo.ts';

const MAX_RENEWALS = 100;
const MAX_EXAMPLES = 5;

export class UndoReport {
  readonly reply: UndoReply = {
    counts: { reverted: 0, restored: 0, removed: 0, unchanged: 0, left: 0, renewed: 0 },
    left: [],
    renewals: [],
    examples: [],
  };
  readonly #maxLeft: number;

  constructor(maxLeft: number) {
    this.#maxLeft = maxLeft;
  }

  add(act: UndoExample['act'], history: History, { values, left }: UndoPlan): void {
    const { counts, examples } = this.reply;
    const subscriber = { id: history.id, username: usernameOf(history) };
    if (values === null && left.length === 0) counts.unchanged += 1;
    if (left.length > 0) counts.left += 1;
    for (const { reason, columns } of left.slice(0, this.#maxLeft - this.reply.left.length))
      this.reply.left.push({ ...subscriber, reason, fields: columns.map(fieldNameOf) });
    if (values === null) return;
    counts[act] += 1;
    if (counts[act] > MAX_EXAMPLES) return;
    const changes = act === 'reverted' ? describeChanges(history.present ?? {}, values) : {};
    examples.push({ ...subscriber, act, changes });
  }

  addRenewals(history: History, { count, expiry }: LaterRenewals): void {
    this.reply.counts.renewed += 1;
    if (this.reply.renewals.length >= MAX_RENEWALS) return;
    this.reply.renewals.push({
      id: history.id,
      username: usernameOf(history),
      renewals: count,
      old_expires_at: expiryOf(valuesBefore(history.own)),
      expires_at: expiryOf(history.present) ?? '',
      new_expires_at: expiry,
    });
  }
}

function expiryOf(row: Row | null): string | null {
  const expiry = shownValue('expires_at', row?.['expires_at']);
  return typeof expiry === 'string' ? expiry : null;
}
