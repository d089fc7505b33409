import { t } from '@lingui/core/macro';
import { Trans } from '@lingui/react/macro';
import { useState } from 'react';
import type { ConnectionTest } from '../../../api/connection-test.ts';
import { shownFault } from '../../../api/faults.ts';
import type { ApiAction } from '../../../api/use-api-action.ts';
import { Button, ReasonedButton } from '../../../ui/button.tsx';
import { Fact } from '../../../ui/card.tsx';
import { CheckField } from '../../../ui/field.tsx';
import { FormFault } from '../../../ui/form-fault.tsx';
import { countText } from '../../../ui/format.ts';
import { StepFoot, StepNotes } from '../../../ui/wizard.tsx';
import { Said, sentenceIn } from '../said.tsx';
import { subscribersText } from '../words.ts';
import type { JoinInput } from './address-form.tsx';

interface ConfirmStepProps {
  input: JoinInput;
  test: ConnectionTest;
  ownSubscriberCount: number | null;
  reasons: readonly string[];
  join: ApiAction<'setupSecondary'>;
  onBack: () => void;
}

/** Step 2 of a join, after a good test: the admin confirms that this server's data will be replaced. */
export function ConfirmStep({ input, test, ownSubscriberCount, reasons, join, onBack }: ConfirmStepProps) {
  const [isUnderstood, setIsUnderstood] = useState(false);
  const [isReminded, setIsReminded] = useState(false);
  const own = ownText(ownSubscriberCount);
  const start = (): void => {
    setIsReminded(!isUnderstood);
    if (!isUnderstood) return;
    const { main_address, cluster_secret, display_name } = input;
    // If the setting RUN_SCRIPTS is on, the panel can run the script itself. The next step first asks the admin.
    const body = { main_address, cluster_secret, run_script: false };
    join.mutate({ body: display_name === undefined ? body : { ...body, display_name } });
  };
  return (
    <>
      <TestResult test={test} />
      <div className="rounded-md border border-warn/40 bg-warn-soft px-4 py-3">
        <CheckField
          label={
            <Trans>
              I understand that this server’s own database (<strong>{own}</strong>) will be replaced by the main
              server’s. The old one is kept until you delete it.
            </Trans>
          }
          error={
            isReminded && !isUnderstood
              ? t`Tick this box to go on: a join replaces the data of this server.`
              : undefined
          }
          checked={isUnderstood}
          onChange={(event) => {
            setIsUnderstood(event.currentTarget.checked);
          }}
        />
      </div>
      <FormFault fault={shownFault(join.error)} />
      <StepNotes
        happens={t`The main server adds this one to its cluster, and this server writes the script that copies the data. Its own data stays until you run that script.`}
        takes={t`A few seconds.`}
        back={t`Leave the cluster. Until the script has run, this server is as it was.`}
      />
      <StepFoot
        back={
          <Button onClick={onBack} disabled={join.isPending}>
            {t`Back`}
          </Button>
        }
      >
        {/* After the join, the next poll brings the next step. Until then nobody must press the button again. */}
        <ReasonedButton
          kind="primary"
          align="end"
          busy={join.isPending || join.isSuccess}
          reasons={reasons}
          onClick={start}
        >
          {t`Join Cluster`}
        </ReasonedButton>
      </StepFoot>
    </>
  );
}

/** The result of the test: facts about main, and warnings for the admin. */
function TestResult({ test: { checks, main, target } }: { test: ConnectionTest }) {
  const warnings = checks.filter(({ warning }) => warning);
  return (
    <>
      <dl className="grid grid-cols-[repeat(auto-fit,minmax(11rem,1fr))] gap-x-6 gap-y-3">
        <Fact label={t`Main server`}>{main?.display_name ?? target?.main_address}</Fact>
        <Fact label={t`Its subscribers`}>{countText(main?.subscriber_count ?? null)}</Fact>
        <Fact label={t`Connection`}>
          {t`${{ good: checks.length - warnings.length }} of ${{ all: checks.length }} checks are good`}
        </Fact>
      </dl>
      {warnings.length === 0 ? null : (
        <ul aria-label={t`Warnings`} className="list-disc ps-5 text-warn">
          {warnings.map((check) => (
            <li key={check.name}>
              <Said of={sentenceIn(check, 'detail')} />{' '}
              {check.fix == null ? null : <Said of={sentenceIn(check, 'fix')} />}
            </li>
          ))}
        </ul>
      )}
    </>
  );
}

function ownText(count: number | null): string {
  if (count === null) return t`the number of its subscribers is not known now`;
  return subscribersText(count);
}
