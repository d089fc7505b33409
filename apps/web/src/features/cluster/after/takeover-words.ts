/** The failover in words, for the page and for the summary that an admin sends to others. */
import { t } from '@lingui/core/macro';
import type { Checklist, Takeover } from '@proxpanel/contracts/cluster/checklist';
import { totalOf } from '@proxpanel/contracts/cluster/missing-rows';
import { tallyOf } from '@proxpanel/contracts/cluster/row-tally';
import { withPageTimes } from '../../../api/said.ts';
import { bytesText, dateTimeText, durationText } from '../../../ui/format.ts';
import { saidText } from '../said.tsx';
import { rowsText } from '../table-words.ts';
import { lineText } from '../words.ts';

/** Returns for how long nobody could write, about. null: it is not known when the old main wrote last. */
export function withoutWritesMs({ heard_at: heardAt, writing_at: writingAt }: Takeover): number | null {
  return heardAt === null ? null : Math.max(0, Date.parse(writingAt) - Date.parse(heardAt));
}

export function isByPerson({ kind }: Takeover): boolean {
  return kind === 'emergency_promotion';
}

/** Returns why the other server took over. The cluster gives its reason as a sentence, a person types one or none. */
export function reasonText(takeover: Takeover): string {
  const reason = takeover.reason ?? '';
  if (reason === '') return '';
  if (isByPerson(takeover)) return withPageTimes(reason);
  // The checklist stores only the English. The cluster's reasons have no values, so that is the key of the translation.
  return saidText({ sentence: reason, said: [{ text: reason, values: {} }] });
}

/** An idle main writes a little WAL too, so its rows decide where they are known. */
export function isNothingLost({ missing_rows: rows, proved_lost_bytes: proved }: Takeover): boolean {
  return rows === undefined ? proved === 0 : totalOf(rows) === 0;
}

export const lostRowsText = (takeover: Takeover): string | null =>
  rowsText(tallyOf(takeover.missing_rows, takeover.missing_changes, takeover.missing_renewals));

function lossText(takeover: Takeover, old: string): string {
  const { lost_bytes: forecast, lost_known_at: knownAt, proved_lost_bytes: proved = null } = takeover;
  if (isNothingLost(takeover)) return t`Nothing was lost.`;
  const rows = lostRowsText(takeover);
  if (rows !== null) return t`Only ${old} had: ${rows}.`;
  if (proved === null && forecast === null) return t`How much of the last changes is lost is not known.`;
  const lost = bytesText(proved ?? forecast);
  return proved !== null || knownAt === null
    ? t`Lost: ${lost} of what ${old} had written.`
    : t`Lost: ${lost} of what ${old} had written up to ${{ time: dateTimeText(knownAt) }}.`;
}

/** Returns a summary of the failover, for people who do not see the panel. */
export function summaryOf({ takeover, lines }: Checklist): string {
  const { from_name: from, to_name: to, actor } = takeover;
  const pauseMs = withoutWritesMs(takeover);
  const old = from ?? t`the old main server`;
  const left = lines.filter(({ state, kind }) => state === 'open' && kind !== 'tell');
  const reason = reasonText(takeover);
  return [
    t`${to} took over from ${old} and takes changes since ${{ time: dateTimeText(takeover.writing_at) }}.`,
    pauseMs === null ? null : t`Any outage lasted about ${{ duration: durationText(pauseMs) }}.`,
    lossText(takeover, old),
    isByPerson(takeover) ? t`${actor} decided it.` : t`It happened by itself (automatic failover).`,
    reason === '' ? null : t`Reason: ${reason}`,
    left.length === 0 ? t`Nothing is left to do.` : t`Left to do: ${{ things: left.map(lineText).join('; ') }}.`,
  ]
    .filter((sentence) => sentence !== null)
    .join('\n');
}
