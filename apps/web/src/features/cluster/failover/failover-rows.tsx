import { t } from '@lingui/core/macro';
import { isInForce } from '@proxpanel/contracts/cluster/role-change';
import type { ClusterStatus, FailoverStatus } from '@proxpanel/contracts/health/status';
import { roundTimeLeft } from '@proxpanel/contracts/messages/say';
import { blockedBy } from '../../../api/reasons.ts';
import { ActRow } from '../../../ui/act-row.tsx';
import { Badge, type Tone } from '../../../ui/badge.tsx';
import { dateTimeText, durationText } from '../../../ui/format.ts';
import { Ago, TimeText, useServerTime } from '../../../ui/server-time.tsx';
import { ResumeButton } from '../resume-button.tsx';
import { RowButton, switchLabel } from '../row-button.tsx';
import { Said } from '../said.tsx';

/** Reasons that only mean that main is alive. If there are no others, automatic failover is ready. */
const signsOfLife: ReadonlySet<string> = new Set([
  'wal_flows',
  'main_answers',
  'main_answers_elsewhere',
  'main_database_answers',
  'main_not_silent_long_enough',
  'lease_held',
]);

function obstacles({ blockers }: FailoverStatus): FailoverStatus['blockers'] {
  return blockers.filter((blocker) => !signsOfLife.has(blocker.code));
}

type HoldInForce = FailoverStatus['hold'];

interface FailoverProps {
  status: ClusterStatus;
  /** null: there is none, or it has ended. */
  hold: HoldInForce;
}

/**
 * Shows automatic failover on this server: whether it is on or what blocks it, the countdown, an admin's pause (hold), and the
 * last automatic failover (docs/safety.md#becoming-main).
 */
export function FailoverRows({ status }: Pick<FailoverProps, 'status'>) {
  const { failover } = status;
  const isHeld = useServerTime((nowMs) => isInForce(failover?.hold ?? null, nowMs));
  if (failover === null) return null;
  const hold = isHeld ? failover.hold : null;
  return (
    <>
      <Takeover status={status} failover={failover} hold={hold} />
      <Hold status={status} hold={hold} />
      <LastFailover status={status} />
    </>
  );
}

function standing(status: ClusterStatus, failover: FailoverStatus, hold: HoldInForce): { tone: Tone; word: string } {
  if (hold !== null) return { tone: 'warn', word: t`paused` };
  if (status.cluster?.settings.auto_failover === false) return { tone: 'neutral', word: t`off` };
  if (failover.countdown_ms !== null) return { tone: 'warn', word: t`counting down` };
  return obstacles(failover).length === 0 ? { tone: 'good', word: t`on` } : { tone: 'warn', word: t`blocked` };
}

function Takeover({ status, failover, hold }: FailoverProps & { failover: FailoverStatus }) {
  const { tone, word } = standing(status, failover, hold);
  const isOn = status.cluster?.settings.auto_failover !== false;
  return (
    <ActRow
      title={t`Automatic failover`}
      anchor="automatic-failover"
      help={<Said of={failover} />}
      act={
        <RowButton opens={isOn ? 'by_hand' : 'automatic'} reasons={blockedBy(status.actions.change_settings)}>
          {switchLabel(isOn)}
        </RowButton>
      }
    >
      <Badge tone={tone}>{word}</Badge>
      {failover.countdown_ms === null ? null : <Countdown dueMs={Date.parse(status.as_of) + failover.countdown_ms} />}
      <Obstacles failover={failover} />
    </ActRow>
  );
}

/** Between two polls the page itself counts down. This is not exact, so the text says "about". */
function Countdown({ dueMs }: { dueMs: number }) {
  const textAt = (nowMs: number): string => {
    if (nowMs >= dueMs) return t`A failover is due now.`;
    // Round up, so that the text never says "0 s".
    return t`A failover begins in about ${{ duration: durationText(Math.ceil((dueMs - nowMs) / 1_000) * 1_000) }}.`;
  };
  return (
    <p role="timer" className="font-medium text-warn">
      <TimeText read={textAt} />
    </p>
  );
}

function Obstacles({ failover }: { failover: FailoverStatus }) {
  // The badge and the row of the pause say these two.
  const shown = obstacles(failover).filter(({ code }) => code !== 'hold' && code !== 'switched_off');
  if (shown.length === 0) return null;
  return (
    <ul aria-label={t`Why no server takes over by itself now`} className="mt-1 list-disc ps-5 text-ink">
      {shown.map((blocker) => (
        <li key={blocker.code}>
          <Said of={blocker} />
        </li>
      ))}
    </ul>
  );
}

function Hold({ status, hold }: FailoverProps) {
  return (
    <ActRow
      title={t`Maintenance pause`}
      help={t`For work on a server or on the link: no server takes over by itself until a time that you choose.`}
      act={
        <>
          <RowButton opens={{ kind: 'hold' }} reasons={blockedBy(status.actions.hold)}>
            {hold === null ? t`Pause failover…` : t`Change pause…`}
          </RowButton>
          {hold === null ? null : <ResumeButton align="end" ends={{ hold: true }} />}
        </>
      }
    >
      {hold === null ? (
        <p>{t`None`}</p>
      ) : (
        <p className="text-ink">
          <TimeText read={(nowMs) => holdText(hold, nowMs)} />
        </p>
      )}
    </ActRow>
  );
}

const HOUR_MS = 3_600_000;

function holdText({ until, actor, reason }: NonNullable<FailoverStatus['hold']>, nowMs: number): string {
  const leftMs = Date.parse(until) - nowMs;
  // The last hour counts down in seconds. Before it, the minutes must agree with the server's sentence.
  const left = durationText(leftMs < HOUR_MS ? leftMs : roundTimeLeft(leftMs));
  const time = dateTimeText(until);
  return reason === ''
    ? t`Until ${time} (${left} left), set by ${actor}`
    : t`Until ${time} (${left} left), set by ${actor}: ${reason}`;
}

function LastFailover({ status }: Pick<FailoverProps, 'status'>) {
  const last = status.failover?.last_failover ?? null;
  if (last === null) return null;
  return (
    <ActRow
      title={t`Last automatic failover`}
      help={t`After a failover, automatic failover pauses for an hour, or until you resume it.`}
      act={last.acknowledged ? undefined : <ResumeButton align="end" ends={{ failover: true }} />}
    >
      <p>
        <Ago at={last.at} />
      </p>
    </ActRow>
  );
}
