import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { withZonedTimes } from '@proxpanel/contracts/messages/local-times';
import { durationInWords } from '@proxpanel/contracts/messages/say';

/** Says which server should be main, and when. Empty if nothing is chosen or due. */
export function placementLines({ placement, nodes }: Pick<ClusterStatus, 'placement' | 'nodes'>): string[] {
  if (placement === undefined) return [];
  const { preferred_node_id: preferred, return_node_id: due, window, scheduled, waiting, failure } = placement;
  const name = (nodeId: number): string => `"${nodes.find(({ id }) => id === nodeId)?.display_name ?? String(nodeId)}"`;
  const when = window === null ? 'at any time' : `from ${window.from} to ${window.to} (${window.time_zone})`;
  return [
    preferred !== null && `The preferred main is ${name(preferred)}.`,
    (preferred ?? due ?? window) !== null &&
      `The role returns ${when}, to a server that has been healthy for ${durationInWords(placement.healthy_for_ms)}.`,
    due !== null && `A return to ${name(due)} is pending.`,
    scheduled !== null && `A switchover to ${name(scheduled.node_id)} is scheduled for ${scheduled.at}.`,
    waiting !== null && `Waiting: ${waiting.sentence}`,
    failure !== null && failure.sentence,
    ...placement.manual_only_node_ids.map((id) => `${name(id)} is never promoted automatically.`),
  ].flatMap((line) => (line === false ? [] : withZonedTimes(line)));
}
