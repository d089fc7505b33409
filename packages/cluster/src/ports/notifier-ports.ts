/** Sends notifications. Secrets stay behind this port, and nothing in it needs the database (docs/notifications.md). */
import { z } from 'zod';
import type { HeartbeatCall, NotificationSettings } from '@proxpanel/contracts/cluster/notifications';
import type { Reason } from '@proxpanel/contracts/primitives';

/** Plain text in the channel's language. Each sender escapes and shortens it for its own format. */
export interface OutgoingNotification {
  /** The same in every attempt. Letters, digits, `-` and `_`. */
  readonly id: string;
  /** A webhook's `type`. */
  readonly type: string;
  /** When it happened, in ISO 8601. */
  readonly at: string;
  readonly title: string;
  /** An e-mail's subject, if it is not the title. */
  readonly subject?: string;
  readonly text: string;
  readonly link: string | null;
  /** More fields for a webhook's `data`. */
  readonly data: Readonly<Record<string, unknown>>;
  /** The recipients of an e-mail who have it from an earlier attempt. */
  readonly reached?: readonly string[] | undefined;
}

/** `cause` never quotes the receiver. `afterMs` is the pause that the receiver asks for. */
export type Failure = (
  | { readonly outcome: 'retry'; readonly afterMs: number | null }
  | { readonly outcome: 'final' }
) & {
  readonly cause: Reason;
  /** The recipients of an e-mail for whom this attempt has succeeded. */
  readonly reached?: readonly string[];
};
export type SendResult = { readonly outcome: 'delivered' } | Failure;

export interface NotifierPort {
  /** From memory. Includes disabled channels. */
  settings(): NotificationSettings;
  /** One attempt with a time limit. Never throws. */
  send(channelId: string, notification: OutgoingNotification, signal: AbortSignal): Promise<SendResult>;
  /** Calls the heartbeat URL once, and keeps the result for `settings`. null: there is no URL. Never throws. */
  pingHeartbeat(signal: AbortSignal): Promise<HeartbeatCall | null>;
}

export const targetRowSchema = z.object({
  id: z.string(),
  settings: z.record(z.string(), z.unknown()),
  secrets_sealed: z.string(),
});
export type TargetRow = z.infer<typeof targetRowSchema>;
/** Returns the row's new content, or null to remove it. */
export type TargetChange = (before: TargetRow | undefined, all: readonly TargetRow[]) => Omit<TargetRow, 'id'> | null;

/** The replicated table of channels and the heartbeat URL. */
export interface TargetTable {
  list(): Promise<TargetRow[]>;
  change(id: string, actor: string, change: TargetChange): Promise<void>;
}
