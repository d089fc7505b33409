/** Counts the rows that only an old main has, for the verdict. */
import type { LostRowList } from '@proxpanel/contracts/cluster/lost-rows';
import { tallyOf, tallyOfList } from '@proxpanel/contracts/cluster/row-tally';
import { errorFields } from '@proxpanel/contracts/defect';
import { Fault } from '@proxpanel/contracts/fault';
import type { MissingRows } from '@proxpanel/contracts/health/shared-verdict';
import type { OpenListFacts } from '@proxpanel/failover/health/facts';
import { totalOf } from '@proxpanel/failover/health/missing-rows';
import type { Membership } from '../ports/node-file.ts';
import { storeRevocations } from '../replication/lost-rows/account-history.ts';
import { othersOf } from '../replication/lost-rows/added-elsewhere.ts';
import { listOf } from '../replication/lost-rows/keep-lost-rows.ts';
import { countOf } from '../replication/lost-rows/lost-row.ts';
import { countByTable, countChanges, countRenewals, readOutcomes } from '../replication/lost-rows/read-added-rows.ts';
import { settleRepeats } from '../replication/lost-rows/settle-repeats.ts';
import { needsRepair } from '../replication/rejoin-node.ts';
import { otherPeers } from '../state/membership.ts';
import { bootMs } from '../state/peer-contact.ts';
import type { ListCount, StatusContext } from './context.ts';
import { adoptOlderLists, followedLists, isStillDiverged } from './followed-lists.ts';

/** A count reads every row's outcome. So it is repeated at most after 1 s for this many rows, and later for more. */
const ROWS_PER_SECOND = 5_000;
/** The search for repeated requests reads the whole list, and takes this many times as long a pause. */
const REPEATS_PAUSES = 10;

const UNREADABLE: ReadonlySet<string> = new Set(['NOT_FOUND', 'HOST_FAULT']);

/** On an old main: what main has counted, or else its whole list. undefined: there is no complete list. */
export function ownMissingRows(context: StatusContext, membership: Membership): MissingRows | undefined {
  const { divergence, node_id: self } = membership;
  const list = divergence === null ? undefined : listOf(context, self, divergence);
  if (list === undefined || list.gaps.length > 0) return undefined;
  const told = context.memory.probes.get(membership.main_node_id)?.reply?.missing_rows;
  const counted = told?.find(({ node_id: nodeId, fork_lsn: fork }) => nodeId === self && fork === list.fork_lsn);
  return counted ?? wholeListOf(list);
}

function wholeListOf(list: LostRowList): MissingRows {
  return { node_id: list.node_id, fork_lsn: list.fork_lsn, ...tallyOfList(list) };
}

/** Returns the lists with missing rows that no other condition names. */
export function openListFacts(context: StatusContext, membership: Membership): OpenListFacts[] {
  const { probes, verdict } = context.memory;
  const peers = otherPeers(membership);
  const isToldElsewhere = (list: LostRowList): boolean => {
    if (membership.main_node_id !== membership.node_id) {
      const mains = probes.get(membership.main_node_id)?.reply?.followed_lists;
      return needsRepair(membership) || mains?.includes(list.id) !== false;
    }
    // A diverged server has a condition of its own while it answers, and main has one while it is the only other server.
    const isHeard = peers.length === 1 || probes.get(list.node_id)?.lastFailedAtMs === null;
    return isHeard && peers.some((peer) => peer.node_id === list.node_id) && isStillDiverged(context, membership, list);
  };
  return [...verdict.listCounts.values()]
    .filter(({ list, missing }) => totalOf(missing) > 0 && !isToldElsewhere(list))
    .map(({ list, missing }) => ({ name: list.node_name, missing }));
}

/**
 * Counts what is neither added nor given up yet. Main also notes the rows that are already there.
 *
 * @throws Fault of the database or of the disk.
 */
export async function updateMissingRows(context: StatusContext): Promise<void> {
  const { memory, lostRowFiles } = context;
  const { membership } = context.nodeFile.get();
  const counts = memory.verdict.listCounts;
  if (membership !== null) await adoptOlderLists(context, membership);
  const lists = membership === null ? [] : followedLists(context, membership);
  for (const id of counts.keys()) if (!lists.some((list) => list.id === id)) counts.delete(id);
  const isOpen = (list: LostRowList): boolean => totalOf(counts.get(list.id)?.missing ?? wholeListOf(list)) > 0;
  memory.openListIds = new Set(lists.filter(isOpen).map(({ id }) => id));
  memory.sharedVerdict.followed_lists = lostRowFiles
    .list()
    .flatMap(({ id, cluster_id: of }) => (of === undefined ? [] : id));
  if (membership !== null && hasMainsData(context, membership))
    for (const list of lists) await updateCount(context, list, membership.term);
  const isMain = membership !== null && membership.main_node_id === membership.node_id;
  const told = lists
    .filter((list) => isMain && list.gaps.length === 0 && isStillDiverged(context, membership, list))
    .flatMap(({ id }) => counts.get(id)?.missing ?? []);
  memory.sharedVerdict.missing_rows = told.length === 0 ? undefined : told;
}

function hasMainsData({ roles, database }: StatusContext, membership: Membership): boolean {
  if (membership.main_node_id === membership.node_id) return roles.view().writesAllowed;
  return database.view().state === 'recovery' && !needsRepair(membership);
}

/** Within one term, main loses no outcome. So a list without missing rows stays so, and nothing changes unless a row is settled. */
async function updateCount(context: StatusContext, list: LostRowList, term: number): Promise<void> {
  const { listCounts } = context.memory.verdict;
  const known = listCounts.get(list.id);
  const before = known?.term === term ? known : undefined;
  const pauseMs = (Math.max(countOf(list), ROWS_PER_SECOND / 2) * 1_000) / ROWS_PER_SECOND;
  if (before !== undefined && (totalOf(before.missing) === 0 || bootMs(context) - before.countedMs < pauseMs)) return;
  const isDue =
    before === undefined || (before.hasKeys && bootMs(context) - before.searchedMs >= REPEATS_PAUSES * pauseMs);
  if (isDue) await trySettleRepeats(context, list, before === undefined);
  const searchedMs = isDue ? bootMs(context) : before.searchedMs;
  const settled = await context.addedRows.countSettled([list, ...othersOf(context, list)].map(({ id }) => id));
  const count = before?.settled === settled ? before : await countRows(context, list);
  listCounts.set(list.id, { ...count, term, settled, searchedMs });
}

async function countRows(
  context: StatusContext,
  list: LostRowList,
): Promise<Omit<ListCount, 'term' | 'settled' | 'searchedMs'>> {
  try {
    const { open, givenUp, added } = await readOutcomes(context, list);
    const missing = {
      node_id: list.node_id,
      fork_lsn: list.fork_lsn,
      ...tallyOf(countByTable(open), countChanges(open), countRenewals(open)),
      given_up: givenUp.length,
      added: added.filter((row) => row.was_there !== true).length,
    };
    return { list, missing, hasKeys: open.some(({ hasKeys }) => hasKeys), countedMs: bootMs(context) };
  } catch (error) {
    if (!(error instanceof Fault) || !UNREADABLE.has(error.code)) throw error;
    context.log.warn(
      { ...errorFields(error), list_id: list.id },
      'a list cannot be read, so all its rows count as missing',
    );
    return { list, missing: wholeListOf(list), hasKeys: false, countedMs: bootMs(context) };
  }
}

/** The rows must be named also while main cannot write. */
async function trySettleRepeats(context: StatusContext, list: LostRowList, isFirst: boolean): Promise<void> {
  if (!context.roles.view().writesAllowed) return;
  try {
    if (isFirst) await storeRevocations(context, list);
    await settleRepeats(context, list);
  } catch (error) {
    if (!(error instanceof Fault)) throw error;
    context.log.warn(
      { ...errorFields(error), list_id: list.id },
      'marking the lost rows that main already has failed; will retry',
    );
  }
}
