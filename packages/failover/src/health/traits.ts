/** What a row declares about its condition, for the headline, the notifications and `doctor` (docs/verdict.md#conditions). */
import type { Brief } from '@proxpanel/contracts/cluster/notification-ledger';
import type { Condition } from '@proxpanel/contracts/health/conditions';
import type { Rank } from '@proxpanel/contracts/health/verdict-levels';

/** A wording may use only those names that its condition has as params. */
export type ServerNames = Readonly<Record<'main' | 'self' | 'other', string>>;

/** Without an `effect`, the condition's first sentence is the effect. Without a `text`, its other sentences are the details. */
export type ShortWords = Pick<Brief, 'action'> & Partial<Brief>;

export type BriefWording = (names: ServerNames, condition: Condition) => ShortWords;

export interface Traits {
  /** The harm that it does. */
  readonly rank: Rank;
  /** Replaces `rank` while the condition is critical. */
  readonly urgentRank?: Rank;
  /**
   * Conditions that turn into each other share an incident. `availability` is about who takes writes and who could take over, and
   * includes the healthy states. The others are per server. Default: an incident of its own.
   */
  readonly incident?: 'availability' | 'backup' | 'kept_wal' | 'radius' | 'redis';
  /** An admin dismisses it together with this server's operation. So other servers show it only if it is critical. */
  readonly isReport?: true;
  /** Default: `cluster`. */
  readonly doctorTopic?: 'arbiter' | 'ports' | 'postgresql' | 'radius' | 'redis' | 'replication' | 'versions';
  /**
   * The first line of its alert, which is also the mail's subject. `briefs.ts` has the shared ones. `check` and `row` require it
   * of every condition that can be a warning or critical.
   */
  readonly brief?: BriefWording;
  /** A warning is sent also while failover is paused, because the maintenance of a server does not explain it. */
  readonly ignoresPause?: true;
  /** Replaces the code in the alert's key, so that the stages of one loss are one alert. */
  readonly alertKey?: 'main_lost' | 'secondary_lost';
  /** Conditions with the same value tell people the same, so one needs no message after the other. Default: the code. */
  readonly stage?: 'spare_away' | 'rows_differ';
  /** Replaces the usual delay of its alert. Infinity: the failover's own message has said it. */
  readonly alertAfterMs?: number;
  /** Even if critical, it stops nothing yet, and is announced only once: it may waver around a limit, and outlasts a restart. */
  readonly isRisk?: true;
  /** While it holds, another condition may be absent only because its facts are unknown. */
  readonly hidesFacts?: true;
}
