/** What clients write, what WAL flows between the servers, and which writes are acknowledged. */
import type { Membership } from '@proxpanel/cluster/ports/node-file';
import { configuredRole, otherPeers } from '@proxpanel/cluster/state/membership';
import { checkClaimOfSync } from '../check-durability.ts';
import { watchGrounds } from '../check-fence.ts';
import { watchWalDisk } from '../check-slots.ts';
import { checkClaimOfSafety, checkWaits } from '../sales/check-waits.ts';
import { isUnreachable } from '../world/surroundings.ts';
import { recordTruth } from '../truth.ts';
import { hasRecord, recordAt, wouldStream, type WalRecord } from './wal.ts';
import type { Postgres, WalReceiver } from './postgres.ts';
import { isInEndedCluster, membershipOf, nodeIdOf } from '../world/read-membership.ts';
import { isExempt, serverOf, type Server, type World, walTimeoutMs } from '../world/world.ts';

/** WAL of one write. It is large, so that the limits for missing WAL matter within seconds. */
export const WRITE_BYTES = 1024 * 1024;
const ROUND_MS = 50;
const TRICKLE_MS = 2_000;
const CLIENTS_EVERY_ROUNDS = 2;
/** RADIUS' rows are small, so an old main stays within the limits of an automatic rejoin. */
const SESSION_BYTES = 1_000;

/** Lets clients write and WAL flow, until the end of the world. Clients ask PostgreSQL itself, not the panel. */
export function startTraffic(world: World): void {
  const hasClerks = world.config.sellsEveryMs !== undefined;
  let round = 0;
  const next = (): void => {
    round += 1;
    if (hasClerks) for (const server of world.servers) checkClaimOfSafety(world, server);
    for (const server of world.servers) receive(world, server);
    for (const server of world.servers) {
      watchGrounds(world, server);
      watchWalDisk(world, server);
      if (hasClerks) checkWaits(world, server);
      if (!takesWrites(server)) continue;
      forgetSilentStandbys(world, server);
      if (round % CLIENTS_EVERY_ROUNDS === 0 && server.endsClients?.state !== 'running')
        server.postgres.write(undefined, writeBytesOf(world));
      if (isInPlannedRestart(world, server)) world.restartWrites.add(server.postgres.end);
      checkClaimOfSync(world, server);
      recordTruth(world, server);
      acknowledge(world, server);
    }
    world.time.after(ROUND_MS, next);
    world.time.wakeNobody();
  };
  next();
}

/** PostgreSQL ends the connection of a standby that has not answered within wal_sender_timeout. */
function forgetSilentStandbys({ config }: World, { machine, postgres: { standbys } }: Server): void {
  for (const [nodeId, { repliedMs }] of standbys) {
    if (machine.bootMs() - repliedMs > walTimeoutMs(config)) standbys.delete(nodeId);
  }
}

/** Returns whether this server has the long lease of a planned restart. It reports no position until its next panel runs. */
function isInPlannedRestart({ arbiter }: World, server: Server): boolean {
  const lease = arbiter?.view.main;
  return lease?.nodeId === nodeIdOf(server) && lease.grantedTtlMs > lease.ttlMs;
}

function writeBytesOf({ config }: World): number {
  return (config.traffic ?? 'business') === 'business' ? WRITE_BYTES : SESSION_BYTES;
}

/** Returns whether a client could write here. A machine that is suspended or off answers nobody. */
export function takesWrites({ machine, postgres }: Server): boolean {
  return machine.state === 'running' && postgres.state === 'writable';
}

/** One round of a standby: the WAL that its source sent in the last round reaches its disk, and the source sends the next. */
function receive(world: World, server: Server): void {
  const { postgres, machine } = server;
  if (machine.state !== 'running' || postgres.state !== 'recovery' || postgres.source === null) {
    loseConnection(world, postgres);
    return;
  }
  const source = sourceOf(world, server);
  if (source === 'silent') {
    // The connection stands until its time limit, and brings nothing.
    const { receiver } = postgres;
    const isOver = receiver !== null && machine.bootMs() - receiver.messageMs > walTimeoutMs(world.config);
    loseConnection(world, postgres, isOver ? null : receiver);
    return;
  }
  const upstream = source?.postgres ?? null;
  if (
    source === null ||
    upstream === null ||
    !wouldStream(upstream.end, postgres.end) ||
    isOfFormerData(upstream, postgres)
  ) {
    loseConnection(world, postgres);
    return;
  }
  const receiver = { fromNodeId: source.id, messageMs: machine.bootMs(), endLsn: upstream.end.lsn };
  if (!hasRecord(upstream.end, postgres.end) && !isInEndedCluster(server)) {
    world.violation ??= `Server ${String(server.id)} has diverged and follows server ${String(source.id)}.`;
  }
  let keepsUpSinceMs = world.time.nowMs;
  if (postgres.inFlight?.incarnation === upstream.incarnation && !server.receivesNothing) {
    keepsUpSinceMs = upstream.standbys.get(postgres.source.nodeId)?.keepsUpSinceMs ?? keepsUpSinceMs;
    postgres.end = postgres.inFlight.end;
    postgres.sourceOfEnd = upstream;
    postgres.tornBytes = 0;
  }
  postgres.inFlight = { end: upstream.end, incarnation: upstream.incarnation };
  postgres.receiver = receiver;
  upstream.standbys.set(postgres.source.nodeId, {
    flushLsn: postgres.end.lsn,
    repliedMs: source.machine.bootMs(),
    keepsUpSinceMs,
  });
}

/** Lets one record now and then reach a standby that receives nothing else. */
export function trickle(world: World, server: Server): void {
  const { postgres } = server;
  if (!server.receivesNothing) return;
  const next = nextRecord(postgres);
  if (next !== null) Object.assign(postgres, { end: next, tornBytes: 0 });
  world.time.after(TRICKLE_MS, () => trickle(world, server));
}

/** Returns the first record that is on its way to this standby. */
function nextRecord({ inFlight, end }: Postgres): WalRecord | null {
  let next = inFlight?.end ?? end;
  while (next.before !== null && next.before.lsn > end.lsn) next = next.before;
  return next.before === end ? next : null;
}

/**
 * Returns whether this standby has WAL that its source had before a repair, and has lost since. No panel can keep PostgreSQL from
 * asking for more (docs/safety.md#histories), so this world lets none flow. The standby's panel still has to find that it has diverged.
 */
function isOfFormerData(upstream: Postgres, { end, sourceOfEnd }: Postgres): boolean {
  return sourceOfEnd === upstream && end.writtenMs < upstream.copiedMs && !hasRecord(upstream.end, end);
}

/** Of the WAL that was on its way, half a record may have arrived. */
function loseConnection({ config, random }: World, postgres: Postgres, receiver: WalReceiver | null = null): void {
  const next = nextRecord(postgres);
  if (next !== null && !config.isCalm) postgres.tornBytes = random.between(0, next.lsn - postgres.end.lsn - 1);
  postgres.inFlight = null;
  postgres.receiver = receiver;
}

/** Returns the server that sends WAL to this standby. null: it refuses the connection. */
function sourceOf(world: World, { id, postgres }: Server): Server | 'silent' | null {
  const source = world.servers.find(({ address }) => address === postgres.source?.host);
  if (source === undefined || source.id === id) return null;
  if (source.machine.state !== 'running' || !world.network.isConnected(id, source.id)) return 'silent';
  if (isUnreachable(world, source)) return 'silent';
  const isOpen = source.postgres.process === 'up' && source.postgres.slots.has(postgres.source?.slotName ?? '');
  return isOpen && postgres.end.lsn >= source.postgres.walDisk.oldestLsn ? source : null;
}

/** Acknowledges all writes that enough servers have. Remembers the newest of them, if the settings promise to keep it. */
function acknowledge(world: World, server: Server): void {
  const { postgres } = server;
  const { syncNodeIds, standbys, end } = postgres;
  const flushed = syncNodeIds.map((nodeId) => standbys.get(nodeId)?.flushLsn ?? 0);
  const lsn = postgres.checkpointer.commitsWait ? Math.max(0, ...flushed) : end.lsn;
  // The cluster need not keep the writes of a server that has left it.
  const membership = membershipOf(server);
  if (world.isLossAllowed || membership?.is_active !== true || membership.awaits_copy) return;
  // The arbiter may run, and only this server does not reach it.
  server.isChosenUnchecked ||= membership.arbiter_override !== null;
  if (membership.arbiter_override !== null || hasUncheckedRival(world)) {
    world.protectedRecord = null;
    return;
  }
  if (isExempt(world, server) || lsn <= end.timeline.forkLsn || isSyncOnItsWay(world, membership)) return;
  const record = recordAt(end, lsn);
  if (world.forgivenRecord !== null && hasRecord(world.forgivenRecord, record)) return;
  const before = world.protectedRecord;
  if (before !== null && before !== record && !hasRecord(end, before) && world.choices === 0) {
    world.violation ??= `Server ${String(server.id)} acknowledges writes without the acknowledged write at ${String(before.lsn)}.`;
  }
  if (before === null || !hasRecord(before, record)) world.protectedRecord = record;
}

/**
 * Returns whether an admin has just set `sync`, and another member cannot know that yet: neither its settings nor the arbiter's
 * record say so. The page does not say "sync" in this time (docs/safety.md#durability).
 */
function isSyncOnItsWay(world: World, membership: Membership): boolean {
  if (world.arbiter?.view.durability.record?.state === 'sync') return false;
  return otherPeers(membership).some(
    ({ node_id: id }) => membershipOf(serverOf(world, id))?.settings.durability === 'async',
  );
}

/**
 * Returns whether there are two mains, and an admin has chosen one of them while the arbiter could not check that. Then either of them
 * may lose its writes (docs/safety.md#arbiter-away).
 */
function hasUncheckedRival({ servers }: World): boolean {
  if (!servers.some(({ isChosenUnchecked }) => isChosenUnchecked)) return false;
  return servers.filter((server) => configuredRole(membershipOf(server)) === 'main' || takesWrites(server)).length > 1;
}

/** Returns the server to which this address belongs, if its PostgreSQL can be reached from `from`. */
export function reachPostgres(world: World, from: number, address: string): Server | 'silent' | 'refused' {
  const server = world.servers.find((each) => each.address === address);
  if (server === undefined || server.machine.state !== 'running' || isUnreachable(world, server)) return 'silent';
  if (!world.network.isConnected(from, serverOf(world, server.id).id)) return 'silent';
  return server.postgres.process === 'down' ? 'refused' : server;
}
