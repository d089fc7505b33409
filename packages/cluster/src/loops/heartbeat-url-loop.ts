/** Calls the outside monitor, and keeps the facts for its conditions (docs/notifications.md#heartbeat-url). */
import type { NotificationsContext } from '../notifications/context.ts';
import type { NotifierPort } from '../ports/notifier-ports.ts';
import { bootMs } from '../state/peer-contact.ts';
import type { Task } from './service.ts';

const CALL_MS = 60_000;
/** After a new cluster or a leave, this server's copy of the URL is out of date for some seconds. */
const UNUSED_AFTER_MS = 10_000;

export function createHeartbeatUrlTask(context: NotificationsContext, notifier: NotifierPort): Task {
  let calledMs = -Infinity;
  let unusedSinceMs = Infinity;
  const tick = async (signal: AbortSignal): Promise<void> => {
    const nowMs = bootMs(context);
    const before = notifier.settings().heartbeat;
    if (before !== null && (before.last_call === undefined || nowMs - calledMs >= CALL_MS)) {
      calledMs = nowMs;
      const cause = (await notifier.pingHeartbeat(signal))?.cause;
      if (cause != null && !signal.aborted) context.log.warn({ code: cause.code }, 'the heartbeat URL failed');
    }
    const { heartbeat, unused_heartbeat: unused } = notifier.settings();
    // Only a server that takes writes can set or remove the URL.
    const isUnused = unused !== undefined && context.roles.view().writesAllowed;
    unusedSinceMs = isUnused ? Math.min(unusedSinceMs, nowMs) : Infinity;
    context.memory.heartbeatUrl = {
      lastCall: heartbeat?.last_call ?? null,
      isUnused: nowMs - unusedSinceMs >= UNUSED_AFTER_MS,
    };
  };
  return { tick };
}
