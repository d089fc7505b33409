import { t } from '@lingui/core/macro';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { useState } from 'react';
import { useMayGoBack } from '../../../api/lost-rows.ts';
import { useKeptMain } from '../../../stores/cluster-page.ts';
import { useLast } from '../../../ui/use-last.ts';
import { ChooseMain, GoingBack } from './choose-main.tsx';
import { isRejoining, lostNothing } from './sides.ts';
import type { Step } from '../../../ui/step.tsx';
import { useGoingBack } from './use-going-back.ts';
import type { Repair } from './use-repair.ts';

/** Keeping main changes nothing on the servers. So only this browser tab knows that choice, until the first row is added. */
export function useChoiceStep(status: ClusterStatus, { sides, old, parting, mainName }: Repair): Step[] {
  const { operation } = status;
  // The question returns with each list that the admin has not seen.
  const listId = old?.list?.id ?? null;
  const keptFor = useKeptMain((state) => state.listId);
  // This choice is not stored, because nothing would tell it from that of a later failover.
  const [isKeptWithoutList, setKeptWithoutList] = useState(false);
  const isKept = listId === null ? isKeptWithoutList : keptFor === listId;
  const [hasClaimed, setClaimed] = useState(false);
  const { runningId, failed, onBegun } = useGoingBack(operation);
  const mayGoBack = useMayGoBack(old?.list ?? null);
  const isNeeded = sides.length > 0 && !lostNothing(old?.list ?? null);
  const wasNeeded = useLast(isNeeded || undefined) ?? false;
  const step = { key: 'choice', title: t`Choose the main server`, state: 'open' } as const;
  if (runningId !== null) return [{ ...step, isRunning: true, content: <GoingBack id={runningId} /> }];
  const done = { ...step, title: t`${{ name: mainName }} is main`, state: 'done' } as const;
  const isFinal = !isNeeded || (listId !== null && !mayGoBack);
  if (isFinal) return wasNeeded ? [{ ...done, content: null }] : [];
  const hasGoneBack =
    operation?.goes_back === true && operation.state === 'completed' && operation.to_node_id !== old?.node.id;
  const isChosen = old !== undefined && (hasClaimed || hasGoneBack || isKept || isRejoining(status, old));
  const content = (
    <ChooseMain
      status={status}
      parting={parting}
      sides={sides}
      old={old}
      isChosen={isChosen}
      failed={failed}
      onGoingBack={onBegun}
      onKeep={() => (listId === null ? setKeptWithoutList(true) : useKeptMain.setState({ listId }))}
      onClaimed={() => setClaimed(true)}
    />
  );
  return [{ ...(isChosen ? done : step), content }];
}
