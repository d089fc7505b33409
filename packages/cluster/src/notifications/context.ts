import type { Checklist } from '@proxpanel/contracts/cluster/checklist';
import type { Ledger, NotificationReport, View } from '@proxpanel/contracts/cluster/notification-ledger';
import type { Condition } from '@proxpanel/contracts/health/conditions';
import type { ReaderClock } from '@proxpanel/contracts/messages/local-times';
import type { Sentence } from '@proxpanel/contracts/messages/say';
import type { RouterProblems } from '@proxpanel/contracts/radius/coa';
import type { ComponentFacts } from '@proxpanel/failover/health/component-facts';
import type { PeersContext } from '../peers/context.ts';
import type { NotifierPort } from '../ports/notifier-ports.ts';

export interface NotificationsMemory {
  /** Outlasts a membership. */
  readonly outbox: { ledger: Ledger; revision: number };
  /** Attempts by outcome since the panel's start, and the pending deliveries. */
  readonly deliveryCounts: { delivered: number; retry: number; final: number; queued: number };
  failingChannels: ComponentFacts['failingChannels'];
  /** null: not read yet. */
  enabledChannels: readonly { readonly name: string; readonly hasDelivered: boolean }[] | null;
  ownConditions: { readonly view: View; readonly since: ReadonlyMap<string, number>; readonly uptimeMs: number };
  heartbeatUrl: ComponentFacts['heartbeatUrl'];
  /** null: this server takes no writes, or could not read them. */
  routerProblems: RouterProblems | null;
  /** By node id, of the members that answered the last call. */
  readonly notificationReports: Map<number, NotificationReport>;
  /** By node id: when its reports stopped (boot clock). */
  readonly reportsLostMs: Map<number, number>;
  /** When a member's reports began again (boot clock). */
  reunitedMs: number;
}

export function createNotificationsMemory(): NotificationsMemory {
  return {
    outbox: { ledger: { cluster_id: null, term: null, alarms: [], entries: [] }, revision: 0 },
    deliveryCounts: { delivered: 0, retry: 0, final: 0, queued: 0 },
    failingChannels: [],
    enabledChannels: null,
    ownConditions: {
      view: { due: [], present: [], is_complete: false, situation: null },
      since: new Map(),
      uptimeMs: 0,
    },
    heartbeatUrl: { lastCall: null, isUnused: false },
    routerProblems: null,
    notificationReports: new Map(),
    reportsLostMs: new Map(),
    reunitedMs: -Infinity,
  };
}

export interface NotificationsContext extends PeersContext {
  readonly memory: PeersContext['memory'] &
    NotificationsMemory & { readonly conditions: readonly Condition[]; readonly newestChecklist: Checklist | null };
}

export interface NotificationPorts {
  readonly notifier: NotifierPort;
  /** Holds at most one ledger. */
  readonly file: { readonly found: readonly Ledger[]; save(ledgers: readonly Ledger[]): Promise<void> };
  readonly loadRenderer: (
    language: 'en' | 'ar',
    options?: { readonly readerClock: ReaderClock },
  ) => Promise<(sentence: Sentence) => string>;
  /** The company's. It needs no database. */
  readonly timeZone: () => string;
}
