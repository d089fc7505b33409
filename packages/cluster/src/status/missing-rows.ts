/** Counts the rows that only an old main has, for the headline. */
import type { LostRowList } from '@proxpanel/contracts/cluster/lost-rows';
import { countMissingRows, type RowCounts } from '@proxpanel/contracts/cluster/missing-rows';
import type { MissingRows } from '@proxpanel/contracts/health/shared-verdict';
import { findOldMainsRows, hasUncountedRows } from '../checklist/prove-loss.ts';
import type { Membership } from '../ports/node-file.ts';
import { listOf } from '../replication/lost-rows/keep-lost-rows.ts';
import { countOf } from '../replication/lost-rows/lost-row.ts';
import { readAddedRows } from '../replication/lost-rows/read-added-rows.ts';
import { otherPeers } from '../state/membership.ts';
import { bootMs } from '../state/peer-contact.ts';
import type { StatusContext } from './context.ts';

/** A count reads the whole list. So it is repeated after 1 s for this many rows, and later for more. */
const ROWS_PER_SECOND = 1_000;

/** Only the number of added rows is known, by table. New rows count as added first, because changes conflict more often. */
function missingRowsOf(list: LostRowList, added: RowCounts = {}): MissingRows {
  const rows = { node_id: list.node_id, fork_lsn: list.fork_lsn, subscribers: 0, payments: 0, changes: 0, others: 0 };
  const missing = countMissingRows(list, added);
  for (const { name, created } of list.tables) {
    const count = missing[name] ?? 0;
    const absent = Math.min(count, Math.max(0, created - (added[name] ?? 0)));
    rows[name === 'subscribers' ? name : name === 'invoices' ? 'payments' : 'others'] += absent;
    rows.changes += count - absent;
  }
  return rows;
}

/** On an old main: what main has counted, or else its whole list. undefined: there is no complete list. */
export function ownMissingRows(context: StatusContext, membership: Membership): MissingRows | undefined {
  const { divergence, node_id: self } = membership;
  const list = divergence === null ? undefined : listOf(context, self, divergence);
  if (list === undefined || list.gaps.length > 0) return undefined;
  const told = context.memory.probes.get(membership.main_node_id)?.reply?.missing_rows;
  const counted = told?.find(({ node_id: nodeId, fork_lsn: fork }) => nodeId === self && fork === list.fork_lsn);
  return counted ?? missingRowsOf(list);
}

/**
 * On main: counts what was not added yet from the lists that wait for an admin.
 *
 * @throws Fault of the database or of the disk.
 */
export async function updateMissingRows(context: StatusContext): Promise<void> {
  const { memory } = context;
  const { membership } = context.nodeFile.get();
  const lists =
    membership !== null && membership.main_node_id === membership.node_id ? waitingLists(context, membership) : [];
  if (lists.length === 0) memory.sharedVerdict.missing_rows = undefined;
  const costMs = (lists.reduce((sum, list) => sum + countOf(list), 0) * 1_000) / ROWS_PER_SECOND;
  const isNew = lists.length !== memory.sharedVerdict.missing_rows?.length;
  if (lists.length === 0 || !context.roles.view().writesAllowed) return;
  if (!isNew && bootMs(context) - memory.verdict.countedMs < costMs) return;
  const counted: MissingRows[] = [];
  for (const list of lists) counted.push(missingRowsOf(list, (await readAddedRows(context, list.id)).counts));
  memory.verdict.countedMs = bootMs(context);
  memory.sharedVerdict.missing_rows = counted;
}

/** A list waits while its server has diverged, and after the rejoin until an admin has looked at it. */
function waitingLists(context: StatusContext, membership: Membership): LostRowList[] {
  const { memory, lostRowFiles } = context;
  const unreviewed = unreviewedList(context);
  return otherPeers(membership).flatMap(({ node_id: nodeId }) => {
    const list = lostRowFiles.list().find((each) => each.node_id === nodeId);
    if (list === undefined || list.gaps.length > 0) return [];
    return memory.probes.get(nodeId)?.reply?.fork_lsn === list.fork_lsn || list.id === unreviewed?.id ? [list] : [];
  });
}

function unreviewedList(context: StatusContext): LostRowList | undefined {
  const { newestChecklist: checklist } = context.memory;
  if (checklist === null) return undefined;
  const task = checklist.lines.find(({ kind }) => kind === 'kept_rows');
  // A quick rejoin ends before the checklist has this task.
  const isUnreviewed = task === undefined ? hasUncountedRows(context, checklist) : task.state === 'open';
  return isUnreviewed ? findOldMainsRows(context, checklist.takeover) : undefined;
}
