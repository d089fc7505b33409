import { t } from '@lingui/core/macro';
import type { Takeover } from '@proxpanel/contracts/cluster/checklist';
import { locale, ownOrder } from '../../../stores/language.ts';
import { pageZone } from '../../../stores/time-zone.ts';
import { Disclosure } from '../../../ui/disclosure.tsx';
import { bytesText, dateTimeText, durationText, unknownText, timeOfDayText } from '../../../ui/format.ts';
import { isByPerson, isNothingLost, lostRowsText, reasonText, withoutWritesMs } from './takeover-words.ts';

interface Fact {
  label: string;
  value: string;
  note: string;
  title?: string;
}

/** Shows what happened, from the last sign of the old main to the first write of the new main. */
export function TakeoverFacts({ takeover }: { takeover: Takeover }) {
  const { from_name: from, to_name: to } = takeover;
  const reason = reasonText(takeover);
  return (
    <Disclosure title={t`About the failover`}>
      <section aria-labelledby="takeover">
        <h2 id="takeover" className="font-semibold">
          {from === null ? t`${to} took over` : t`${to} took over from ${from}`}
        </h2>
        {reason === null || reason === '' ? null : <p className="max-w-prose text-muted">{reason}</p>}
        <dl className="mt-3.5 grid grid-cols-2 gap-4 md:grid-cols-3">
          {factsOf(takeover).map(({ label, value, note, title }) => (
            <div key={label}>
              <dt className="text-xs text-ink-2">{label}</dt>
              <dd title={title}>
                <span className={`text-lg font-semibold break-words ${value === unknownText() ? 'text-muted' : ''}`}>
                  {value}
                </span>
                <span className="block text-xs text-muted">{note}</span>
              </dd>
            </div>
          ))}
        </dl>
      </section>
    </Disclosure>
  );
}

function factsOf(takeover: Takeover): Fact[] {
  const { heard_at: heardAt, decided_at: decidedAt, writing_at: writingAt } = takeover;
  const pauseMs = withoutWritesMs(takeover);
  return [
    { label: t`Silent since`, ...momentOf(heardAt) },
    { label: t`Decided`, ...momentOf(decidedAt) },
    { label: t`Writing again`, ...momentOf(writingAt) },
    {
      label: t`Outage`,
      value: pauseMs === null ? unknownText() : durationText(pauseMs),
      note: t`an estimate; less if the old main kept serving`,
    },
    { label: t`Lost`, ...lossOf(takeover) },
    isByPerson(takeover)
      ? { label: t`Decided by`, value: ownOrder(takeover.actor), note: t`by hand` }
      : { label: t`Decided by`, value: t`the cluster`, note: t`automatic failover` },
  ];
}

function momentOf(at: string | null): Pick<Fact, 'value' | 'note' | 'title'> {
  if (at === null) return { value: unknownText(), note: '' };
  const day = new Date(at).toLocaleDateString(locale(), { day: 'numeric', month: 'short', timeZone: pageZone() });
  return { value: timeOfDayText(at), note: day, title: dateTimeText(at) };
}

function lossOf(takeover: Takeover): Pick<Fact, 'value' | 'note'> {
  if (isNothingLost(takeover)) return { value: t`Nothing`, note: t`confirmed by the old main` };
  const rows = lostRowsText(takeover);
  if (rows !== null) return { value: rows, note: t`you can add them` };
  return { value: bytesText(takeover.proved_lost_bytes ?? takeover.lost_bytes), note: lossNote(takeover) };
}

function lossNote({ lost_known_at: at, lost_bytes: bytes, proved_lost_bytes: proved }: Takeover): string {
  if (proved != null) return t`confirmed by the old main`;
  if (bytes === null) return at === null ? '' : t`anything written after ${{ time: timeOfDayText(at) }}`;
  return at === null ? t`as far as is known` : t`known until ${{ time: timeOfDayText(at) }}`;
}
