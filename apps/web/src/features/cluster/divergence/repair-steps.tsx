import { t } from '@lingui/core/macro';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { useRejoin } from '../../../api/cluster-actions.ts';
import { shownFault } from '../../../api/faults.ts';
import { useRejoinMember } from '../../../api/lost-rows.ts';
import { blockedBy } from '../../../api/reasons.ts';
import { ReasonedButton } from '../../../ui/button.tsx';
import { Card } from '../../../ui/card.tsx';
import { CommandLine } from '../../../ui/copy.tsx';
import { FormFault } from '../../../ui/form-fault.tsx';
import { RowsBeforeRepair, useBeforeRepair } from './before-repair.tsx';
import { ListCard } from './lost-rows.tsx';
import { isEmpty, repairPageOf, type Side } from './sides.ts';

interface StepProps {
  status: ClusterStatus;
  /** The server that has diverged. */
  old: Side;
}

/** The same steps on main's page and on that of the diverged server: add the missing rows, then rejoin. */
export function RepairSteps({ status, old, main }: StepProps & { main: string }) {
  const name = old.node.display_name;
  const list = isEmpty(old.list) ? null : old.list;
  const Rejoin = old.node.is_self ? RejoinHere : RejoinThere;
  return (
    <>
      {list === null ? null : <ListCard list={list} title={t`1. Add the missing rows to ${main}`} />}
      {status.join?.finished === false ? null : (
        <Card title={list === null ? t`Rejoin ${name}` : t`2. Rejoin ${name}`}>
          <div className="flex flex-col items-start gap-3">
            <p className="max-w-prose text-muted">
              {isEmpty(old.list)
                ? t`No row differs: ${main} has everything that ${name} wrote.`
                : t`${name} becomes a copy of ${main} again. Its own rows leave its database.`}
            </p>
            {/* A tick counts only for the list that the admin has seen. */}
            <Rejoin key={old.list?.id} status={status} old={old} />
          </div>
        </Card>
      )}
    </>
  );
}

function RejoinHere({ status }: StepProps) {
  const rejoin = useRejoin();
  const before = useBeforeRepair(status);
  return (
    <>
      <RowsBeforeRepair {...before} />
      <ReasonedButton
        kind={isEmpty(before.list) ? 'primary' : 'danger'}
        busy={rejoin.isPending}
        reasons={[...blockedBy(status.actions.rejoin), ...before.reasons]}
        onClick={() => {
          rejoin.mutate({ without_list: before.withoutList });
        }}
      >
        {t`Rejoin`}
      </ReasonedButton>
      <FormFault fault={shownFault(rejoin.error)} />
    </>
  );
}

function RejoinThere({ status, old: { node, list } }: StepProps) {
  const rejoin = useRejoinMember();
  const before = useBeforeRepair(status, list);
  const name = node.display_name;
  const link = <a href={repairPageOf(node)} className="text-accent underline">{t`Open ${name}`}</a>;
  if (list === null)
    return (
      <p>
        {t`${name} has not listed its rows yet.`} {link}
      </p>
    );
  if (rejoin.data !== undefined) {
    const { script_command: command } = rejoin.data;
    return (
      <>
        <p role="status">{command === null ? t`The rejoin was started.` : t`Run this on ${name}:`}</p>
        {command === null ? null : <CommandLine command={command} />}
        <p>
          {t`Its page shows the script and its progress.`} {link}
        </p>
      </>
    );
  }
  return (
    <>
      <RowsBeforeRepair {...before} />
      <ReasonedButton
        kind={isEmpty(list) ? 'primary' : 'danger'}
        busy={rejoin.isPending}
        reasons={before.reasons}
        onClick={() => {
          rejoin.mutate(list.id);
        }}
      >
        {t`Rejoin`}
      </ReasonedButton>
      <FormFault fault={shownFault(rejoin.error)} />
      {rejoin.isError ? link : null}
    </>
  );
}
