import { plural, t } from '@lingui/core/macro';
import { connectionCheckNames } from '@proxpanel/contracts/cluster/membership';
import type { ConnectionTest } from '../../../api/connection-test.ts';
import { shownFault } from '../../../api/faults.ts';
import { Button } from '../../../ui/button.tsx';
import { Dialog } from '../../../ui/dialog.tsx';
import { FormFault } from '../../../ui/form-fault.tsx';
import { ConnectionChecks, outcomeOf } from './connection-checks.tsx';

interface TestConnectionDialogProps {
  test: ConnectionTest;
  onClose: () => void;
}

/** Runs the checks, and shows each result as it arrives (docs/joining.md#test-connection). */
export function TestConnectionDialog({ test, onClose }: TestConnectionDialogProps) {
  const outcome = outcomeOf(test);
  return (
    <Dialog
      title={t`Test Connection`}
      description={t`From this server to ${{ address: test.target?.main_address ?? t`the main server` }}. Nothing is changed.`}
      wide
      focusSelf
      onClose={onClose}
      footer={
        <>
          <p role="status" className="me-auto self-center text-ink-2">
            {summaryOf(test)}
          </p>
          <Button kind={outcome === 'passed' ? 'primary' : 'plain'} onClick={onClose}>
            {{ running: t`Stop`, passed: t`Continue`, failed: t`Close` }[outcome]}
          </Button>
        </>
      }
    >
      <FormFault fault={shownFault(test.error)} />
      <ConnectionChecks test={test} />
    </Dialog>
  );
}

function summaryOf(test: ConnectionTest): string {
  const { checks, main } = test;
  switch (outcomeOf(test)) {
    case 'running':
      return t`${{ count: checks.length }} of ${{ all: connectionCheckNames.length }} checks done`;
    case 'passed':
      if (checks.some(({ name, warning }) => name === 'database_port' && warning)) {
        return t`Everything else is in place, but read the warning about TLS first.`;
      }
      return main === null
        ? t`Everything needed is in place to join the main server.`
        : t`Everything needed is in place to join “${{ name: main.display_name }}”.`;
    case 'failed': {
      if (test.error !== null) return '';
      const failed = checks.filter(({ ok }) => !ok).length;
      return plural(failed, {
        one: 'One check failed. A join would not work yet.',
        other: '# checks failed. A join would not work yet.',
      });
    }
  }
}
