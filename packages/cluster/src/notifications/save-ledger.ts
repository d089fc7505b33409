import { errorFields } from '@proxpanel/contracts/defect';
import { bootMs } from '../state/peer-contact.ts';
import type { NotificationPorts, NotificationsContext } from './context.ts';

const MAX_WAIT_MS = 500;
const RETRY_AFTER_MS = 10_000;

/** Returns a function that stores the ledger if it has changed. A full or hanging disk must not stop the notification about it. */
export function createLedgerSaver(context: NotificationsContext, { file }: NotificationPorts): () => Promise<void> {
  const { outbox } = context.memory;
  let saved = outbox.revision;
  let notBeforeMs = 0;
  const write = async (): Promise<void> => {
    notBeforeMs = Infinity;
    try {
      while (saved !== outbox.revision) {
        const { ledger, revision } = outbox;
        await file.save([ledger]);
        saved = revision;
      }
      notBeforeMs = 0;
    } catch (error) {
      notBeforeMs = bootMs(context) + RETRY_AFTER_MS;
      context.log.warn(errorFields(error), 'saving the notification outbox failed; keeping it in memory');
    }
  };
  return async () => {
    if (saved === outbox.revision || bootMs(context) < notBeforeMs) return;
    const written = new AbortController();
    void write().then(() => written.abort());
    await context.clock.sleep(MAX_WAIT_MS, written.signal);
  };
}
