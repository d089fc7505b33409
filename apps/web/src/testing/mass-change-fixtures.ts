/** Test data: bulk actions and undos. */
import type { BulkActionReply, BulkCounts } from '@proxpanel/contracts/panel/bulk-actions';
import type { MassChange, UndoReply } from '@proxpanel/contracts/panel/undo';
import { http, HttpResponse } from 'msw';
import { agoIso } from './node-fixtures.ts';
import { server } from './panel.tsx';

export function bulkReply(counts: Partial<BulkCounts>, examples: BulkActionReply['examples'] = []): BulkActionReply {
  return {
    counts: { changed: 0, unchanged: 0, never_expires: 0, without_service: 0, missing: 0, ...counts },
    examples,
  };
}

export function massChange(changes: Partial<MassChange> = {}): MassChange {
  return {
    id: '6d3c2c0e-0c0e-4d7e-9d52-6f0f4f0b8a11',
    at: agoIso(60_000),
    kind: 'import',
    actor: 'sara',
    created: 0,
    updated: 5_000,
    deleted: 0,
    fields: ['expires_at', 'service_id'],
    undone_at: null,
    ...changes,
  };
}

export function undoReply(counts: Partial<UndoReply['counts']>, lists: Partial<UndoReply> = {}): UndoReply {
  const none = { reverted: 0, restored: 0, removed: 0, unchanged: 0, left: 0, renewed: 0 };
  return { counts: { ...none, ...counts }, left: [], renewals: [], examples: [], ...lists };
}

export interface Sent {
  readonly key: string | null;
  readonly body: Record<string, unknown>;
}

/** Answers the POSTs to `path`, and returns the lists that collect them. `save` also gets the number of the attempt, from 1. */
export function serveMassChange(
  path: string,
  preview: (sent: Sent) => Response | Promise<Response>,
  save: (sent: Sent, attempt: number) => Response | Promise<Response> = preview,
): { previews: Sent[]; saves: Sent[] } {
  const previews: Sent[] = [];
  const saves: Sent[] = [];
  server.use(
    http.get('/api/subscriber-changes/progress', () => HttpResponse.json({ running: null })),
    http.post(path, async ({ request }) => {
      const sent = { key: request.headers.get('idempotency-key'), body: (await request.json()) as Sent['body'] };
      if (sent.body['preview'] !== true) return save(sent, saves.push(sent));
      previews.push(sent);
      return preview(sent);
    }),
  );
  return { previews, saves };
}
