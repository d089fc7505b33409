/** Checks what a panel does while PostgreSQL runs on a full disk (docs/safety.md#cannot-save). */
import { hasRecord, type WalRecord } from './postgres/wal.ts';
import { storedMembershipOf } from './world/read-membership.ts';
import { serverOf, undisturbedSinceMs, type Server, type World } from './world/world.ts';

/** The candidate's probe, main's question, and the wait for main's last WAL. */
const IS_KNOWN_MS = 12_000;

/** Called when a checkpoint crashes PostgreSQL. Only a disk that has filled since the last probe excuses that. */
export function checkCheckpoint(world: World, { name, panel }: Server): void {
  const { noRoom, operation } = panel?.context.memory ?? {};
  const isChecking = operation?.phases.some((phase) => phase.name === 'check' && phase.state === 'running') === true;
  if (noRoom != null && operation?.kind === 'switchover' && isChecking) {
    world.violation ??= `${name} runs a checkpoint, although it knows that its disk is full.`;
  }
}

/** Called when the panel fences a PostgreSQL that takes writes. */
export function checkFenceForRoom(world: World, server: Server): void {
  const handover = storedMembershipOf(server)?.handover;
  const live = server.panel?.context.memory.handover;
  if (handover?.side !== 'main' || handover.state !== 'shutting' || live?.withoutRoomId !== handover.operation_id)
    return;
  const { end, postmaster } = server.postgres;
  server.fencedForRoom = { operationId: handover.operation_id, end, postmaster };
  const candidate = serverOf(world, handover.candidate_node_id);
  const knownMs = Math.max(candidate.noRoomSinceMs, undisturbedSinceMs(world, server, candidate)) + IS_KNOWN_MS;
  if (candidate.postgres.noRoom !== null && world.time.nowMs > knownMs) {
    world.violation ??= `${server.name} shuts its database for ${candidate.name}, which has no room either.`;
  }
}

/** Called when a server is promoted. The hand-over of a running database loses no write, also with `async`. */
export function checkAllWal(world: World, server: Server, last: WalRecord): void {
  const operationId = server.panel?.context.memory.operation?.id;
  for (const { name, postgres, fencedForRoom: fenced } of world.servers) {
    if (fenced === null || fenced.operationId !== operationId || hasRecord(last, fenced.end)) continue;
    // A PostgreSQL that has ended cannot say what it wrote in its last moment.
    if (postgres.postmaster !== fenced.postmaster) continue;
    world.violation ??= `${server.name} takes over without all WAL of ${name}, whose disk is only full.`;
  }
}
