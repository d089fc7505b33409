import { t } from '@lingui/core/macro';
import { isInForce } from '@proxpanel/contracts/change-of-main';
import type { ClusterStatus, FailoverStatus } from '@proxpanel/contracts/status';
import { useAcknowledgeFailover, useEndHold } from '../../../api/cluster-actions.ts';
import { shownFault } from '../../../api/faults.ts';
import { blockedBy } from '../../../api/reasons.ts';
import { useOpenDialog } from '../../../stores/cluster-address.ts';
import { ActRow, ActRows } from '../../../ui/act-row.tsx';
import { Badge, type Tone } from '../../../ui/badge.tsx';
import { ReasonedButton } from '../../../ui/button.tsx';
import { Card } from '../../../ui/card.tsx';
import { FormFault } from '../../../ui/form-fault.tsx';
import { agoText, dateTimeText, durationText } from '../../../ui/format.ts';
import { TimeText, useServerTime } from '../../../ui/server-time.tsx';
import { Said } from '../said.tsx';
import { OldDataRow, OldMainRow } from './old-main-row.tsx';

/** Reasons that only mean that main is alive. If there are no others, automatic failover is ready. */
const signsOfLife: ReadonlySet<string> = new Set([
  'wal_flows',
  'main_answers',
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
        <Takeover status={status} failover={failover} hold={hold} />
        <Hold status={status} hold={hold} />
        <OldMainRow status={status} />
        <OldDataRow status={status} />
        <LastFailover status={status} />
      </ActRows>
    </Card>
  );
}

function standing(status: ClusterStatus, failover: FailoverStatus, hold: HoldInForce): { tone: Tone; word: string } {
  if (hold !== null) return { tone: 'warn', word: t`on hold` };
  if (status.cluster?.settings.auto_failover === false) return { tone: 'neutral', word: t`off` };
  if (failover.countdown_ms !== null) return { tone: 'warn', word: t`counts down` };
  return obstacles(failover).length === 0 ? { tone: 'good', word: t`on` } : { tone: 'warn', word: t`blocked` };
}

function Takeover({ status, failover, hold }: FailoverProps & { failover: FailoverStatus }) {
  const open = useOpenDialog();
  const isOn = status.cluster?.settings.auto_failover !== false;
  const isFree = obstacles(failover).length === 0 && hold === null;
  return (
    <ActRow
      title={isOn ? titleWhileOn(isFree) : t`Only a person makes another server main`}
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
      {failover.countdown_ms === null ? (
        <p>
          <Said of={failover} />
        </p>
      ) : (
        <Countdown dueMs={Date.parse(status.as_of) + failover.countdown_ms} />
      )}
      <Obstacles failover={failover} />
    </ActRow>
  );
}

/** If there are reasons why no server takes over, the title must not promise a failover. */
function titleWhileOn(isFree: boolean): string {
  return isFree ? t`A secondary takes over by itself` : t`Switched on, but no server takes over by itself now`;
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
  const end = useEndHold();
  return (
    <ActRow
      title={t`Hold`}
      act={
        <>
          <ReasonedButton
            align="end"
            reasons={blockedBy(status.actions.hold)}
            onClick={() => {
              open({ kind: 'hold' });
            }}
          >
            {hold === null ? t`Hold automatic failover` : t`Change the hold`}
          </ReasonedButton>
          {hold === null ? null : (
            <ReasonedButton
              align="end"
              reasons={blockedBy(status.actions.end_hold)}
              busy={end.isPending}
              onClick={() => {
                end.mutate(undefined);
              }}
            >
              {t`End the hold`}
            </ReasonedButton>
          )}
        </>
      }
    >
      {hold === null ? (
        <p>{t`For work on a server or on the link: no server takes over by itself until a time that you choose.`}</p>
      ) : (
        <p className="text-ink">
          <TimeText read={(nowMs) => holdText(hold, nowMs)} />
        </p>
      )}
      <FormFault fault={shownFault(end.error)} />
    </ActRow>
  );
}

function holdText({ until, actor, reason }: NonNullable<FailoverStatus['hold']>, nowMs: number): string {
  const left = durationText(Date.parse(until) - nowMs);
  return t`On hold until ${{ time: dateTimeText(until) }} (for another ${left}), set by ${actor}: ${reason}`;
}

function LastFailover({ status }: Pick<FailoverProps, 'status'>) {
  const acknowledge = useAcknowledgeFailover();
  const last = status.failover?.last_failover ?? null;
  if (last === null) return null;
  return (
    <ActRow
      title={t`Last automatic failover`}
      act={
        last.acknowledged ? undefined : (
          <ReasonedButton
            align="end"
            reasons={blockedBy(status.actions.acknowledge_failover)}
            busy={acknowledge.isPending}
            onClick={() => {
              acknowledge.mutate(undefined);
            }}
          >
            {t`Acknowledge`}
          </ReasonedButton>
        )
      }
    >
      <p title={dateTimeText(last.at)}>
        <TimeText
          read={(nowMs) => t`It was ${{ ago: agoText(last.at, nowMs) }} and began term ${{ term: last.term }}.`}
        />{' '}
        {last.acknowledged
          ? t`It has been acknowledged.`
          : t`Until somebody acknowledges it, no other one happens within an hour of it.`}
      </p>
      <FormFault fault={shownFault(acknowledge.error)} />
    </ActRow>
  );
}
