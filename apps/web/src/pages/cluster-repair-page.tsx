import { t } from '@lingui/core/macro';
import { useParting } from '../api/lost-rows.ts';
import { BothSides } from '../features/cluster/divergence/both-sides.tsx';
import { ChooseMain } from '../features/cluster/divergence/choose-main.tsx';
import { LostRows } from '../features/cluster/divergence/lost-rows.tsx';
import { RepairSteps } from '../features/cluster/divergence/repair-steps.tsx';
import { differenceOf, isEmpty, sidesOf } from '../features/cluster/divergence/sides.ts';
import { VerdictCard } from '../features/cluster/verdict/verdict-card.tsx';
import { ClusterContent } from './cluster-content.tsx';
import { Joining } from './cluster-evidence.tsx';
import { useClusterView } from './cluster-view.ts';

/** For two servers that hold different rows: what differs, and the steps of the repair. */
export function ClusterRepairPage() {
  const { status, verdict } = useClusterView();
  const difference = differenceOf(status);
  const parting = useParting();
  const differs = difference !== null || parting !== null || status.nodes.some((node) => node.status === 'diverged');
  const sides = sidesOf(status, parting);
  // A third server only follows main, and has no part in the repair.
  const isSide = differs && (difference !== null || status.server.role === 'main');
  const old =
    isSide && difference !== 'split'
      ? sides.find(({ node }) => node.is_self === (difference === 'diverged'))
      : undefined;
  const main = sides.find((side) => side !== old)?.node.display_name ?? t`the other server`;
  return (
    <ClusterContent head={<VerdictCard verdict={verdict}>{null}</VerdictCard>}>
      {isSide ? null : <p className="text-muted">{t`Nothing to repair on this server.`}</p>}
      {isSide && !isEmpty(old?.list ?? null) ? <BothSides status={status} parting={parting} /> : null}
      {difference === 'split' ? <ChooseMain status={status} sides={sides} /> : null}
      {old === undefined ? null : <RepairSteps status={status} old={old} main={main} />}
      <Joining />
      <LostRows except={old?.list?.id} />
    </ClusterContent>
  );
}
