import { t } from '@lingui/core/macro';
import type { ClusterSettings } from '@proxpanel/contracts/cluster/settings';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { blockedBy } from '../../../api/reasons.ts';
import { ActRow } from '../../../ui/act-row.tsx';
import { RowButton } from '../row-button.tsx';

type AutoRejoin = ClusterSettings['auto_rejoin'];

const values = (): Record<AutoRejoin, string> => ({
  on: t`Automatic`,
  always: t`Always automatic`,
  off: t`Manual`,
});

const meanings = (hasArbiter: boolean): Record<AutoRejoin, string> => ({
  on: hasArbiter
    ? t`An old main rejoins by itself, unless it has acknowledged business rows that the new main lacks.`
    : t`An old main rejoins by itself, unless it has business rows that the new main lacks.`,
  always: t`An old main rejoins even if it has acknowledged writes that the new main lacks. They are kept in a list.`,
  off: t`After a failover, the old main stays read-only until you rejoin it.`,
});

const withoutControl = () =>
  t`This server’s panel may not stop and start PostgreSQL, so you must rejoin it after a failover.`;

/** Shows whether an old main that has diverged rejoins by itself (docs/failover.md#automatic-rejoin). */
export function OldMainRow({ status }: { status: ClusterStatus }) {
  const { cluster, arbiter, actions } = status;
  if (cluster === null) return null;
  const chosen = cluster.settings.auto_rejoin;
  // Without an arbiter, `always` acts as `on`.
  const now = arbiter === null && chosen === 'always' ? 'on' : chosen;
  const mayRepair = status.server.may_repair_itself;
  const meaning = mayRepair || now === 'off' ? meanings(arbiter !== null)[now] : withoutControl();
  return (
    <ActRow
      title={t`Rejoin of an old main`}
      help={meaning}
      act={
        <RowButton opens={now === 'on' ? 'return_by_hand' : 'return'} reasons={blockedBy(actions.change_settings)} />
      }
    >
      {values()[mayRepair ? now : 'off']}
    </ActRow>
  );
}

/** Shows what an old main keeps of its data when it rejoins by itself. Shows nothing if it does not do that. */
export function OldDataRow({ status }: { status: ClusterStatus }) {
  const { cluster, actions } = status;
  if (cluster === null || cluster.settings.auto_rejoin === 'off') return null;
  const keepsAll = cluster.settings.keep_old_data;
  return (
    <ActRow
      title={t`Data kept after a rejoin`}
      help={
        keepsAll
          ? t`An old main that rejoins by itself keeps its whole old database beside the new one.`
          : t`An old main that rejoins by itself keeps the list of its own rows, and the WAL of its last writes.`
      }
      act={<RowButton opens={keepsAll ? 'keep_wal' : 'keep_data'} reasons={blockedBy(actions.change_settings)} />}
    >
      {keepsAll ? t`Whole database` : t`Last writes`}
    </ActRow>
  );
}
