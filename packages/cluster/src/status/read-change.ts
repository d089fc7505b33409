/**
 * Shows a role change with the steps of both servers (docs/api.md#switchover-and-failover). Each server records only its own
 * steps, so this server asks the other one for the rest.
 */
import type { Change, Operation, ShownOperation } from '@proxpanel/contracts/cluster/operations';
import { Fault } from '@proxpanel/contracts/fault';
import type { Peer } from '@proxpanel/contracts/cluster/peer';
import {
  mergeChange,
  sideOf,
  type ChangeStep,
  type HalfOfChange,
  type MergedChange,
  type Side,
} from '@proxpanel/failover/operations/merge-records';
import type { Membership } from '../ports/node-file.ts';
import { otherPeers, peerById, targetOf } from '../state/membership.ts';
import { bootMs } from '../state/peer-contact.ts';
import { hasGivenWay } from '../promotion/replaced-main.ts';
import type { StatusContext } from './context.ts';

const ASK_LIMIT_MS = 2_000;
/** The status waits only this long for the other server. A later answer is in the next status. */
const WAIT_MS = 200;
/** A server that did not answer about an ended change is asked again only after this time. */
const ASK_AGAIN_MS = 10_000;
/**
 * Shortest time between two questions about an ended change. If this server's clock was set back, the change seems to end in
 * the future. Without this limit, the server would then ask at each status.
 */
const MIN_PAUSE_MS = 500;
/** How many changes are remembered: the one that is shown, the one before it, and some that people look up. */
const KEPT_PARTS = 8;

const otherSide: Readonly<Record<Side, Side>> = { main: 'candidate', candidate: 'main' };

/**
 * Returns the running role change, or the last operation of this server. The candidate begins its own operation only
 * when main's writes have ended. Until then, this function returns main's operation there, if main has sent it.
 */
export function currentOperation({ memory, nodeFile }: StatusContext): Operation | null {
  const { handover, heardParts } = memory;
  const operation = hasGivenWay(memory.operation, nodeFile.get().membership) ? null : memory.operation;
  if (operation?.state === 'running' || handover.preparedId === null) return operation;
  // After the grant, this server's own records are newer than what main has sent.
  if (handover.grantedId === handover.preparedId) return operation;
  const announced = handover.preparedId === operation?.id ? undefined : heardParts.get(handover.preparedId);
  return announced?.isSilent === false && announced.operation?.state === 'running' ? announced.operation : operation;
}

/** Returns the operation that the status shows. Waits only briefly for the other server. */
export async function readCurrentOperation(context: StatusContext): Promise<ShownOperation | null> {
  const { operation: own, handover } = context.memory;
  const { preparedId } = handover;
  // This server is or was prepared for a role change, so ask the members about that change. Do not ask while this server
  // runs another operation, for example the change back: the questions would delay it.
  if (preparedId !== null && preparedId !== own?.id && own?.state !== 'running') {
    await briefly(context, askMembers(context, preparedId));
  }
  const operation = currentOperation(context);
  return operation === null ? null : showOperation(context, operation, briefly);
}

function briefly(context: StatusContext, asked: Promise<unknown>): Promise<unknown> {
  return Promise.race([asked, context.clock.sleep(WAIT_MS, context.ending)]);
}

/**
 * Returns an operation by its id.
 *
 * @throws Fault NOT_FOUND if neither this server nor another one knows it.
 */
export async function readOperation(context: StatusContext, id: string): Promise<ShownOperation> {
  const own = await context.operationFiles.read(id);
  if (own === null) await askMembers(context, id);
  const operation = own ?? context.memory.heardParts.get(id)?.operation ?? null;
  if (operation === null) throw new Fault('NOT_FOUND', 'No server of this cluster knows an operation with this id.');
  return showOperation(context, operation, (_context, asked) => asked);
}

/** Returns how long writes paused in this server's last completed switchover, as its report shows it. null: not known. */
export async function readLastGapMs(context: StatusContext): Promise<number | null> {
  const all = await context.operationFiles.list();
  const last = all.find((each) => each.kind === 'switchover' && each.state === 'completed' && each.goes_back !== true);
  return last === undefined ? null : ((await readOperation(context, last.id)).change?.writes_shut_ms ?? null);
}

async function showOperation(
  context: StatusContext,
  operation: Operation,
  wait: (context: StatusContext, asked: Promise<unknown>) => Promise<unknown>,
): Promise<ShownOperation> {
  const before = await changeBefore(context, operation);
  const open = [operation, ...(before === null ? [] : [before])].filter((each) => isWorthAsking(context, each));
  if (open.length > 0) await wait(context, Promise.all(open.map((each) => askOther(context, each))));
  const merged = mergedChange(context, operation);
  if (merged === null) return operation;
  const change = shown(merged, before === null ? null : mergedChange(context, before));
  return { ...operation, change: isGapKnown(context, operation) ? change : { ...change, writes_shut_ms: null } };
}

/**
 * Main knows when writes ended, and the candidate when they began again. One half alone would give each server another
 * figure. In a hand-over, writes ended before either half began.
 */
function isGapKnown(context: StatusContext, operation: Operation): boolean {
  if (operation.kind !== 'switchover') return false;
  if (operation.state === 'rolled_back' && sideOf(operation) === 'main') return true;
  return isOwnPart(context, operation) && context.memory.heardParts.get(operation.id)?.operation != null;
}

/** Returns the last completed change of the same kind. The page takes the expected duration of each step from it. */
async function changeBefore({ operationFiles }: StatusContext, operation: Operation): Promise<Operation | null> {
  const all = await operationFiles.list();
  const alike = all.filter((other) => other.kind === operation.kind && other.goes_back === operation.goes_back);
  return alike.find((other) => other.id !== operation.id && other.state === 'completed') ?? null;
}

/**
 * Merges the steps of both servers, as far as this server knows them now. Returns null for a rejoin, which does not change
 * main.
 */
export function mergedChange(context: StatusContext, operation: Operation): MergedChange | null {
  if (operation.kind === 'rejoin') return null;
  const side = sideOf(operation);
  if (side === null) return mergeChange({ main: null, candidate: halfOf(operation) }, 'candidate');
  const heard = context.memory.heardParts.get(operation.id);
  const isOwn = isOwnPart(context, operation);
  const other = !isOwn || heard?.operation == null ? null : halfOf(heard.operation, heard.isSilent);
  const own = halfOf(operation);
  const halves = side === 'main' ? { main: own, candidate: other } : { main: other, candidate: own };
  const readBy = isOwn ? side : otherSide[side];
  const aheadMs = context.memory.probes.get(otherServerOf(context, operation) ?? 0)?.clockAheadMs ?? 0;
  return mergeChange(halves, readBy, readBy === 'main' ? aheadMs : -aheadMs);
}

function halfOf(operation: Operation, isSilent = false): HalfOfChange {
  const { kind, state, granted, started_at: startedAt, finished_at: finishedAt, phases } = operation;
  return {
    kind,
    state,
    granted,
    isSilent,
    startedMs: Date.parse(startedAt),
    finishedMs: msOf(finishedAt),
    phases: phases.map(({ started_at: from, finished_at: to, ...phase }) => ({
      ...phase,
      startedMs: msOf(from),
      finishedMs: msOf(to),
    })),
  };
}

function msOf(at: string | null): number | null {
  return at === null ? null : Date.parse(at);
}

/** Returns whether this server recorded these steps itself. False: another server has sent them. */
function isOwnPart({ nodeFile }: StatusContext, operation: Operation): boolean {
  const does = sideOf(operation) === 'main' ? operation.from_node_id : operation.to_node_id;
  return does === null || does === nodeFile.get().membership?.node_id;
}

function otherServerOf({ nodeFile }: StatusContext, { from_node_id: from, to_node_id: to }: Operation): number | null {
  return [from, to].find((id) => id !== nodeFile.get().membership?.node_id) ?? null;
}

function shown(change: MergedChange, before: MergedChange | null): Change {
  const { writesShutMs, writesOpenMs } = change;
  const usual = new Map(before?.steps.map((step) => [step.name, spanMs(step)]));
  return {
    state: change.state,
    granted: change.granted,
    started_at: iso(change.startedMs),
    took_ms: spanMs(change),
    expected_ms: before === null ? null : spanMs(before),
    writes_shut_at: iso(writesShutMs),
    writes_shut_ms: spanMs({ startedMs: writesShutMs, finishedMs: writesOpenMs }),
    steps: change.steps.map((step) => ({
      name: step.name,
      by: step.by.map((side) => (side === 'main' ? 'from' : 'to')),
      state: step.state,
      started_at: iso(step.startedMs),
      took_ms: spanMs(step),
      expected_ms: usual.get(step.name) ?? null,
      detail: step.detail,
      detail_said: step.detail_said,
    })),
  };
}

function spanMs({ startedMs, finishedMs }: Pick<ChangeStep, 'startedMs' | 'finishedMs'>): number | null {
  return startedMs === null || finishedMs === null ? null : Math.max(0, finishedMs - startedMs);
}

function iso(atMs: number | null): string | null {
  return atMs === null ? null : new Date(atMs).toISOString();
}

/** Returns whether the other server of this change may know steps that this server does not know yet. */
function isWorthAsking(context: StatusContext, operation: Operation): boolean {
  if (sideOf(operation) === null || !isOwnPart(context, operation)) return false;
  const heard = context.memory.heardParts.get(operation.id);
  if (heard === undefined || operation.state === 'running' || heard.operation?.state === 'running') return true;
  const askedAgoMs = bootMs(context) - heard.askedMs;
  const endedAgoMs = context.clock.nowMs() - Date.parse(operation.finished_at ?? operation.started_at);
  // The other server may have begun its part after the last question. So ask at least once after the end.
  if (askedAgoMs > Math.max(endedAgoMs, MIN_PAUSE_MS)) return true;
  return (heard.isSilent || heard.operation === null) && askedAgoMs >= ASK_AGAIN_MS;
}

async function askOther(context: StatusContext, operation: Operation): Promise<void> {
  const { membership } = context.nodeFile.get();
  const otherId = otherServerOf(context, operation);
  const other = membership === null || otherId === null ? null : peerById(membership, otherId);
  if (membership !== null && other !== null) await askForPart(context, membership, other, operation.id);
}

/** Asks all members, until one of them has a part in this operation. */
async function askMembers(context: StatusContext, id: string): Promise<void> {
  const { membership } = context.nodeFile.get();
  if (membership === null) return;
  for (const peer of otherPeers(membership)) {
    if (await askForPart(context, membership, peer, id)) return;
  }
}

/** Returns whether the member has a part in the operation. Keeps what it said in memory. */
async function askForPart(context: StatusContext, membership: Membership, peer: Peer, id: string): Promise<boolean> {
  const { heardParts } = context.memory;
  const known = heardParts.get(id)?.operation ?? null;
  const askedMs = bootMs(context);
  const options = { timeoutMs: ASK_LIMIT_MS, params: { id } };
  let told: Operation | null = null;
  let isSilent = false;
  try {
    told = (await context.peers.call('operationPart', targetOf(membership, peer), undefined, options)).body.operation;
  } catch (error) {
    if (!(error instanceof Fault)) throw error;
    // The member is away, or its older panel does not know this request.
    isSilent = true;
  }
  // Put the newest entry at the end of the map. So the first entry is always the oldest, and is deleted first.
  heardParts.delete(id);
  heardParts.set(id, { operation: told ?? known, isSilent, askedMs });
  const [oldest] = heardParts.keys();
  if (heardParts.size > KEPT_PARTS && oldest !== undefined) heardParts.delete(oldest);
  return told !== null;
}
