import { t } from '@lingui/core/macro';
import type { ClusterSettings } from '@proxpanel/contracts/cluster/settings';
import { spanText } from '../../../ui/format.ts';
import { listText } from '../words.ts';
import type { Places } from './timer-words.ts';

interface Mark {
  atMs: number;
  word: string;
  /** Two marks may be at the same point of the line. So one has its word above the line, and the other below it. */
  side: 'above' | 'below';
}

interface TrackProps {
  who: string;
  everyMs: number;
  marks: readonly Mark[];
  spanMs: number;
}

/** The highest number of ticks. More ticks would look like a grey bar. */
const MAX_TICKS = 60;

/** Draws the timers on one axis: what happens while a server is silent, and when. */
export function TimerDrawing({ settings, places }: { settings: ClusterSettings; places: Places }) {
  const { late_after_ms: lateMs, offline_after_ms: offlineMs, failover_after_ms: lostMs } = settings;
  const takesOverMs = settings.auto_failover ? (places.leaseMs ?? lostMs) : null;
  const spanMs = Math.max(lateMs, offlineMs, takesOverMs ?? 0);
  const ofSecondary: Mark[] = [
    { atMs: lateMs, word: t`late`, side: 'above' },
    { atMs: offlineMs, word: t`offline`, side: 'below' },
  ];
  const ofMain: Mark[] = takesOverMs === null ? [] : [{ atMs: takesOverMs, word: t`taken over`, side: 'above' }];
  const label = listText(
    [...ofMain, ...ofSecondary].map(({ atMs, word }) => t`${word} after ${{ duration: spanText(atMs) }}`),
  );
  return (
    <div
      role="img"
      aria-label={t`Timers on one axis: ${label}`}
      className="flex flex-col gap-1 rounded-md bg-sunken/60 px-4 py-3"
    >
      <Track
        who={t`${{ name: places.main }} is silent`}
        everyMs={settings.probe_interval_ms}
        marks={ofMain}
        spanMs={spanMs}
      />
      <Track
        who={t`${{ name: places.other }} is silent`}
        everyMs={settings.heartbeat_interval_ms}
        marks={ofSecondary}
        spanMs={spanMs}
      />
    </div>
  );
}

function Track({ who, everyMs, marks, spanMs }: TrackProps) {
  const count = Math.floor(spanMs / everyMs);
  const ticks = count > MAX_TICKS ? [] : Array.from({ length: count }, (_none, index) => (index + 1) * everyMs);
  const left = (atMs: number) => ({ insetInlineStart: `${((atMs / spanMs) * 100).toFixed(2)}%` });
  return (
    <div className="grid items-center gap-x-6 md:grid-cols-[11rem_minmax(0,1fr)]">
      <p className="text-sm first-letter:uppercase">{who}</p>
      <div className="relative me-1 h-13 forced-color-adjust-none">
        <span className="absolute inset-x-0 top-1/2 h-px bg-line-strong" />
        <span className="absolute start-0 top-1/2 h-2.5 w-px -translate-y-1/2 bg-line-strong" />
        {ticks.map((atMs) => (
          <span key={atMs} style={left(atMs)} className="absolute top-1/2 h-1.5 w-px -translate-y-1/2 bg-line-strong" />
        ))}
        {marks.map(({ atMs, word, side }) => (
          <span key={word} style={left(atMs)} className="absolute top-1/2">
            <span className="absolute size-2.5 -translate-1/2 rounded-full border-2 border-surface bg-ink rtl:translate-x-1/2" />
            <span className={`absolute end-0 text-xs whitespace-nowrap ${side === 'above' ? 'bottom-1.5' : 'top-1.5'}`}>
              {word} <span className="text-muted">{spanText(atMs)}</span>
            </span>
          </span>
        ))}
      </div>
    </div>
  );
}
