import { t } from '@lingui/core/macro';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { useState } from 'react';
import { shownFault } from '../../../api/faults.ts';
import { useRowOutcomes } from '../../../api/lost-rows.ts';
import { blockedBy } from '../../../api/reasons.ts';
import { useApiAction } from '../../../api/use-api-action.ts';
import { ReasonedButton } from '../../../ui/button.tsx';
import { Card } from '../../../ui/card.tsx';
import { CommandLine } from '../../../ui/copy.tsx';
import { CheckField } from '../../../ui/field.tsx';
import { FormFault } from '../../../ui/form-fault.tsx';
import { lacksNothing, lostNothing, missingText, repairPageOf, type Side } from './sides.ts';

interface RejoinStepProps {
  title: string;
  status: ClusterStatus;
  /** The server that has diverged. */
  old: Side;
  main: string;
}

/** Rejoins the diverged server, from its own page or from main's. Only rows that main still lacks need a confirmation. */
export function RejoinStep({ title, status, old: { node, list }, main }: RejoinStepProps) {
  const { display_name: name, is_self: isSelf } = node;
  const [isTicked, tick] = useState(false);
  const [here, there] = [useApiAction('rejoin'), useApiAction('rejoinMember')];
  const { open: missing, changes } = useRowOutcomes(list);
  const isSafe = list !== null && lacksNothing(list, missing);
  const link = <a href={repairPageOf(node)} className="text-accent underline">{t`Open ${name}`}</a>;
  if (there.data !== undefined) {
    const { script_command: command } = there.data;
    return (
      <Card title={title}>
        <div className="flex flex-col gap-3">
          <p role="status">
            {command === null ? t`${name} is rejoining.` : t`Run this on ${name}:`} {link}
          </p>
          {command === null ? null : <CommandLine command={command} />}
        </div>
      </Card>
    );
  }
  const listReasons = list === null && !isSelf ? [t`${name} has not listed its rows yet.`] : [];
  const tickReasons = list === null || isSafe || isTicked ? [] : [t`Add the rows first, or confirm.`];
  return (
    <Card title={title}>
      <div className="flex flex-col items-start gap-3">
        <p className="max-w-prose text-muted">
          {lostNothing(list) ? `${t`Nothing was lost.`} ` : null}
          {t`${name} becomes a copy of ${main} again.`}
          {list === null && isSelf ? ` ${t`It first lists its own rows, and stops if it cannot.`}` : null}
        </p>
        {isSafe || listReasons.length > 0 ? null : (
          <CheckField
            label={
              list === null
                ? t`Rejoin even without a list`
                : t`Rejoin although ${main} lacks rows: ${{ rows: missingText(list, missing, changes.open) }}`
            }
            checked={isTicked}
            onChange={(event) => {
              tick(event.currentTarget.checked);
            }}
          />
        )}
        <ReasonedButton
          kind={isSafe ? 'primary' : 'danger'}
          busy={here.isPending || there.isPending}
          reasons={[...(isSelf ? blockedBy(status.actions.rejoin) : listReasons), ...tickReasons]}
          onClick={() => {
            if (isSelf) here.mutate({ body: { without_list: list === null && isTicked } });
            else if (list !== null) there.mutate({ params: { id: list.id }, body: {} });
          }}
        >
          {t`Rejoin`}
        </ReasonedButton>
        <FormFault fault={shownFault(here.error ?? there.error)} />
        {there.isError || listReasons.length > 0 ? link : null}
      </div>
    </Card>
  );
}
