import { t } from '@lingui/core/macro';
import type { LostRowList, Parting } from '@proxpanel/contracts/cluster/lost-rows';
import type { StatusNode } from '@proxpanel/contracts/cluster/nodes';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { useLostRowLists } from '../../../api/lost-rows.ts';
import { membersOf } from '../../../api/members.ts';
import { useLast } from '../../../ui/use-last.ts';
import { differenceOf, isRepairNeeded, sidesOf, type Side } from './sides.ts';

export interface Repair {
  readonly parting: Parting | null;
  /** Empty: this server is not one of two that hold different rows. */
  readonly sides: readonly Side[];
  /** The side that has diverged. undefined: none, or both were main in one term. */
  readonly old: Side | undefined;
  /** Its server, also after the rejoin. */
  readonly oldNode: StatusNode | undefined;
  readonly mainName: string;
  /** The list that the steps are about, also after its last row. */
  readonly list: LostRowList | null;
  /** False: the list is only remembered, and none of its rows is to be added. */
  readonly isListOpen: boolean;
}

/** Finds what is being repaired. @param chosenListId an older list whose rows the admin wants to add. */
export function useRepair(status: ClusterStatus, chosenListId: string | undefined): Repair {
  const { lists = [], open_ids: openIds = [], parting = null } = useLostRowLists().data ?? {};
  const difference = differenceOf(status);
  // A third server only follows main, and has no part in the repair.
  const isSide = difference !== null || (status.server.role === 'main' && (parting !== null || isRepairNeeded(status)));
  const sides = isSide ? sidesOf(status, parting) : [];
  const old =
    difference === 'split' ? undefined : sides.find(({ node }) => node.is_self === (difference === 'diverged'));
  const oldId = useLast(old?.node.id);
  const openId = chosenListId ?? (isSide ? old?.list?.id : openIds[0]);
  const lastId = useLast(openId);
  const main = old === undefined ? status.nodes.find((node) => node.is_main) : sides.find((side) => side !== old)?.node;
  return {
    parting,
    sides,
    old,
    oldNode: old?.node ?? membersOf(status).find((node) => node.id === oldId && !node.is_main),
    mainName: main?.display_name ?? t`the other server`,
    list: lists.find(({ id }) => id === (isSide ? openId : lastId)) ?? null,
    isListOpen: openId !== undefined,
  };
}
