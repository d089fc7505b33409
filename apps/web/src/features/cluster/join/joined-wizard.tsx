import { t } from '@lingui/core/macro';
import type { ClusterStatus, JoinProgress } from '@proxpanel/contracts/health/status';
import { Wizard } from '../../../ui/wizard.tsx';
import { CopyStep } from './copy-step.tsx';
import { DoneStep } from './done-step.tsx';
import { joinSteps, joinTitle, stepIndex, stepOf } from './join-steps.ts';
import { ScriptStep } from './script-step.tsx';
import { failedRun } from './script-steps.tsx';

interface JoinedWizardProps {
  status: ClusterStatus;
  join: JoinProgress;
}

/** The steps of a join after this server belongs to the cluster: the script, its progress, and the end. */
export function JoinedWizard({ status, join }: JoinedWizardProps) {
  const step = stepOf(join);
  const main = status.nodes.find((node) => node.is_main)?.display_name ?? t`the main server`;
  const own = status.server.display_name ?? t`this server`;
  const frame = { title: joinTitle(), steps: joinSteps(), current: step };
  if (step === stepIndex.done) {
    return (
      <Wizard {...frame} current={frame.steps.length} heading={t`${own} follows ${main} as a live copy.`}>
        <DoneStep status={status} />
      </Wizard>
    );
  }
  if (step === stepIndex.script) {
    return (
      <Wizard
        {...frame}
        heading={t`One step left: run the script`}
        lead={t`${own} has joined the cluster. The script copies the database of ${main} to it.`}
      >
        <ScriptStep join={join} />
      </Wizard>
    );
  }
  const hasFailed = failedRun(join) !== null;
  return (
    <Wizard
      {...frame}
      heading={hasFailed ? t`The copy has failed` : t`Copying the database of ${main}`}
      lead={hasFailed ? undefined : t`PostgreSQL is stopped here meanwhile. You can close this page: the copy goes on.`}
    >
      <CopyStep join={join} databaseState={status.database.state} />
    </Wizard>
  );
}
