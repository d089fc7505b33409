/** Describes a role change in words. The page never shows the codes of the steps. */
import { t } from '@lingui/core/macro';
import type { Change, ChangeStepName, Operation, ShownOperation } from '@proxpanel/contracts/cluster/operations';
import type { StatusNode } from '@proxpanel/contracts/cluster/nodes';
import { SCHEDULED_REASON } from '@proxpanel/contracts/cluster/placement';
import { withPageTimes } from '../../../api/said.ts';
import { durationText, measuredText } from '../../../ui/format.ts';
import { localTime, saidText, sentenceIn } from '../said.tsx';
import { actorText } from '../words.ts';

export function operationName(kind: Operation['kind']): string {
  const kinds: Record<Operation['kind'], string> = {
    switchover: t`Planned switchover`,
    automatic_failover: t`Automatic failover`,
    hand_over: t`Hand-over to a secondary`,
    resume_main: t`Return as main`,
    emergency_promotion: t`Emergency promotion`,
    rejoin: t`Rejoin`,
  };
  return kinds[kind];
}

export function operationStateText(state: Operation['state']): string {
  const words: Record<Operation['state'], string> = {
    running: t`running`,
    completed: t`completed`,
    failed: t`failed`,
    rolled_back: t`rolled back`,
  };
  return words[state];
}

/** Says who began the change, when and why. */
export function begunText(operation: ShownOperation): string {
  const { actor: who, reason, reason_said: said, started_at: at, without_arbiter: isWithout } = operation;
  const actor = actorText(who);
  const time = localTime(at);
  if (reason === SCHEDULED_REASON) return t`Began at ${time}, as scheduled by ${actor}`;
  const why = said === undefined ? withPageTimes(reason ?? '') : saidText(sentenceIn(operation, 'reason'));
  if (isWithout) {
    return why === ''
      ? t`Started by ${actor} at ${time}, without the arbiter`
      : t`Started by ${actor} at ${time}, without the arbiter: “${why}”`;
  }
  return why === '' ? t`Started by ${actor} at ${time}` : t`Started by ${actor} at ${time}: “${why}”`;
}

export type NamedNode = Pick<StatusNode, 'id' | 'display_name' | 'is_self'>;

/** The display names of two servers. `from`: main before the change. `to`: the server that becomes main. */
export interface Places {
  from: string;
  to: string;
}

export function placesOf(
  { from_node_id: from, to_node_id: to }: Pick<Operation, 'from_node_id' | 'to_node_id'>,
  nodes: readonly NamedNode[],
): Places {
  const name = (id: number | null, otherwise: string): string =>
    nodes.find((node) => node.id === id)?.display_name ?? otherwise;
  // Only `resume_main` names no server: main itself becomes main again.
  const self = nodes.find((node) => node.is_self)?.display_name ?? t`this server`;
  return { from: name(from, t`the former main`), to: name(to, self) };
}

/** Says how long an ended change took. Only in a switchover does the outage begin with its steps. */
export function howLongText({ kind, change, replaces }: ShownOperation, { from }: Places): string | null {
  if (change === undefined || change.took_ms === null || change.state === 'running') return null;
  const took = measuredText(change.took_ms);
  if (kind === 'switchover' && change.writes_shut_ms !== null) {
    return t`Took ${took}; nobody could write for ${{ shut: measuredText(change.writes_shut_ms) }}.`;
  }
  if (kind === 'switchover' || change.state !== 'completed') return t`Took ${took}.`;
  const record = change.steps.find(({ name }) => name === 'record');
  if (replaces?.heard_at == null || record?.started_at == null || record.took_ms === null) {
    return t`The steps took ${took}, not counting the outage before them.`;
  }
  const outage = durationText(Date.parse(record.started_at) + record.took_ms - Date.parse(replaces.heard_at));
  return t`Writes resumed ${outage} after ${from} was last heard.`;
}

interface StepWords {
  /** The step as a line of a list. */
  title: string;
  /** The step while it runs, as a part of a sentence. */
  doing: string;
  /** One word for the row of each server that does the step. */
  from?: string;
  to?: string;
}

export function stepWords(name: ChangeStepName, { kind, change }: ShownOperation, { from, to }: Places): StepWords {
  // If the change has no step `grant`, one server does all steps alone.
  const isAlone = change?.steps.some((step) => step.name === 'grant') !== true;
  switch (name) {
    case 'check':
      if (kind === 'resume_main')
        return { title: t`Ask the other servers who is main`, doing: t`asking who is main`, to: t`Ask` };
      if (isAlone) return { title: t`Check ${to}`, doing: t`checking ${to}`, to: t`Check` };
      return {
        title: t`Check both servers, and write a checkpoint`,
        doing: t`checking both servers`,
        from: t`Check`,
        to: t`Check`,
      };
    case 'shut':
      if (isAlone)
        return {
          title: t`Shut ${from}’s writes, if it still answers`,
          doing: t`shutting ${from}’s writes`,
          to: t`Shut`,
        };
      return { title: t`Shut ${from}’s writes`, doing: t`shutting ${from}’s writes`, from: t`Shut` };
    case 'receive':
      return { title: t`Receive the last of ${from}’s writes`, doing: t`receiving the last writes`, to: t`Receive` };
    case 'grant':
      return {
        title: t`Ask ${from} for permission`,
        doing: t`asking ${from} for permission`,
        from: t`Grant`,
        to: t`Ask`,
      };
    case 'promote':
      return { title: t`Promote ${to}’s database`, doing: t`promoting ${to}’s database`, to: t`Promote` };
    case 'record':
      return { title: t`Record the promotion`, doing: t`recording the promotion`, to: t`Record` };
    case 'checkpoint':
      return { title: t`Start the first checkpoint`, doing: t`starting the first checkpoint`, to: t`Save` };
    case 'redis':
      return { title: t`Turn Redis round`, doing: t`turning Redis round`, to: t`Redis` };
    case 'announce':
      return { title: t`Tell the other servers`, doing: t`telling the other servers`, to: t`Tell` };
    case 'follow':
      return { title: t`${from} follows as secondary`, doing: t`waiting for ${from} to follow`, from: t`Follow` };
  }
}

/** Returns the index of the step that runs now, or of the next step. -1: all steps have ended. */
export function presentStep({ steps }: Pick<Change, 'steps'>): number {
  const running = steps.findIndex(({ state }) => state === 'running');
  return running === -1 ? steps.findIndex(({ state }) => state === 'pending') : running;
}

/**
 * Returns the index of the first step that cannot be undone. null in an emergency: main is lost, so there is nothing to
 * undo.
 */
export function pointOfNoReturn(operation: ShownOperation): number | null {
  const isPlanned = operation.kind === 'switchover' || operation.change?.steps.some(({ name }) => name === 'grant');
  const index = operation.change?.steps.findIndex(({ name }) => name === 'promote') ?? -1;
  return isPlanned !== true || index === -1 ? null : index;
}
