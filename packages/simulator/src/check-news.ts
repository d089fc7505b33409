/** Compares a panel's verdicts and notifications with the truth (docs/notifications.md#incidents). */
import type { ClusterContext } from '@proxpanel/cluster/loops/cluster-context';
import type { OutgoingNotification } from '@proxpanel/cluster/ports/notifier-ports';
import { PROBE_TIMEOUT_MS } from '@proxpanel/cluster/peers/probe-peers';
import { lacksRows, streamsFrom, truthOf } from './truth.ts';
import { serverOf, walTimeoutMs, type Server, type World } from './world/world.ts';

export const NEWS_TICK_MS = 1_000;
/** Main looks at its database, evaluates its conditions and reports them; the report may be late. */
const REPORT_MS = 5_000;
/** From docs/verdict.md. Not the product's constant, which a mutant may change. */
const ACT_NOW_AFTER_MS = 30_000;

export interface NewsCheck {
  /** Call it from a loop of the panel, every NEWS_TICK_MS. */
  checkVerdict(): void;
  checkNotification(notification: OutgoingNotification): void;
}

export function createNewsCheck(world: World, server: Server, context: ClusterContext): NewsCheck {
  const { time, config } = world;
  const truth = truthOf(world);
  const silenceMs = walTimeoutMs(config) + config.settings.probe_interval_ms + PROBE_TIMEOUT_MS;
  // A panel that hangs or sleeps hears no news. So ages count in its own ticks.
  const ticksMs = [time.nowMs];
  const isOlder = (atMs: number, ageMs: number): boolean =>
    atMs < (ticksMs.at(-1 - Math.ceil(ageMs / NEWS_TICK_MS)) ?? (ticksMs[0] ?? 0) - ageMs);
  const fail = (what: string): void => void (world.violation ??= `${server.name} ${what}.`);
  const mainOf = (): Server => serverOf(world, context.nodeFile.get().membership?.main_node_id ?? server.id);
  let attendedMs = time.nowMs;
  let losslessMs = -Infinity;
  return {
    checkVerdict() {
      ticksMs.push(time.nowMs);
      const { conditions } = context.memory;
      const main = mainOf();
      if (conditions.some(({ code }) => code.startsWith('protected')) && isOlder(truth.followedMs, silenceMs))
        fail('shows "Protected", although no standby follows a server that takes writes');
      const own = conditions.find(({ code }) => code === 'diverged_here');
      if (own?.sentence.includes('Nothing was lost') === true) {
        // A snapshot can take added rows from main again, and that news needs its time too.
        if (!lacksRows(world, main, server.postgres.end)) losslessMs = time.nowMs;
        if (isOlder(losslessMs, silenceMs)) fail('shows "Nothing was lost", although main lacks its rows');
      } else losslessMs = -Infinity;
      const isUnattended = main.panel === null && main.postgres.isInRecovery && streamsFrom(server, main);
      if (!isUnattended || context.lock.running() !== null) attendedMs = time.nowMs;
      if (isOlder(attendedMs, ACT_NOW_AFTER_MS + silenceMs) && conditions[0]?.level !== 'act_now')
        fail('does not show "Act now", although main is read-only without its panel');
    },
    checkNotification({ type, title, text }) {
      // What follows these words is a quotation.
      const [words = ''] = `${title} ${text}`.split(/Earlier:|The earlier alert said:/);
      const hasSpare = /Protected again|The spare is back/.test(words);
      if ((hasSpare || /The outage is over|^Main takes writes/.test(words)) && isOlder(truth.writableMs, REPORT_MS))
        fail(`sends "${words}", although no server takes writes`);
      if (hasSpare && isOlder(truth.followedMs, silenceMs)) fail(`sends "${words}", although no standby follows`);
      if (!hasSpare || type !== 'incident.changed' || !words.includes('Nothing was lost')) return;
      const lastedMs = context.clock.nowMs() - (context.memory.outbox.ledger.incident?.began_ms ?? 0);
      const ends = [...truth.divergedEnds].filter(([, atMs]) => time.nowMs - atMs <= lastedMs);
      if (ends.some(([end]) => lacksRows(world, mainOf(), end))) fail(`sends "${words}", although main lacks rows`);
    },
  };
}
