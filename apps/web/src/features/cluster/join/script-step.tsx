import { t } from '@lingui/core/macro';
import type { JoinProgress } from '@proxpanel/contracts/health/status';
import { shownFault } from '../../../api/faults.ts';
import { useApiAction } from '../../../api/use-api-action.ts';
import { useOpenDialog } from '../../../stores/cluster-address.ts';
import { Button, Spinner } from '../../../ui/button.tsx';
import { CommandLine } from '../../../ui/copy.tsx';
import { FormFault } from '../../../ui/form-fault.tsx';
import { bytesText } from '../../../ui/format.ts';
import { StepFoot, StepNotes } from '../../../ui/wizard.tsx';
import { Said, sentenceIn } from '../said.tsx';
import { ScriptText, ScriptToken } from './script-parts.tsx';

/** Step 3 of a join: the command that copies main's data (docs/joining.md#the-script). */
export function ScriptStep({ join }: { join: JoinProgress }) {
  const renew = useApiAction('renewScript');
  const open = useOpenDialog();
  const isOffered = join.runs === 'offered';
  return (
    <>
      {isOffered ? <FormFault fault={shownFault(renew.error)} /> : null}
      <div className="flex flex-col gap-2">
        <p>
          {isOffered ? t`Let this server run it, or run it yourself, as root:` : t`Run this on this server, as root:`}
        </p>
        <CommandLine command={join.script_command} />
      </div>
      {isOffered ? null : <ScriptToken join={join} renew={renew} onRenew={() => renew.mutate(undefined)} />}
      <div className="flex flex-col gap-2">
        <p className="text-sm text-muted">{t`To try it first, without changing anything:`}</p>
        <CommandLine command={`${join.script_command} --dry-run`} what={t`the command for a try`} />
      </div>
      <ScriptText join={join} />
      <StepNotes
        happens={t`It stops this server’s PostgreSQL, puts its data aside, copies ${{ size: bytesText(join.database_bytes) }} from ${{ address: join.main_address }} and follows from then on. This page stays signed in.`}
        takes={t`It depends on the link. The next step shows the time left.`}
        back={
          <>
            {t`If anything fails, the old data is put back by itself.`}{' '}
            <Said of={sentenceIn(join, 'old_database_note')} />
          </>
        }
      />
      <StepFoot
        back={
          <Button
            onClick={() => {
              open({ kind: 'leave' });
            }}
          >
            {t`Leave the cluster…`}
          </Button>
        }
      >
        {isOffered ? (
          <Button
            kind="primary"
            busy={renew.isPending}
            onClick={() => {
              renew.mutate(undefined);
            }}
          >
            {t`Run it for me`}
          </Button>
        ) : (
          <p role="status" className="flex min-h-9 items-center gap-2 text-muted">
            <Spinner /> {t`Waiting for the script…`}
          </p>
        )}
      </StepFoot>
    </>
  );
}
