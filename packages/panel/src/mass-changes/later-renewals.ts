/** A change has shortened an expiry, and the subscriber has renewed since. Both were paid for (docs/safety.md#undo). */
import { countRenewals, renewedExpiry, type Calendar } from '@proxpanel/contracts/panel/renewed-expiry';
import { givenTimeSchema } from '@proxpanel/contracts/primitives';
import type { History, JournalEntry, UndoFacts } from '../mass-change-ports.ts';
import { changedSince, expiryMs, oldValues, standingEntries, valuesAfter } from './history.ts';

export interface LaterRenewals {
  readonly count: number;
  /** The old expiry plus the renewals. null: never. */
  readonly expiry: string | null;
}

/** The periods of the subscriber's service. */
interface Periods {
  /** Returns the expiry after renewals that are made at `atMs`. NaN: beyond the year 9999. */
  add(fromMs: number, count: number, atMs: number): Promise<number>;
  count(fromMs: number, toMs: number, madeAtMs: number): Promise<number>;
}

/** Repeats the renewals on the old expiry, each at its own time. undefined: there is nothing to offer. */
export async function addLaterRenewals(
  history: History,
  facts: UndoFacts,
  calendar: Calendar,
): Promise<LaterRenewals | undefined> {
  const service = facts.services.get(history.present?.['service_id']);
  const entries = history.later.length === 0 ? [] : findExtensions(history, facts);
  if (service === undefined || entries.length === 0) return undefined;
  const periods = periodsOf(async (fromMs, atMs) => {
    const expiry = await renewedExpiry({ calendar, nowMs: () => atMs }, service, fromMs);
    return givenTimeSchema.safeParse(expiry).success ? expiry : null;
  });
  const oldMs = expiryMs(oldValues(history, facts));
  const renewals: { readonly count: number; readonly atMs: number }[] = [];
  for (const entry of entries) {
    const atMs = Date.parse(entry.at);
    const count = await periods.count(expiryMs(entry.before), expiryMs(entry.after), atMs);
    // The offer would drop what is no renewal, and pay a repair twice.
    if (count === 0 || (await isRepair(entry, count, { oldMs, periods, facts }))) return undefined;
    renewals.push({ count, atMs });
  }
  async function repeatFrom(startMs: number): Promise<number> {
    let untilMs = startMs;
    for (const { count, atMs } of renewals) untilMs = await periods.add(untilMs, count, atMs);
    return untilMs;
  }
  const presentMs = expiryMs(history.present);
  // An undo has moved the expiry too. The offer must not drop time that these renewals do not explain.
  if (hasGap(history, entries) && presentMs > (await repeatFrom(expiryMs(valuesAfter(history.own))))) return undefined;
  const untilMs = await repeatFrom(oldMs);
  if (!(untilMs > presentMs)) return undefined;
  const count = renewals.reduce((sum, renewal) => sum + renewal.count, 0);
  return { count, expiry: untilMs === Infinity ? null : new Date(untilMs).toISOString() };
}

function periodsOf(renew: (fromMs: number, atMs: number) => Promise<string | null>): Periods {
  return {
    async add(fromMs, count, atMs) {
      let untilMs = fromMs;
      for (let added = 0; added < count && Number.isFinite(untilMs); added += 1)
        untilMs = Date.parse((await renew(untilMs, atMs)) ?? '');
      return untilMs;
    },
    count: async (fromMs, toMs, madeAtMs) =>
      Number.isFinite(fromMs) ? countRenewals((atMs) => renew(atMs, atMs), { fromMs, toMs, madeAtMs }) : 0,
  };
}

/** Returns the later changes of the expiry, if nothing else has happened to the subscription. */
function findExtensions(history: History, facts: UndoFacts): JournalEntry[] {
  const { present, own } = history;
  const old = oldValues(history, facts);
  if (present === null || !('expires_at' in old) || !(expiryMs(old) > expiryMs(valuesAfter(own)))) return [];
  const others = [
    ...Object.keys(old).filter((name) => name !== 'reseller_id'),
    ...changedSince(history, present, facts),
  ];
  if (['service_id', 'reseller_id', 'created_at'].some((name) => others.includes(name))) return [];
  const entries = standingEntries(history, facts).filter(
    ({ before, after }) => before !== null && after !== null && 'expires_at' in after,
  );
  // If the old expiry had passed anyway, the subscriber has lost nothing.
  const hasLostTime = expiryMs(old) > Date.parse(entries[0]?.at ?? '');
  return hasLostTime && !entries.some(({ writer }) => facts.writers.get(writer) === 'no_sale') ? entries : [];
}

/**
 * A repair sets the old expiry, perhaps plus renewals. Renew leads to such a date only if the change has taken whole periods away, as
 * an old file does.
 */
async function isRepair(
  { writer, at, before, after }: JournalEntry,
  count: number,
  { oldMs, periods, facts }: { readonly oldMs: number; readonly periods: Periods; readonly facts: UndoFacts },
): Promise<boolean> {
  const toMs = expiryMs(after);
  if (toMs < oldMs || toMs !== (await periods.add(oldMs, await periods.count(oldMs, toMs, 0), 0))) return false;
  const kind = facts.writers.get(writer);
  return kind === 'sql' || kind === 'recovery' || toMs !== (await periods.add(expiryMs(before), count, Date.parse(at)));
}

function hasGap({ own, present }: History, entries: readonly JournalEntry[]): boolean {
  const starts = [...entries.map(({ before }) => before), present];
  const ends = [valuesAfter(own), ...entries.map(({ after }) => after)];
  return starts.some((start, index) => expiryMs(start) !== expiryMs(ends[index] ?? null));
}
