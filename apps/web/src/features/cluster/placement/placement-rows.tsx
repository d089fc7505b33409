import { t } from '@lingui/core/macro';
import type { StatusNode } from '@proxpanel/contracts/cluster/nodes';
import type { PlacementPatch, PlacementStatus } from '@proxpanel/contracts/cluster/placement';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { useState } from 'react';
import { shownFault } from '../../../api/faults.ts';
import { membersOf } from '../../../api/members.ts';
import { blockedOnAnyMember } from '../../../api/reasons.ts';
import { useApiAction } from '../../../api/use-api-action.ts';
import { ActRow } from '../../../ui/act-row.tsx';
import { FormFault } from '../../../ui/form-fault.tsx';
import { dateTimeText } from '../../../ui/format.ts';
import { WriteButton } from '../../../ui/write-button.tsx';
import { Said } from '../said.tsx';
import { PreferDialog } from './prefer-dialog.tsx';
import { ScheduleDialog } from './schedule-dialog.tsx';

interface Shown {
  placement: PlacementStatus;
  nodes: readonly StatusNode[];
}

/** Which server should be main, and when (docs/failover.md#planning-the-main-role). */
export function PlacementRows({ status }: { status: ClusterStatus }) {
  const [dialog, setDialog] = useState<'prefer' | 'schedule' | null>(null);
  const change = useApiAction('changePlacement');
  const { placement } = status;
  const nodes = membersOf(status);
  if (placement === undefined || nodes.length < 2) return null;
  const reasons = blockedOnAnyMember(status.actions.change_settings);
  const form = {
    nodes,
    reasons,
    onClose: () => {
      setDialog(null);
    },
  };
  const button = (label: string, does: 'prefer' | 'schedule' | PlacementPatch) => (
    <WriteButton
      compact
      reasons={reasons}
      onClick={() => {
        if (typeof does === 'string') setDialog(does);
        else change.mutate({ body: does });
      }}
    >
      {label}
    </WriteButton>
  );
  return (
    <>
      {placement.failure === null ? null : (
        <ActRow title={t`Failed switchover`} act={button(t`Dismiss`, { failure: null })}>
          <Said of={placement.failure} />
        </ActRow>
      )}
      <ActRow title={t`Preferred main`} act={button(t`Change…`, 'prefer')}>
        <Preferred placement={placement} nodes={nodes} />
      </ActRow>
      {placement.preferred_node_id === null && placement.return_node_id !== null ? (
        <ActRow title={t`Return after updates`} act={button(t`Cancel return`, { preferred_node_id: null })}>
          <bdi>{nameOf(nodes, placement.return_node_id)}</bdi>
        </ActRow>
      ) : null}
      <ActRow
        title={t`Scheduled switchover`}
        act={
          placement.scheduled === null
            ? button(t`Schedule…`, 'schedule')
            : button(t`Cancel switchover`, { scheduled: null })
        }
      >
        <Scheduled placement={placement} nodes={nodes} />
      </ActRow>
      <FormFault fault={shownFault(change.error)} />
      {dialog === 'prefer' ? <PreferDialog {...form} placement={placement} /> : null}
      {dialog === 'schedule' ? <ScheduleDialog {...form} /> : null}
    </>
  );
}

/** Which servers may take over by themselves (docs/failover.md#never-promote-automatically). */
export function AutoPromotionRows({ status }: { status: ClusterStatus }) {
  const change = useApiAction('changePlacement');
  const { placement } = status;
  const nodes = membersOf(status);
  if (placement === undefined || nodes.length < 2) return null;
  return (
    <>
      {nodes.map(({ id, display_name: name }) => {
        const isManual = placement.manual_only_node_ids.includes(id);
        return (
          <ActRow
            key={id}
            title={<bdi>{name}</bdi>}
            act={
              <WriteButton
                compact
                reasons={blockedOnAnyMember(status.actions.change_settings)}
                onClick={() => change.mutate({ body: { auto_promote: { node_id: id, allowed: isManual } } })}
              >
                {isManual ? t`Allow automatic promotion` : t`Never promote automatically`}
              </WriteButton>
            }
          >
            {isManual ? t`Promoted only by an admin` : t`May take over`}
          </ActRow>
        );
      })}
      <FormFault fault={shownFault(change.error)} />
    </>
  );
}

function nameOf(nodes: Shown['nodes'], nodeId: number | null): string {
  return nodes.find(({ id }) => id === nodeId)?.display_name ?? t`Not set`;
}

function Preferred({ placement, nodes }: Shown) {
  const { window, return_node_id: due, waiting, scheduled } = placement;
  return (
    <>
      <p className="flex flex-wrap gap-x-3">
        <bdi>{nameOf(nodes, placement.preferred_node_id)}</bdi>
        {window === null ? null : <bdi dir="ltr">{`${window.from}–${window.to} (${window.time_zone})`}</bdi>}
      </p>
      {due === null ? null : (
        <p className="text-ink">
          {t`A return to ${{ name: nameOf(nodes, due) }} is pending.`}{' '}
          {waiting === null || scheduled !== null ? null : <Said of={waiting} />}
        </p>
      )}
    </>
  );
}

function Scheduled({ placement: { scheduled, waiting }, nodes }: Shown) {
  if (scheduled === null) return t`Not set`;
  return (
    <>
      <p>{t`To ${{ name: nameOf(nodes, scheduled.node_id) }}, ${{ time: dateTimeText(scheduled.at) }}`}</p>
      {waiting === null ? null : <Said of={waiting} />}
    </>
  );
}
