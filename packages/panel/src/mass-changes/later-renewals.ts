/** A change has shortened an expiry, and the subscriber has renewed since. Both were paid for (docs/safety.md#undo). */
import { countRenewals, renewedExpiry, type Calendar } from '@proxpanel/contracts/panel/renewed-expiry';
import { givenTimeSchema } from '@proxpanel/contracts/primitives';
import type { History, JournalEntry, Row, UndoFacts } from '../mass-change-ports.ts';
import { changedSince, standingEntries, valuesAfter } from './history.ts';
import { oldValues } from './plan-undo.ts';

export interface LaterRenewals {
  readonly count: number;
  /** The old expiry plus the renewals. null: never. */
  readonly expiry: string | null;
}

const expiryMs = (row: Row | null): number => {
  const expiry = row?.['expires_at'];
  return typeof expiry === 'string' ? Date.parse(expiry) : Infinity;
};

/** Repeats the renewals on the old expiry, each at its own time. undefined: there is nothing to offer. */
export async function addLaterRenewals(
  history: History,
  facts: UndoFacts,
  calendar: Calendar,
): Promise<LaterRenewals | undefined> {
  const service = facts.services.get(history.present?.['service_id']);
  const renewals = history.later.length === 0 ? [] : findRenewals(history, facts);
  if (service === undefined || renewals.length === 0) return undefined;
  const renew = async (fromMs: number, atMs: number): Promise<string | null> => {
    const expiry = await renewedExpiry({ calendar, nowMs: () => atMs }, service, fromMs);
    return givenTimeSchema.safeParse(expiry).success ? expiry : null;
  };
  let count = 0;
  let untilMs = expiryMs(oldValues(history, facts));
  for (const { before, after, at } of renewals) {
    const extension = { fromMs: expiryMs(before), toMs: expiryMs(after), madeAtMs: Date.parse(at) };
    const periods = await countRenewals((atMs) => renew(atMs, atMs), extension);
    // This was no renewal, and the offer would drop it.
    if (periods === 0) return undefined;
    count += periods;
    for (let added = 0; added < periods && Number.isFinite(untilMs); added += 1)
      untilMs = Date.parse((await renew(untilMs, extension.madeAtMs)) ?? '');
  }
  if (!(untilMs > expiryMs(history.present))) return undefined;
  return { count, expiry: untilMs === Infinity ? null : new Date(untilMs).toISOString() };
}

/** Returns the later changes of the expiry, if nothing else has happened to the subscription. */
function findRenewals(history: History, facts: UndoFacts): JournalEntry[] {
  const { present, own } = history;
  const old = oldValues(history, facts);
  const shortened = valuesAfter(own);
  if (present === null || !('expires_at' in old) || !(expiryMs(old) > expiryMs(shortened))) return [];
  const others = [
    ...Object.keys(old).filter((name) => name !== 'reseller_id'),
    ...changedSince(history, present, facts),
  ];
  if (['service_id', 'reseller_id', 'created_at'].some((name) => others.includes(name))) return [];
  const entries = standingEntries(history, facts).filter(
    ({ before, after }) => before !== null && after !== null && 'expires_at' in after,
  );
  // The old expiry had passed anyway, so the subscriber has lost nothing.
  if (!(expiryMs(old) > Date.parse(entries[0]?.at ?? ''))) return [];
  const isRepair = ({ writer, after }: JournalEntry): boolean => {
    const kind = facts.writers.get(writer);
    // A file states the expiry that it holds to be right.
    return kind === 'import' || (kind === 'sql' && expiryMs(after) === expiryMs(old));
  };
  // A gap shows that an undo has moved the expiry, perhaps by these very renewals.
  const starts = [...entries.map(({ before }) => before), present];
  const ends = [shortened, ...entries.map(({ after }) => after)];
  const hasGap = starts.some((start, index) => expiryMs(start) !== expiryMs(ends[index] ?? null));
  return hasGap || entries.some(isRepair) ? [] : entries;
}
