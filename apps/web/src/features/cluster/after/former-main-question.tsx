import { t } from '@lingui/core/macro';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { useState } from 'react';
import { useStatus } from '../../../api/cluster-status.ts';
import { shownFault } from '../../../api/faults.ts';
import { blockedBy } from '../../../api/reasons.ts';
import { useApiAction } from '../../../api/use-api-action.ts';
import { ReasonedButton } from '../../../ui/button.tsx';
import { Card } from '../../../ui/card.tsx';
import { ClickGuard } from '../../../ui/click-guard.tsx';
import { ConfirmDialog } from '../../../ui/confirm-dialog.tsx';
import { StepHeading, StepText, type Step } from '../../../ui/step.tsx';

interface Question {
  former: string;
  self: string;
  isOff: boolean;
  reasons: string[];
}

function questionOf({ failover, nodes, actions }: ClusterStatus): Question | null {
  const record = failover?.former_main;
  const [former, self] = [nodes.find(({ id }) => id === record?.node_id), nodes.find((node) => node.is_self)];
  if (record == null || former === undefined || self === undefined) return null;
  // Whoever may pause failover may confirm this, also while the database is read-only.
  return {
    former: former.display_name,
    self: self.display_name,
    isOff: record.is_off,
    reasons: blockedBy(actions.hold),
  };
}

/** After a failover, asks whether the former main is off (docs/safety.md#survivor). */
export function FormerMainQuestion() {
  const question = useStatus(questionOf);
  if (question === null || question.isOff) return null;
  return (
    <Card title={titleOf(question)}>
      <div className="flex flex-col items-start gap-3">
        <StepText>{effectOf(question)}</StepText>
        <ConfirmOff {...question} kind="plain" />
      </div>
    </Card>
  );
}

/** The same question, as a step of the recovery. */
export function useFormerMainStep(): Step[] {
  const question = useStatus(questionOf);
  if (question === null) return [];
  const step = { key: 'former_main', title: titleOf(question), mayWait: true };
  if (question.isOff) return [{ ...step, state: 'done', content: null }];
  const content = (
    <>
      <StepHeading>{step.title}</StepHeading>
      <StepText>
        {effectOf(question)} {t`If you cannot tell yet, go on with another step.`}
      </StepText>
      <ClickGuard subject={step.key}>
        <ConfirmOff {...question} kind="primary" />
      </ClickGuard>
    </>
  );
  return [{ ...step, state: 'open', content }];
}

const titleOf = ({ former }: Question): string => t`Is ${former} off?`;
const effectOf = ({ self }: Question): string =>
  t`Until you confirm it, ${self} stays read-only after each of its own restarts.`;

function ConfirmOff({ former, reasons, kind }: Question & { kind: 'plain' | 'primary' }) {
  const [isOpen, setOpen] = useState(false);
  const confirm = useApiAction('confirmMainOff', () => setOpen(false));
  return (
    <>
      <ReasonedButton kind={kind} reasons={reasons} onClick={() => setOpen(true)}>
        {t`Yes, it is off…`}
      </ReasonedButton>
      {isOpen ? (
        <ConfirmDialog
          title={t`Confirm that ${former} is off`}
          description={t`Check its power or its console. Silence is not enough: a server that is only cut off still takes writes.`}
          action={t`It is off`}
          kind="primary"
          busy={confirm.isPending}
          fault={shownFault(confirm.error)}
          onConfirm={() => confirm.mutate(undefined)}
          onClose={() => setOpen(false)}
        >
          <p>{t`You may start ${former} again at any time. It comes up read-only.`}</p>
        </ConfirmDialog>
      ) : null}
    </>
  );
}
