import { t } from '@lingui/core/macro';
import type { ClusterStatus, JoinProgress } from '@proxpanel/contracts/health/status';
import { shownFault } from '../../../api/faults.ts';
import { useApiAction } from '../../../api/use-api-action.ts';
import { Button } from '../../../ui/button.tsx';
import { CommandLine } from '../../../ui/copy.tsx';
import { FormFault } from '../../../ui/form-fault.tsx';
import { PhaseList } from '../../../ui/phase-list.tsx';
import { StepFoot } from '../../../ui/wizard.tsx';
import { CopyBar } from './copy-bar.tsx';
import { FailureReport } from './failure-report.tsx';
import { ScriptToken } from './script-parts.tsx';
import { failedRun, scriptSteps } from './script-steps.tsx';

interface CopyStepProps {
  join: JoinProgress;
  databaseState: ClusterStatus['database']['state'];
}

/** Step 4 of a join: how far the script is, or why it failed. */
export function CopyStep({ join, databaseState }: CopyStepProps) {
  const renew = useApiAction('renewScript');
  const failure = failedRun(join);
  return (
    <>
      {failure === null ? (
        <CopyBar join={join} />
      ) : (
        <FailureReport failure={failure} runsAgain={databaseState === 'writable'} command={join.script_command} />
      )}
      <PhaseList label={t`Steps of the clone`} steps={scriptSteps(join)} />
      {failure === null ? (
        <details>
          <summary className="w-fit font-medium text-accent">{t`The script does not run any more?`}</summary>
          <div className="mt-3 flex flex-col gap-3">
            <p className="text-sm text-muted">
              {t`Then run it again: it first puts back what the last run had moved. Once its token is spent, make a new one.`}
            </p>
            <CommandLine command={join.script_command} />
            <ScriptToken join={join} renew={renew} onRenew={() => renew.mutate(undefined)} />
          </div>
        </details>
      ) : (
        <>
          <FormFault fault={shownFault(renew.error)} />
          <StepFoot>
            <Button
              kind="primary"
              busy={renew.isPending}
              onClick={() => {
                renew.mutate(undefined);
              }}
            >
              {t`Try again`}
            </Button>
          </StepFoot>
        </>
      )}
    </>
  );
}
