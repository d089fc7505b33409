import { t } from '@lingui/core/macro';
import type { JoinProgress } from '@proxpanel/contracts/health/status';
import { useApiAction } from '../../../api/use-api-action.ts';
import { useOpenDialog } from '../../../stores/cluster-address.ts';
import { Card } from '../../../ui/card.tsx';
import { CommandLine } from '../../../ui/copy.tsx';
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
  const renew = useApiAction('rejoin');
  const open = useOpenDialog();
  const onRenew = (): void => {
    if (join.is_clone_again === true) open({ kind: 'clone_again' });
    // The admin has decided about this server's rows already.
    else renew.mutate({ body: { without_list: true } });
  };
  const started = join.phases.length > 0;
  const failure = failedRun(join);
  const isByPanel = join.runs === 'running';
  return (
    <Card title={started || isByPanel ? t`Rejoining the main server` : t`One step left: rejoin the main server`}>
      <div className="flex flex-col gap-5">
        <div className="flex flex-col gap-2">
          {isByPanel ? null : (
            <>
              <p>{t`Run this on this server, as root:`}</p>
              <CommandLine command={join.script_command} />
            </>
          )}
          <p className="text-sm text-muted">
            {t`PostgreSQL stops, and starts again as a replica of ${{ address: join.main_address }}. If a step fails, the old data is put back.`}{' '}
            <Said of={sentenceIn(join, 'old_database_note')} />
          </p>
        </div>
        {isByPanel ? null : <ScriptToken join={join} renew={renew} onRenew={onRenew} />}
        {failure === null ? null : (
          <FailureReport failure={failure} runsAgain={runsAgain} command={join.script_command} />
        )}
        {join.clone === null ? null : <CopyBar join={join} />}
        <PhaseList label={t`Steps of the repair`} steps={scriptSteps(join)} />
        <ScriptText join={join} />
      </div>
    </Card>
  );
}
