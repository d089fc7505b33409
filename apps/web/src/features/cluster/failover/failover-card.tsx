import { t } from '@lingui/core/macro';
import { isInForce } from '@proxpanel/contracts/cluster/role-change';
import type { ClusterStatus, FailoverStatus } from '@proxpanel/contracts/health/status';
import { blockedBy } from '../../../api/reasons.ts';
import { useOpenDialog } from '../../../stores/cluster-address.ts';
import { ActRow, ActRows } from '../../../ui/act-row.tsx';
import { Badge, type Tone } from '../../../ui/badge.tsx';
import { ReasonedButton } from '../../../ui/button.tsx';
import { Card } from '../../../ui/card.tsx';
import { dateTimeText, durationText } from '../../../ui/format.ts';
import { Ago, TimeText, useServerTime } from '../../../ui/server-time.tsx';
import { Said } from '../said.tsx';
import { InvoiceNumbersRow } from './invoice-numbers-row.tsx';
import { OldDataRow, OldMainRow } from './old-main-row.tsx';
import { RebootsRow } from './reboots-row.tsx';
import { ResumeButton } from '../resume-button.tsx';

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
export function FailoverCard({ status }: Pick<FailoverProps, 'status'>) {
  const { failover } = status;
  const isHeld = useServerTime((nowMs) => isInForce(failover?.hold ?? null, nowMs));
  if (failover === null) return null;
  const hold = isHeld ? failover.hold : null;
  const { tone, word } = standing(status, failover, hold);
  return (
    <Card title={t`Automatic failover`} anchor="automatic-failover" beside={<Badge tone={tone}>{word}</Badge>}>
      <ActRows>
        <Takeover status={status} failover={failover} />
        <Hold status={status} hold={hold} />
        <RebootsRow status={status} />
        <OldMainRow status={status} />
        <OldDataRow status={status} />
        <InvoiceNumbersRow status={status} />
        <LastFailover status={status} />
      </ActRows>
    </Card>
  );
}

function standing(status: ClusterStatus, failover: FailoverStatus, hold: HoldInForce): { tone: Tone; word: string } {
  if (hold !== null) return { tone: 'warn', word: t`paused` };
  if (status.cluster?.settings.auto_failover === false) return { tone: 'neutral', word: t`off` };
  if (failover.countdown_ms !== null) return { tone: 'warn', word: t`counting down` };
  return obstacles(failover).length === 0 ? { tone: 'good', word: t`on` } : { tone: 'warn', word: t`blocked` };
}

function Takeover({ status, failover }: { status: ClusterStatus; failover: FailoverStatus }) {
  const open = useOpenDialog();
  const isOn = status.cluster?.settings.auto_failover !== false;
  return (
    <ActRow
      title={t`Mode`}
      help={<Said of={failover} />}
      act={
        <ReasonedButton
          align="end"
          reasons={blockedBy(status.actions.change_settings)}
          onClick={() => {
            open({ kind: 'settings', to: isOn ? 'by_hand' : 'automatic' });
          }}
        >
          {isOn ? t`Switch off…` : t`Switch on…`}
        </ReasonedButton>
      }
    >
      <p>{isOn ? t`Automatic` : t`Manual`}</p>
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
  const shown = obstacles(failover);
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
  const open = useOpenDialog();
  return (
    <ActRow
      title={t`Maintenance pause`}
      help={t`For work on a server or on the link: no server takes over by itself until a time that you choose.`}
      act={
        <>
          <ReasonedButton
            align="end"
            reasons={blockedBy(status.actions.hold)}
            onClick={() => {
              open({ kind: 'hold' });
            }}
          >
            {hold === null ? t`Pause failover…` : t`Change pause…`}
          </ReasonedButton>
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

function holdText({ until, actor, reason }: NonNullable<FailoverStatus['hold']>, nowMs: number): string {
  const left = durationText(Date.parse(until) - nowMs);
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
