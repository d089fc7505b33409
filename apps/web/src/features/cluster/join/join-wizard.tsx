import { t } from '@lingui/core/macro';
import { useState } from 'react';
import { useConnectionTest } from '../../../api/connection-test.ts';
import { useApiAction } from '../../../api/use-api-action.ts';
import { Unsaved } from '../../../ui/unsaved.tsx';
import { Wizard } from '../../../ui/wizard.tsx';
import { AddressForm, type JoinInput } from './address-form.tsx';
import { ConfirmStep } from './confirm-step.tsx';
import { outcomeOf } from './connection-checks.tsx';
import { joinSteps, joinTitle, stepIndex } from './join-steps.ts';
import { TestConnectionDialog } from './test-connection-dialog.tsx';

interface JoinWizardProps {
  /** Number of subscribers on this server. A join replaces them. null: not known. */
  ownSubscriberCount: number | null;
  /** Why this server cannot join now. Empty: it can. */
  reasons: readonly string[];
}

/**
 * The first two steps of a join, before this server belongs to a cluster (docs/joining.md#test-connection,
 * docs/joining.md#join). Only this component keeps the typed values, because they contain the cluster secret.
 */
export function JoinWizard({ ownSubscriberCount, reasons }: JoinWizardProps) {
  const [typed, setTyped] = useState<JoinInput | null>(null);
  const [isTesting, setIsTesting] = useState(false);
  const [isConfirming, setIsConfirming] = useState(false);
  const test = useConnectionTest();
  const join = useApiAction('setupSecondary');
  const startTest = (input: JoinInput): void => {
    const { main_address, cluster_secret } = input;
    // A refusal was about the earlier input.
    join.reset();
    setTyped(input);
    setIsTesting(true);
    test.run({ main_address, cluster_secret });
  };
  const isAtTest = isTesting || isConfirming;
  return (
    <Wizard
      title={joinTitle()}
      steps={joinSteps()}
      current={isAtTest ? stepIndex.test : stepIndex.main}
      heading={isConfirming ? t`Everything needed is in place` : t`Where is the main server?`}
      lead={
        isConfirming
          ? t`Nothing has changed yet. Read what this server loses before you go on.`
          : t`This server becomes its live copy, ready to take over.`
      }
    >
      {isConfirming && typed !== null ? (
        <ConfirmStep
          input={typed}
          test={test}
          ownSubscriberCount={ownSubscriberCount}
          reasons={reasons}
          join={join}
          onBack={() => {
            setIsConfirming(false);
          }}
        />
      ) : (
        <AddressForm typed={typed} reasons={reasons} onTest={startTest} />
      )}
      {isTesting ? (
        <TestConnectionDialog
          test={test}
          onClose={() => {
            test.stop();
            setIsTesting(false);
            setIsConfirming(outcomeOf(test) === 'passed');
          }}
        />
      ) : null}
      {typed === null || join.isSuccess ? null : <Unsaved />}
    </Wizard>
  );
}
