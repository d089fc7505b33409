/** Routes for the periods of retention (docs/settings.md#retention). */
import type { BodyOf, ReplyOf } from '@proxpanel/contracts/api/endpoints';
import type { Sentence } from '@proxpanel/contracts/messages/say';
import {
  byKind,
  type RetentionPeriods,
  type RetentionPreview,
  type RetentionSettings,
} from '@proxpanel/contracts/panel/retention';
import type { Register } from '../http/endpoints/call.ts';

export interface RetentionDeps {
  read(): Promise<RetentionSettings>;
  change(body: BodyOf<'changeRetention'>, actor: string): Promise<RetentionSettings>;
  sizes(): Promise<ReplyOf<'readRetention'>['sizes']>;
  count(periods: RetentionPeriods): Promise<RetentionPreview>;
  /** null also on a secondary. */
  whyWait(): Promise<Sentence | null>;
  wake(): void;
}

export function registerRetentionRoutes(register: Register, retention: RetentionDeps): void {
  register('readRetention', async () => {
    const settings = await retention.read();
    const isOn = Object.values(settings.keep_days).some((days) => days !== null);
    return { ...settings, sizes: await retention.sizes(), waiting: isOn ? await retention.whyWait() : null };
  });
  register('previewRetention', ({ query }) => retention.count(byKind((kind) => query[kind] ?? null)));
  register('changeRetention', async ({ user, body }) => {
    try {
      return await retention.change(body, user.username);
    } finally {
      // Also after a fault: the commit may have happened.
      retention.wake();
    }
  });
}
