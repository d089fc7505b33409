import { t } from '@lingui/core/macro';
import type { StatusNode } from '@proxpanel/contracts/cluster/nodes';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { useState } from 'react';
import { shownFault } from '../../../api/faults.ts';
import { useRowOutcomes } from '../../../api/lost-rows.ts';
import { blockedBy } from '../../../api/reasons.ts';
import { useApiAction, type ApiAction } from '../../../api/use-api-action.ts';
import { ReasonedButton } from '../../../ui/button.tsx';
import { ClickGuard } from '../../../ui/click-guard.tsx';
import { CommandLine } from '../../../ui/copy.tsx';
import { CheckField } from '../../../ui/field.tsx';
import { FormFault } from '../../../ui/form-fault.tsx';
import { StepHeading, StepText } from '../../../ui/step.tsx';
import { Gaps, NoWayBack, OnlyOn } from './list-notes.tsx';
import { isRejoining, lacksNothing, lostNothing, repairPageOf, type Side } from './sides.ts';

interface RejoinStepProps {
  status: ClusterStatus;
  node: StatusNode;
  /** undefined: that server no longer says that it has diverged. */
  old: Side | undefined;
  main: string;
}

/** Rejoins the diverged server, from its own page or from main's. */
export function RejoinStep({ status, node, old, main }: RejoinStepProps) {
  const name = node.display_name;
  const there = useApiAction('rejoinMember');
  if (old !== undefined && there.data === undefined && !isRejoining(status, old)) {
    // A tick counts only for the list that the admin has seen.
    return <RejoinForm key={old.list?.id} status={status} old={old} main={main} there={there} />;
  }
  const command = there.data?.script_command ?? null;
  return (
    <>
      <StepHeading>{command === null ? t`Waiting for ${name}` : t`Run this on ${name}:`}</StepHeading>
      {command === null ? null : <CommandLine command={command} />}
      <StepText>{t`The next step appears when ${name} follows ${main}.`}</StepText>
      {node.is_self ? null : (
        <StepText>
          {t`Its own page shows the progress and any command to run, and lets you repeat a failed rejoin.`}{' '}
          <PageLink node={node} />
        </StepText>
      )}
    </>
  );
}

function PageLink({ node }: { node: StatusNode }) {
  return <a href={repairPageOf(node)} className="text-accent underline">{t`Open ${{ name: node.display_name }}`}</a>;
}

interface RejoinFormProps extends Pick<RejoinStepProps, 'status' | 'main'> {
  old: Side;
  there: ApiAction<'rejoinMember'>;
}

/** Only rows that main still lacks need a confirmation. */
function RejoinForm({ status, old: { node, list }, main, there }: RejoinFormProps) {
  const { display_name: name, is_self: isSelf } = node;
  const [isTicked, tick] = useState(false);
  const here = useApiAction('rejoin');
  const { open } = useRowOutcomes(list);
  const isSafe = list !== null && lacksNothing(list, open);
  const listReasons = list === null && !isSelf ? [t`${name} has not listed its rows yet.`] : [];
  const tickReasons = list === null || isSafe || isTicked ? [] : [t`Add the rows first, or confirm.`];
  return (
    <>
      <StepHeading>{t`Rejoin ${name}`}</StepHeading>
      <StepText>
        {lostNothing(list) ? `${t`Nothing was lost.`} ` : null}
        {t`${name} becomes a copy of ${main} again.`}
        {list === null && isSelf ? ` ${t`It first lists its own rows, and stops if it cannot.`}` : null}
      </StepText>
      {isSafe || list === null ? null : <OnlyOn name={name} list={list} />}
      <Gaps list={list} />
      {list === null || lostNothing(list) ? null : <NoWayBack list={list} />}
      {isSafe || listReasons.length > 0 ? null : (
        <CheckField
          label={list === null ? t`Rejoin even without a list` : t`Rejoin although ${main} lacks rows`}
          checked={isTicked}
          onChange={(event) => {
            tick(event.currentTarget.checked);
          }}
        />
      )}
      <ClickGuard subject={String(isSafe)}>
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
      </ClickGuard>
      <FormFault fault={shownFault(here.error ?? there.error)} />
      {there.isError || listReasons.length > 0 ? <PageLink node={node} /> : null}
    </>
  );
}
