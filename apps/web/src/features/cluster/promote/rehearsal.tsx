import { t } from '@lingui/core/macro';
import { Trans } from '@lingui/react/macro';
import type { RehearseReply } from '@proxpanel/contracts/cluster/role-change';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { useEffect, useRef, type ComponentProps } from 'react';
import { shownFault } from '../../../api/faults.ts';
import { blockedBy } from '../../../api/reasons.ts';
import { useApiAction, type ApiAction } from '../../../api/use-api-action.ts';
import { useCloseDialog, useIsOpenedByButton } from '../../../stores/cluster-address.ts';
import { Banner } from '../../../ui/banner.tsx';
import { Button, ReasonedButton } from '../../../ui/button.tsx';
import { Dialog } from '../../../ui/dialog.tsx';
import { FormFault } from '../../../ui/form-fault.tsx';
import { measuredText } from '../../../ui/format.ts';
import { Ago } from '../../../ui/server-time.tsx';
import { Sign } from '../../../ui/sign.tsx';
import { Said, sentenceIn } from '../said.tsx';

/** The result of a rehearsal. A rehearsal changes nothing (docs/safety.md#preflight). */
export function RehearsalResult({ rehearse }: { rehearse: ApiAction<'rehearse'> }) {
  if (rehearse.isError) return <FormFault fault={shownFault(rehearse.error)} />;
  return rehearse.data === undefined || rehearse.isPending ? null : <Outcome reply={rehearse.data} />;
}

function Outcome({ reply }: { reply: RehearseReply }) {
  const { ok, estimated_gap_ms: gapMs } = reply;
  const pause = measuredText(gapMs);
  return (
    <>
      <Banner tone={ok ? 'good' : 'bad'} role="status">
        <p>
          {!ok
            ? t`A switchover would be refused now.`
            : gapMs === null
              ? t`Both servers are ready for a planned switchover.`
              : t`Both servers are ready for a planned switchover. Writes would pause for about ${pause}.`}
        </p>
      </Banner>
      <ul aria-label={t`Checks`} className="flex flex-col gap-2">
        {worstFirst(reply.checks).map((check) => (
          <li key={check.detail} className="flex items-start gap-2">
            <Sign {...signOf(check)} />
            <p className="min-w-0 break-words">
              <Said of={sentenceIn(check, 'detail')} />
            </p>
          </li>
        ))}
      </ul>
    </>
  );
}

type Check = RehearseReply['checks'][number];

function signOf({ ok, warning }: Check): ComponentProps<typeof Sign> {
  if (!ok) return { state: 'bad', word: t`stops it` };
  return warning ? { state: 'warn', word: t`warning` } : { state: 'good', word: t`ok` };
}

function worstFirst(checks: readonly Check[]): Check[] {
  const rank = ({ ok, warning }: Check): number => (ok ? (warning ? 1 : 2) : 0);
  return checks.toSorted((one, other) => rank(one) - rank(other));
}

/** Only rehearses a switchover, without starting it. */
export function RehearseDialog({ status }: { status: ClusterStatus }) {
  const close = useCloseDialog();
  const rehearse = useApiAction('rehearse');
  const { mutate } = rehearse;
  const isWanted = useIsOpenedByButton() && status.actions.rehearse.allowed;
  const hasBegun = useRef(false);
  useEffect(() => {
    // The person has already pressed "Rehearse", so do not ask for a second click. A link alone starts nothing.
    if (!isWanted || hasBegun.current) return;
    hasBegun.current = true;
    mutate(undefined);
  }, [isWanted, mutate]);
  return (
    <Dialog
      isDrawer
      title={t`Rehearse a switchover`}
      description={t`Everything that a planned switchover checks is checked, on both servers. Nothing is changed, and writes go on.`}
      onClose={close}
      footer={
        <>
          <Button onClick={close}>{t`Close`}</Button>
          <ReasonedButton
            align="end"
            kind="primary"
            reasons={blockedBy(status.actions.rehearse)}
            busy={rehearse.isPending}
            onClick={() => {
              rehearse.mutate(undefined);
            }}
          >
            {rehearse.data === undefined ? t`Rehearse` : t`Rehearse again`}
          </ReasonedButton>
        </>
      }
    >
      {/* A new result stands below. The next poll would repeat it here. */}
      {rehearse.data === undefined ? <LastRehearsal rehearsal={status.rehearsal} /> : null}
      <RehearsalResult rehearse={rehearse} />
    </Dialog>
  );
}

function LastRehearsal({ rehearsal }: Pick<ClusterStatus, 'rehearsal'>) {
  if (rehearsal === null) return <p className="text-muted">{t`This cluster has not been rehearsed yet.`}</p>;
  const { at, by, ok, gap_ms: gapMs } = rehearsal;
  const pause = measuredText(gapMs);
  return (
    <p className="text-muted">
      {ok && gapMs === null ? (
        <Trans>
          Last rehearsed <Ago at={at} /> by {by}: both servers were ready.
        </Trans>
      ) : ok ? (
        <Trans>
          Last rehearsed <Ago at={at} /> by {by}: writes would pause for about {pause}.
        </Trans>
      ) : (
        <Trans>
          Last rehearsed <Ago at={at} /> by {by}: a switchover would have been refused.
        </Trans>
      )}
    </p>
  );
}
