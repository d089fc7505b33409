import { plural, t } from '@lingui/core/macro';
import type { Finding, Verdict } from '@proxpanel/contracts/health/verdict';
import { isOldNews, type VerdictLevel } from '@proxpanel/contracts/health/verdict-levels';
import { Info } from 'lucide-react';
import { useState, type ReactNode } from 'react';
import { Link } from 'react-router';
import { CommandLine } from '../../../ui/copy.tsx';
import { spanText, unbroken } from '../../../ui/format.ts';
import { TimeText, useServerTime } from '../../../ui/server-time.tsx';
import { usePrinting } from '../../../ui/use-printing.ts';
import { localTime } from '../said.tsx';
import { findingLevelText } from '../words.ts';
import { findingText } from '../finding-text.ts';
import { commandOf, SHOWN_ALSO } from '../shown-findings.ts';
import { LevelIcon, levelColours } from './level-icon.tsx';
import { NoNews } from './no-news.tsx';
import { pageOfFinding } from './page-of-finding.ts';
import { countdownText, takesOverAtMs } from './shown-verdict.ts';

const grounds: Record<VerdictLevel, string> = {
  protected: 'border-line bg-surface',
  by_hand: 'border-line bg-surface',
  at_risk: 'border-warn/40 bg-warn-soft',
  act_now: 'border-bad/40 bg-bad-soft',
  unprotected: 'border-line bg-surface',
  changing: 'border-accent/40 bg-accent-soft',
  no_news: 'border-line bg-sunken',
};

interface VerdictCardProps {
  verdict: Verdict;
  /** Shown beside the level. null: the card shows there for how long the level has lasted. */
  context?: string | null;
  /** Shown instead of the buttons. */
  aside?: ReactNode;
  /** The buttons. The recommended action comes first. */
  children?: ReactNode;
}

/** The first thing on the Cluster tab: how the cluster is, what that means, and what to do next (docs/verdict.md). */
export function VerdictCard({ verdict, context = null, aside = null, children }: VerdictCardProps) {
  const { level } = verdict;
  const { sentence, consequence } = wordsOf(verdict);
  const untilMs = takesOverAtMs(verdict);
  const buttons = (
    <div className="flex max-w-full flex-wrap items-start gap-2 max-md:w-full max-md:[&_button]:w-full max-md:[&>*]:flex-1">
      {children}
    </div>
  );
  return (
    <section
      aria-label={t`State of the cluster`}
      className={`flex flex-col justify-center rounded-lg border px-5 py-4 max-md:p-3.5 ${grounds[level]}`}
    >
      <div className="flex flex-wrap items-center justify-between gap-x-8 gap-y-4">
        <div className="min-w-0 flex-1 basis-md max-md:basis-full">
          <p className="flex flex-wrap items-center gap-2 text-sm">
            <LevelIcon level={level} />
            <span className={`font-semibold ${levelColours[level]}`}>{findingLevelText(verdict)}</span>
            {context === null ? <Since verdict={verdict} /> : <span className="text-muted">{context}</span>}
          </p>
          <h2 className="mt-2 text-2xl font-semibold tracking-[-0.018em] text-balance max-md:text-[1.125rem]/6.25">
            {sentence}
          </h2>
          {consequence === '' ? null : <p className="mt-1 text-pretty text-ink-2">{consequence}</p>}
          {/* During a countdown the buttons are below the text, because the countdown is beside it. */}
          {untilMs === null ? null : <div className="mt-4">{buttons}</div>}
        </div>
        {untilMs === null ? (aside ?? buttons) : <Countdown untilMs={untilMs} />}
      </div>
      {untilMs === null || verdict.since === null ? null : <Silence since={verdict.since} untilMs={untilMs} />}
      <Also verdict={verdict} />
      <Announcement level={level} word={findingLevelText(verdict)} />
    </section>
  );
}

function wordsOf(verdict: Verdict): { sentence: ReactNode; consequence: ReactNode } {
  if (verdict.code === 'no_news') {
    return { sentence: <NoNews of="sentence" />, consequence: <NoNews of="consequence" /> };
  }
  const { sentence, consequence } = findingText(verdict);
  return { sentence, consequence: unbroken(consequence) };
}

/** A headline quotes the finding that blocks a failover. */
function isQuoted(finding: Finding, verdict: Verdict): boolean {
  return verdict.sentence.endsWith(` ${finding.sentence}`) && [null, commandOf(verdict)].includes(commandOf(finding));
}

function Also({ verdict }: { verdict: Verdict }) {
  const { also } = verdict;
  // Paper has space for all of them.
  const most = usePrinting() ? also.length : SHOWN_ALSO;
  const shown = also.slice(0, most).filter((finding) => !isQuoted(finding, verdict) && !isOldNews(finding, verdict));
  if (shown.length === 0) return null;
  const more = also.length - most;
  return (
    <ul aria-label={t`Also`} className="mt-3 flex flex-col gap-1 border-t border-line pt-3 text-sm">
      {shown.map((finding, index) => (
        <li key={`${finding.code} ${String(index)}`} className="flex items-start gap-2">
          {/* A note has the level `protected`, but a green shield would contradict a warning above it. */}
          {finding.level === 'protected' ? (
            <Info aria-hidden="true" className="size-4 shrink-0 text-muted" />
          ) : (
            <LevelIcon level={finding.level} />
          )}
          <div className="min-w-0">
            {finding.level === 'protected' ? null : <span className="sr-only">{findingLevelText(finding)}: </span>}
            <FindingLink finding={finding} />
            {commandOf(finding) === commandOf(verdict) ? null : <Command finding={finding} />}
          </div>
        </li>
      ))}
      {more > 0 ? <li className="text-muted">{t`and ${more} more`}</li> : null}
    </ul>
  );
}

/** The command that helps against the finding. The text above it says what the command does. */
function Command({ finding }: { finding: Finding }) {
  const command = commandOf(finding);
  if (command === null) return null;
  return (
    <div className="mt-1 flex flex-col gap-1">
      <p className="text-muted empty:hidden">{findingText(finding).consequence}</p>
      <CommandLine command={command} />
    </div>
  );
}

/** The finding's sentence, with a link to the page on which an admin can act on it. */
function FindingLink({ finding }: { finding: Finding }) {
  const page = pageOfFinding(finding);
  const { sentence } = findingText(finding);
  if (page === null) return sentence;
  return (
    <Link to={page} className="underline decoration-line-strong underline-offset-2 hover:decoration-current">
      {sentence}
    </Link>
  );
}

function Since({ verdict }: { verdict: Verdict }) {
  const text = useServerTime((nowMs) => sinceText(verdict, nowMs));
  return <span className="text-muted">{text}</span>;
}

function sinceText({ level, since }: Verdict, nowMs: number): string {
  if (since === null || level === 'no_news' || level === 'unprotected') return '';
  const ms = nowMs - Date.parse(since);
  if (level === 'act_now') return t`since ${{ time: localTime(since, nowMs) }}`;
  return ms < 60_000 ? '' : t`for ${{ duration: lastingText(ms) }}`;
}

const MINUTE_MS = 60_000;
const HOUR_MS = 3_600_000;
const DAY_MS = 86_400_000;

/** Shows only the largest unit, because nobody needs the seconds of "Protected for 3 h". */
function lastingText(ms: number): string {
  const days = Math.floor(ms / DAY_MS);
  if (days > 0) return plural(days, { one: '# day', other: '# days' });
  const unitMs = ms < HOUR_MS ? MINUTE_MS : HOUR_MS;
  return spanText(ms - (ms % unitMs));
}

/** Screen readers skip the large number, because it changes every second. They read the time at which the countdown ends. */
function Countdown({ untilMs }: { untilMs: number }) {
  const at = localTime(untilMs);
  return (
    <p className="text-end max-md:text-start">
      <TimeText
        aria-hidden="true"
        className="block text-5xl font-semibold tracking-[-0.035em] text-bad"
        read={(nowMs) => countdownText(untilMs, nowMs)}
      />
      <span className="text-sm">{t`until it takes over, at ${at}`}</span>
    </p>
  );
}

/**
 * A bar from the time when main was last heard until this server takes over. Screen readers skip it, because the text says
 * the same.
 */
function Silence({ since, untilMs }: { since: string; untilMs: number }) {
  const fromMs = Date.parse(since);
  const percent = useServerTime((nowMs) => Math.min(100, Math.round(((nowMs - fromMs) / (untilMs - fromMs)) * 100)));
  return (
    <div aria-hidden="true" className="mt-4">
      <div className="h-2 overflow-hidden rounded-full bg-bad-fill/15 forced-color-adjust-none">
        <div
          className="h-full rounded-full bg-bad-fill transition-[width] duration-1000 ease-linear"
          style={{ width: `${String(percent)}%` }}
        />
      </div>
      <p className="mt-1.5 flex justify-between text-xs text-ink-2">
        <span>{t`${{ time: localTime(since) }} last heard`}</span>
        <span>{t`${{ time: localTime(untilMs) }} takes over`}</span>
      </p>
    </div>
  );
}

/**
 * Tells screen readers when the level changes, and immediately if somebody has to act. A poll without a change says nothing.
 * This text does not repeat the verdict's sentence, because screen readers would then read it twice.
 */
function Announcement({ level, word }: { level: VerdictLevel; word: string }) {
  const [last, setLast] = useState({ level, text: '' });
  if (last.level !== level) setLast({ level, text: t`The cluster has changed to: ${{ level: word }}` });
  return (
    <p role={last.level === 'act_now' ? 'alert' : 'status'} className="sr-only">
      {last.text}
    </p>
  );
}
