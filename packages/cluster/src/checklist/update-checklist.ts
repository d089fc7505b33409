/**
 * Maintains the checklist after a failover. Main creates it, and marks a line as done when it finds that the work is done.
 * Every server reads the checklist from its own database. So the pages of all servers show it, until main changes again
 * (docs/failover.md#after-a-failover).
 */
import { isDeepStrictEqual } from 'node:util';
import type { Checklist, Takeover, ChecklistLine } from '@proxpanel/contracts/cluster/checklist';
import { evaluateAfterFailover } from '@proxpanel/failover/operations/checklist';
import type { ClusterEvent } from '@proxpanel/contracts/cluster/events';
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import { uuidSchema } from '@proxpanel/contracts/primitives';
import type { Membership } from '../ports/node-file.ts';
import { countOf } from '../replication/lost-rows/lost-row.ts';
import { configuredRole, peerById, requireMembership } from '../state/membership.ts';
import { bootMs } from '../state/peer-contact.ts';
import { changeChecklist } from './change-checklist.ts';
import type { ChecklistContext } from './context.ts';
import { findFacts } from './find-facts.ts';
import { isObsolete } from './is-obsolete.ts';
import { withFound, withProvedLoss } from './lines.ts';
import { findOldMainsRows, hasUncountedRows, readMissingRows, readProvedLoss } from './prove-loss.ts';

/** An admin watches a new checklist, so main checks it in every round. After this time, main checks it less often. */
const FRESH_MS = 3_600_000;
/**
 * Time between two checks of an older checklist. Each check reads all open sessions and asks DNS, and some lists are never
 * ended.
 */
const LATER_EVERY_MS = 60_000;
/** Each check also reads the old main's rows. With more than these, a new checklist is checked less often too. */
const MAX_QUICK_ROWS = 2_000;

/**
 * On main: creates the checklist if it is needed, and checks its lines. On every server: reads the newest checklist into
 * memory. Throws the database's Fault if a query fails.
 */
export async function updateChecklist(context: ChecklistContext): Promise<void> {
  const { membership } = context.nodeFile.get();
  const { state } = context.database.view();
  if (membership === null || configuredRole(membership) === 'standalone') {
    Object.assign(context.memory, { newestChecklist: null, checklistMadeFor: null });
    return;
  }
  if (state !== 'writable' && state !== 'recovery') return;
  const isMain = configuredRole(membership) === 'main' && context.roles.view().writesAllowed;
  if (isMain) await openChecklist(context, membership);
  const newest = await context.rows.newestChecklist();
  const list = newest === null || (await isObsolete(context, newest)) ? null : newest;
  context.memory.newestChecklist = list;
  if (!isMain || list === null || list.closed_at !== null) return;
  const isFresh = context.clock.nowMs() - Date.parse(list.opened_at) < FRESH_MS;
  const isQuick = countOf(findOldMainsRows(context, list.takeover) ?? { tables: [] }) <= MAX_QUICK_ROWS;
  const isUrgent = (isFresh && isQuick) || hasUncountedRows(context, list);
  if (!isUrgent && bootMs(context) - context.memory.checklistLookedMs < LATER_EVERY_MS) return;
  context.memory.checklistLookedMs = bootMs(context);
  await lookAfterFailover(context, membership, list);
}

/** Checks which lines are done, and returns the updated list. Writes to the database only if a line has changed. */
export async function lookAfterFailover(
  context: ChecklistContext,
  membership: Membership,
  list: Checklist,
): Promise<Checklist> {
  const rows = findOldMainsRows(context, list.takeover);
  const { missing, openCount } = await readMissingRows(context, rows);
  const missingRows = rows?.gaps.length === 0 ? missing : null;
  const found = evaluateAfterFailover(await findFacts(context, membership, list, openCount));
  const lostBytes = await readProvedLoss(context, list);
  const now = { at: new Date(context.clock.nowMs()).toISOString(), nodeId: membership.node_id };
  const updated = (current: Checklist): Checklist =>
    withProvedLoss(withFound(current, found, now), lostBytes, missingRows);
  if (isDeepStrictEqual(updated(list), list)) return list;
  return changeChecklist(context, list.promotion_id, (current) => {
    // During the check, somebody may have typed another name for the panel, or the old main's rows may have arrived.
    const isStale = current.panel_name !== list.panel_name || findOldMainsRows(context, list.takeover)?.id !== rows?.id;
    return isStale ? current : updated(current);
  });
}

/**
 * An older failover gets no checklist. Otherwise, the first panel that knows checklists would create one for a failover long
 * ago.
 */
const NEWEST_AGE_MS = 86_400_000;

/**
 * Creates the checklist if the last failover made this server main and has no checklist yet. The promotion itself does not
 * do this, because it must not delay the first writes of the new main. Throws the database's Fault if a query fails.
 */
async function openChecklist(context: ChecklistContext, membership: Membership): Promise<void> {
  const own = membership.promotions.at(-1)?.promotion_id ?? null;
  if (own === null || context.memory.checklistMadeFor === own) return;
  // Wait until the database has the row of this promotion. The same transaction writes the event that is read below. Without
  // this wait, the event could be missing, and the checklist would never be created.
  const recorded = new Set((await context.rows.listPromotions()).map((promotion) => promotion.promotion_id));
  if (!recorded.has(own)) return;
  const { events } = await context.rows.listEvents({ type: 'failover_completed', limit: 1 });
  const [event] = events;
  const isOurs = event?.node_id === membership.node_id;
  if (isOurs && context.clock.nowMs() - Date.parse(event.at) < NEWEST_AGE_MS)
    await makeList(context, membership, event);
  context.memory.checklistMadeFor = own;
}

async function makeList(context: ChecklistContext, membership: Membership, event: ClusterEvent): Promise<void> {
  const promotionId = uuidSchema.safeParse(event.details['promotion_id']);
  if (!promotionId.success || (await context.rows.findChecklist(promotionId.data)) !== null) return;
  const before = await context.rows.newestChecklist();
  const operationId = event.details['operation_id'];
  const operation = typeof operationId === 'string' ? await context.operationFiles.read(operationId) : null;
  const list: Checklist = {
    promotion_id: promotionId.data,
    opened_at: new Date(context.clock.nowMs()).toISOString(),
    closed_at: null,
    panel_name: before?.panel_name ?? null,
    takeover: describeTakeover(membership, event, operation),
    lines: [],
  };
  await context.rows.saveChecklist(list);
}

function describeTakeover(membership: Membership, event: ClusterEvent, operation: Operation | null): Takeover {
  const replaced = operation?.replaces;
  const fromNodeId = operation?.from_node_id ?? null;
  return {
    kind: operation?.kind === 'emergency_promotion' ? 'emergency_promotion' : 'automatic_failover',
    actor: event.actor,
    reason: operation?.reason ?? null,
    to_node_id: membership.node_id,
    to_name: membership.display_name,
    from_node_id: fromNodeId,
    from_name: fromNodeId === null ? null : (peerById(membership, fromNodeId)?.display_name ?? null),
    heard_at: replaced?.heard_at ?? null,
    decided_at: operation?.started_at ?? event.at,
    writing_at: event.at,
    lost_bytes: replaced?.lost_bytes ?? null,
    lost_known_at: replaced?.lost_known_at ?? null,
  };
}

/**
 * Saves the host name with which people open the panel, and checks at once to which server it leads. The checklists of later
 * failovers start with the same name.
 *
 * @throws Fault NOT_FOUND if this failover has no checklist; the database's Fault if a query fails.
 */
export async function namePanel(context: ChecklistContext, promotionId: string, name: string): Promise<Checklist> {
  const membership = requireMembership(context.nodeFile.get());
  const list = await changeChecklist(context, promotionId, (current) => withName(current, name));
  return lookAfterFailover(context, membership, list);
}

/**
 * If the name has changed, opens the lines about DNS and the certificate again, because their results were about the old
 * name. Lines that a person has ended do not change.
 */
function withName(list: Checklist, name: string): Checklist {
  if (list.panel_name === name) return list;
  const isOfName = ({ kind, settled }: ChecklistLine) =>
    (kind === 'dns' || kind === 'certificate') && settled?.by === null;
  const lines = list.lines.map((line) => (isOfName(line) ? { ...line, state: 'open' as const, settled: null } : line));
  return {
    ...list,
    panel_name: name,
    lines,
    closed_at: lines.some(({ state }) => state === 'open') ? null : list.closed_at,
  };
}
