/** Writes to History when main went on alone, and when that ended (docs/verdict.md#confirmed-sales). */
import type { ClusterEvent } from '@proxpanel/contracts/cluster/events';
import { logIfDefect } from '@proxpanel/contracts/defect';
import { inTurn, say, type Sentence } from '@proxpanel/contracts/messages/say';
import type { SteadyMs, WallMs } from '../ports/clocks.ts';
import type { Membership } from '../ports/node-file.ts';
import { configuredRole } from '../state/membership.ts';
import { makeEvent, type EventInput } from '../state/record-event.ts';
import type { AloneEpisode, CopyWaitContext } from './context.ts';
import { needsCopy } from './copied-lsn.ts';

/** If main goes on alone again within this time, the link flaps. The end is then recorded only after it was calm for as long. */
export const CALM_MS = 10 * 60_000;
/** The database takes the events unless its disk is full, which may last. */
const MAX_UNSAVED = 100;

export async function recordAloneEpisodes(context: CopyWaitContext): Promise<void> {
  const { database, memory, nodeFile, roles, log } = context;
  const { membership } = nodeFile.get();
  if (configuredRole(membership) === 'secondary') {
    // The new main finds the start in History, and records the end.
    memory.copyWaits.episode = null;
    Object.assign(memory.aloneHistory, { searchedTerm: null, unsaved: [] });
    return;
  }
  if (database.view().state !== 'writable' || !roles.view().writesAllowed) return;
  try {
    if (membership !== null && memory.aloneHistory.searchedTerm !== membership.term) {
      await inheritOpenEpisode(context);
      memory.aloneHistory.searchedTerm = membership.term;
    }
    queueStart(context, membership);
    queueEnd(context, membership);
    if (memory.aloneHistory.unsaved.length === 0) return;
    await context.rows.appendEvents(memory.aloneHistory.unsaved);
    memory.aloneHistory.unsaved = [];
  } catch (error) {
    // The next tick tries again. A database that fails has conditions of its own.
    logIfDefect(log, error, 'recording that main went on alone failed');
  }
}

/** Continues an episode that a restart of the panel or a role change has left without an end. */
async function inheritOpenEpisode({
  clock,
  memory: { copyWaits: waits, aloneHistory },
  rows,
}: CopyWaitContext): Promise<void> {
  const newestAtMs = async (type: ClusterEvent['type']): Promise<WallMs> => {
    const [event] = (await rows.listEvents({ type, limit: 1 })).events;
    return event === undefined ? -Infinity : Date.parse(event.at);
  };
  const startedAtMs = await newestAtMs('main_went_on_alone');
  if (startedAtMs === -Infinity || startedAtMs < (await newestAtMs('main_no_longer_alone'))) return;
  const isOwn = waits.episode?.recordedAtMs != null || aloneHistory.unsaved.length > 0;
  if (isOwn) return;
  const endedMs = waits.state === 'safe' ? waits.changedMs : null;
  const episode = waits.episode ?? { startedMs: clock.steadyMs(), endedMs, count: 1 };
  waits.episode = { ...episode, recordedAtMs: startedAtMs, isInherited: true };
}

function queueStart(context: CopyWaitContext, membership: Membership | null): void {
  const { episode } = context.memory.copyWaits;
  if (episode?.recordedAtMs !== null) return;
  episode.recordedAtMs = wallMsOf(context, episode.startedMs);
  queue(context, episode.recordedAtMs, {
    type: 'main_went_on_alone',
    severity: 'warning',
    nodeId: membership?.node_id ?? null,
    message: say('Main went on alone: it confirms sales that no secondary has yet.'),
  });
}

function queueEnd(context: CopyWaitContext, membership: Membership | null): void {
  const { copyWaits: waits, aloneHistory: history } = context.memory;
  const { episode } = waits;
  if (episode?.recordedAtMs == null) return;
  const nowMs = context.clock.steadyMs();
  // Without the wait, the state never becomes `safe`, and no further episode can follow.
  const isWaitInUse = needsCopy(membership);
  const endedMs = episode.endedMs ?? (isWaitInUse ? null : nowMs);
  if (endedMs === null) return;
  const isFlapping = episode.count > 1 || episode.startedMs - history.lastEndedMs < CALM_MS;
  if (isWaitInUse && isFlapping && nowMs - endedMs < CALM_MS) return;
  const durationMs = Math.round(endedMs - episode.startedMs);
  const outcome =
    episode.endedMs === null
      ? sayWhyNoWait(membership)
      : say('Main no longer goes on alone: a secondary has caught up.');
  // The start may have another server's time. An end before it would leave the episode open.
  queue(context, Math.max(wallMsOf(context, endedMs), episode.recordedAtMs + 1), {
    type: 'main_no_longer_alone',
    nodeId: membership?.node_id ?? null,
    message: inTurn(outcome, sayExtent(episode, durationMs)),
    details: episode.isInherited ? {} : { count: episode.count, duration_ms: durationMs },
  });
  waits.episode = null;
  history.lastEndedMs = endedMs;
}

function sayWhyNoWait(membership: Membership | null): Sentence {
  return membership?.is_active === true && membership.settings.durability === 'sync'
    ? say('Main no longer goes on alone: durability is sync now.')
    : say('Main has no secondary to wait for any more.');
}

function sayExtent({ count, isInherited }: AloneEpisode, durationMs: number): Sentence {
  if (isInherited) return say('It had begun before a restart or a role change, and may have ended earlier.');
  return count === 1
    ? say('It lasted {duration_ms}.', { duration_ms: durationMs })
    : say('It happened {count} times in {duration_ms}.', { count, duration_ms: durationMs });
}

function wallMsOf({ clock }: CopyWaitContext, steadyMs: SteadyMs): WallMs {
  return Math.round(clock.nowMs() - (clock.steadyMs() - steadyMs));
}

/** An event keeps its id while it waits, so a repeated write stores it once. */
function queue(context: CopyWaitContext, atMs: WallMs, input: Omit<EventInput, 'actor'>): void {
  const { aloneHistory: history } = context.memory;
  const event = { ...makeEvent(context, { ...input, actor: 'system' }), at: new Date(atMs).toISOString() };
  context.log[event.severity === 'info' ? 'info' : 'warn']({ event: event.type, at: event.at }, event.message);
  history.unsaved = [...history.unsaved, event].slice(-MAX_UNSAVED);
}
