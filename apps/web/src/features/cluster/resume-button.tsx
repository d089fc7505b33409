import { t } from '@lingui/core/macro';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { useState } from 'react';
import { useStatus } from '../../api/cluster-status.ts';
import { shownFault } from '../../api/faults.ts';
import { blockedBy } from '../../api/reasons.ts';
import { useApiAction } from '../../api/use-api-action.ts';
import { ReasonedButton } from '../../ui/button.tsx';
import { ConfirmDialog } from '../../ui/confirm-dialog.tsx';
import { FormFault } from '../../ui/form-fault.tsx';
import { durationText } from '../../ui/format.ts';

interface ResumeButtonProps {
  /** Which pauses it ends: an admin's, and the hour after a failover. */
  ends: { hold?: boolean; failover?: boolean };
  kind?: 'primary' | 'plain';
  align?: 'start' | 'end';
}

const SIGNS_OF_MAIN: ReadonlySet<string> = new Set([
  'wal_flows',
  'main_answers',
  'main_database_answers',
  'main_answers_elsewhere',
]);

/** null: Resume starts no countdown against a main that may still take writes. */
function riskOf(status: ClusterStatus): { main: string; self: string; afterMs: number } | null {
  const { arbiter, cluster, nodes, verdict } = status;
  const [main, self] = [nodes.find((node) => node.is_main), nodes.find((node) => node.is_self)];
  if (arbiter !== null || cluster?.settings.auto_failover !== true || main === undefined || self === undefined)
    return null;
  const isHeard = main.is_self || status.failover?.blockers.some(({ code }) => SIGNS_OF_MAIN.has(code)) === true;
  if (isHeard && !verdict.code.startsWith('main_lost')) return null;
  return { main: main.display_name, self: self.display_name, afterMs: cluster.settings.failover_after_ms };
}

/** Resumes automatic failover. Asks first while main is silent (docs/safety.md#silence). */
export function ResumeButton({ ends, kind = 'plain', align = 'start' }: ResumeButtonProps) {
  const { risk, actions } = useStatus((status) => ({ risk: riskOf(status), actions: status.actions }));
  const [asked, setAsked] = useState<typeof risk>(null);
  const [acknowledge, endHold] = [useApiAction('acknowledgeFailover'), useApiAction('endHold')];
  const resume = (): void => {
    setAsked(null);
    if (ends.failover === true) acknowledge.mutate(undefined);
    if (ends.hold === true) endHold.mutate(undefined);
  };
  return (
    <div className="flex flex-col gap-2">
      <ReasonedButton
        kind={kind}
        align={align}
        reasons={blockedBy(ends.hold === true ? actions.end_hold : actions.acknowledge_failover)}
        busy={acknowledge.isPending || endHold.isPending}
        onClick={risk === null ? resume : () => setAsked(risk)}
      >
        {risk === null ? t`Resume` : t`Resume…`}
      </ReasonedButton>
      <FormFault fault={shownFault(acknowledge.error ?? endHold.error)} />
      {asked === null ? null : (
        <ConfirmDialog
          title={t`Resume while ${{ main: asked.main }} is silent?`}
          description={t`If only the link is cut, ${{ main: asked.main }} still takes writes. A takeover then makes two mains, whose data you must merge.`}
          action={t`Resume`}
          kind="danger"
          busy={false}
          fault={null}
          onConfirm={resume}
          onClose={() => setAsked(null)}
        >
          <p>{t`The countdown of ${{ duration: durationText(asked.afterMs) }} starts again. If ${{ main: asked.main }} is off, promote ${{ self: asked.self }} instead: that does not wait.`}</p>
        </ConfirmDialog>
      )}
    </div>
  );
}
