/** Test data: the checklist after DC2 Secondary took over from DC1 Primary. */
import type { Checklist, ChecklistLine } from '@proxpanel/contracts/cluster/checklist';
import { agoIso } from './node-fixtures.ts';

export const PROMOTION_ID = '1c9d7f10-0b1a-4e2f-9f3a-5d6e7f809101';

export function line(changes: Partial<ChecklistLine> & Pick<ChecklistLine, 'kind' | 'sentence'>): ChecklistLine {
  return {
    key: changes.kind,
    name: null,
    code: 'found',
    params: {},
    command: null,
    by_hand: false,
    state: 'open',
    settled: null,
    ...changes,
  };
}

/** What a line has that the server itself found done. */
export const foundDone = {
  state: 'done',
  settled: { at: agoIso(350_000), by: null, node_id: 2, reason: null },
} as const;

export function router(id: number, name: string, changes: Partial<ChecklistLine> = {}): ChecklistLine {
  return line({
    kind: 'router',
    key: `router:${String(id)}`,
    name,
    by_hand: true,
    code: 'not_heard',
    sentence: 'No accounting since the failover. Only if it has a single RADIUS entry, paste this line:',
    command: '/radius set [find] address=10.0.0.2',
    ...changes,
  });
}

export function checklist(changes: Partial<Checklist> = {}): Checklist {
  const nowMs = Date.now();
  const writingAt = agoIso(360_000, nowMs);
  return {
    promotion_id: PROMOTION_ID,
    opened_at: agoIso(358_000),
    closed_at: null,
    panel_name: 'panel.north.example',
    takeover: {
      kind: 'automatic_failover',
      actor: 'automatic failover',
      reason: 'Main has been silent on every path for 2 min.',
      to_node_id: 2,
      to_name: 'DC2 Secondary',
      from_node_id: 1,
      from_name: 'DC1 Primary',
      heard_at: agoIso(482_000, nowMs),
      decided_at: agoIso(362_000, nowMs),
      writing_at: writingAt,
      lost_bytes: 184_000,
      lost_known_at: agoIso(482_000),
    },
    lines: [
      line({ kind: 'writes', sentence: `The database took a write at ${writingAt.slice(0, 19)}Z.`, ...foundDone }),
      line({ kind: 'redis', sentence: 'Redis answers and takes writes.', ...foundDone }),
      line({
        kind: 'dns',
        name: 'panel.north.example',
        code: 'leads_elsewhere',
        by_hand: true,
        sentence: 'panel.north.example leads to 10.0.0.1 (DC1 Primary), and the new main is 10.0.0.2.',
      }),
      line({ kind: 'certificate', sentence: 'For panel.north.example, 71 days left.', by_hand: true, ...foundDone }),
      router(1, 'Tower 1', { ...foundDone, sentence: 'Its accounting comes to this server.' }),
      router(3, 'Tower 3'),
      line({
        kind: 'old_main',
        name: 'DC1 Primary',
        code: 'silent',
        sentence: `Silent since ${agoIso(482_000).slice(0, 19)}Z. It returns read-only.`,
      }),
      line({
        kind: 'backup',
        by_hand: true,
        code: 'by_hand',
        state: 'waived',
        sentence: 'Backups run on one server. This one may have none yet.',
        settled: { at: agoIso(60_000), by: 'rania', node_id: 2, reason: 'The nightly one runs on a third machine.' },
      }),
      line({ kind: 'tell', by_hand: true, code: 'by_hand', sentence: 'Send them the summary.' }),
    ],
    ...changes,
  };
}
