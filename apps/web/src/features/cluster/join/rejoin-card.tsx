import { t } from '@lingui/core/macro';
import type { JoinProgress } from '@proxpanel/contracts/health/status';
import { useState } from 'react';
import { useStatus } from '../../../api/cluster-status.ts';
import { ApiError } from '../../../api/errors.ts';
import { shownFault } from '../../../api/faults.ts';
import { useApiAction } from '../../../api/use-api-action.ts';
import { useViewerReasons } from '../../../api/viewer.ts';
import { useOpenDialog } from '../../../stores/cluster-address.ts';
import { ReasonedButton } from '../../../ui/button.tsx';
import { Card } from '../../../ui/card.tsx';
import { ClickGuard } from '../../../ui/click-guard.tsx';
import { CommandLine } from '../../../ui/copy.tsx';
import { Disclosure } from '../../../ui/disclosure.tsx';
import { CheckField } from '../../../ui/field.tsx';
import { FormFault } from '../../../ui/form-fault.tsx';
import { PhaseList } from '../../../ui/phase-list.tsx';
import { Said, sentenceIn } from '../said.tsx';
import { CopyBar } from './copy-bar.tsx';
import { FailureReport } from './failure-report.tsx';
import { ScriptText, ScriptToken } from './script-parts.tsx';
import { failedRun, scriptSteps } from './script-steps.tsx';

interface RejoinCardProps {
  join: JoinProgress;
  /** This server's database takes writes again. */
  runsAgain: boolean;
}

/** The script that repairs an old main, and its progress (docs/failover.md#the-old-main-returns). */
export function RejoinCard({ join, runsAgain }: RejoinCardProps) {
  const hasStarted = join.phases.length > 0 || join.runs === 'running';
  return (
    <Card title={hasStarted ? t`Rejoining the main server` : t`One step left: rejoin the main server`}>
      <RejoinProgress join={join} runsAgain={runsAgain} />
    </Card>
  );
}

/** `isFolded`: the script's steps and text are one click away. */
export function RejoinProgress({ join, runsAgain, isFolded = false }: RejoinCardProps & { isFolded?: boolean }) {
  const renew = useApiAction('rejoin');
  const [withoutList, setWithoutList] = useState(false);
  const open = useOpenDialog();
  const viewerReasons = useViewerReasons();
  const isDatabaseUp = useStatus(({ database }) => database.state === 'recovery');
  const onRenew = (): void => {
    if (join.is_clone_again === true) open({ kind: 'clone_again' });
    // The list may have become outdated since the last attempt, which no admin may have begun.
    else renew.mutate({ body: { without_list: withoutList } });
  };
  const failure = failedRun(join);
  const isByPanel = join.runs === 'running';
  const steps = scriptSteps(join);
  const report =
    failure === null ? null : <FailureReport failure={failure} runsAgain={runsAgain} command={join.script_command} />;
  // The headline names the cause of a failure. The report stays in sight if the old data must be put back.
  const isReportFolded = isFolded && failure !== null && (failure.isDataBack || isDatabaseUp);
  const offersRetry = isReportFolded && join.runs === 'offered';
  const byHand = isByPanel ? null : (
    <>
      <p>{t`Run this on this server, as root:`}</p>
      <CommandLine command={join.script_command} />
      <ScriptToken join={join} renew={renew} onRenew={onRenew} />
    </>
  );
  const details = (
    <>
      {isReportFolded ? report : null}
      {offersRetry ? byHand : null}
      <p className="text-sm text-muted">
        {t`PostgreSQL stops, and starts again as a replica of ${{ address: join.main_address }}. If a step fails, the old data is put back.`}{' '}
        <Said of={sentenceIn(join, 'old_database_note')} />
      </p>
      <PhaseList label={t`Steps of the repair`} steps={steps} />
      <ScriptText join={join} />
    </>
  );
  return (
    <div className="flex flex-col gap-3">
      {isReportFolded ? (
        <p role="alert" className="font-medium">
          {t`The rejoin has failed.`} {failure.outcome}
        </p>
      ) : (
        report
      )}
      {offersRetry ? (
        <>
          <ClickGuard subject="retry">
            <ReasonedButton
              kind="primary"
              reasons={viewerReasons}
              busy={renew.isPending}
              onClick={onRenew}
            >{t`Try again`}</ReasonedButton>
          </ClickGuard>
          <FormFault fault={shownFault(renew.error)} />
        </>
      ) : (
        byHand
      )}
      {withoutList || (renew.error instanceof ApiError && renew.error.code === 'CONFIRMATION_NEEDED') ? (
        <CheckField
          label={t`Rejoin even without a list`}
          checked={withoutList}
          onChange={({ currentTarget }) => setWithoutList(currentTarget.checked)}
        />
      ) : null}
      {isFolded ? (
        <p role="status" className="text-ink-2 empty:hidden">
          {steps.find(({ state }) => state === 'running')?.name}
        </p>
      ) : null}
      {join.clone === null ? null : <CopyBar join={join} />}
      {isFolded ? <Disclosure title={t`The script and its steps`}>{details}</Disclosure> : details}
    </div>
  );
}
