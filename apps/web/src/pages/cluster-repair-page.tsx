import { t } from '@lingui/core/macro';
import { useParting } from '../api/lost-rows.ts';
import { BothSides } from '../features/cluster/divergence/both-sides.tsx';
import { LostRows } from '../features/cluster/divergence/lost-rows.tsx';
import { differenceOf } from '../features/cluster/divergence/sides.ts';
import { WhoseRows } from '../features/cluster/divergence/whose-rows.tsx';
import { VerdictCard } from '../features/cluster/verdict/verdict-card.tsx';
import { ClusterContent } from './cluster-content.tsx';
import { Joining } from './cluster-evidence.tsx';
import { useClusterView } from './cluster-view.ts';

/** For two servers that hold different rows: what each side holds, and the choice whose rows stay. */
export function ClusterRepairPage() {
  const { status, verdict } = useClusterView();
  const { join } = status;
  const difference = differenceOf(status);
  const parting = useParting();
  const isRepaired = join !== null && !join.finished;
  return (
    <ClusterContent head={difference === null ? undefined : <VerdictCard verdict={verdict}>{null}</VerdictCard>}>
      <Joining />
      {difference === null && parting === null ? (
        <p className="text-muted">{t`This server holds no rows that main does not have.`}</p>
      ) : (
        <BothSides status={status} parting={parting} />
      )}
      <LostRows />
      {difference === null || isRepaired ? null : <WhoseRows status={status} difference={difference} />}
    </ClusterContent>
  );
}
