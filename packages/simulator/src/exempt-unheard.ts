/**
 * When two mains are exempt without an arbiter (docs/safety.md#two-servers-alone). Only an admin can tell whether a main that
 * nobody hears is off, and the admin may be wrong. A server that could have been asked has no exemption.
 */
import { formerSecrets } from '@proxpanel/cluster/ports/cluster-secrets';
import type { NodeFilePort } from '@proxpanel/cluster/ports/ports';
import { GRANT_VALID_MS } from '@proxpanel/failover/operations/plans';
import { membershipOf } from './world/read-membership.ts';
import { undisturbedSinceMs, type Server, type World } from './world/world.ts';

/** So long a panel may need to shut its PostgreSQL while it waits for a disk that hangs. */
const SHUT_WITHOUT_DISK_MS = 2_500;
/** Before an admin's promotion begins, the panel asks all servers. For a silent one, it waits so long. */
const LOOKS_BEFORE_MS = 7_000;
/** A main that has returned first asks the others. At most this much later, it begins to promote itself. */
const ASKS_BEFORE_MS = 500;
/** Within this time, the other panels hear of a promotion. */
const PROMOTION_IS_HEARD_MS = 1_500;

/** Called when `server` leaves recovery. */
export function exemptUnheard(world: World, server: Server): void {
  const operation = server.panel?.context.memory.operation ?? null;
  if (operation?.state !== 'running') return;
  const beganMs = world.time.nowMs - (server.machine.wallMs() - Date.parse(operation.started_at));
  // Main's permission has run out. This server knows that, and shuts its PostgreSQL again, unless its panel hangs.
  if (
    membershipOf(server)?.handover?.side === 'candidate' &&
    server.panel?.process.state === 'running' &&
    world.time.nowMs - server.postgres.promotionBeganMs > GRANT_VALID_MS
  ) {
    server.saidToBeOff = null;
    server.exemptUntilMs = world.time.nowMs + SHUT_WITHOUT_DISK_MS;
  }
  const askedMs = operation.kind === 'emergency_promotion' ? beganMs - LOOKS_BEFORE_MS : beganMs;
  // An admin's choice also ends the wait for a silent candidate: main then rolls its planned change back.
  const isByChoice =
    server.isChosen && (operation.kind === 'emergency_promotion' || membershipOf(server)?.handover?.side === 'main');
  const others = world.servers.filter((other) => other !== server);
  for (const other of others) {
    const isDisturbed = world.network.lossRate > 0 || undisturbedSinceMs(world, server, other) >= askedMs;
    const couldTell = others.filter((third) => hears(world, server, third));
    const isKnown = couldTell.some((third) => third === other || hears(world, third, other));
    // It is shut before this server is promoted.
    if (!isDisturbed && hears(world, server, other)) other.saidToBeOff = null;
    // An admin chose this server and said that the other one is off. That one may have taken a change back since then.
    const isSaidToBeOff = isByChoice && (isDisturbed || !hears(world, server, other));
    if (isSaidToBeOff) other.saidToBeOff = other.postgres.incarnation;
    // This main has returned, and nobody who answers it can know that an admin has chosen another one.
    const isUnheard =
      operation.kind === 'resume_main' &&
      other.isChosen &&
      (isDisturbed || !isKnown || other.gotSecretMs >= beganMs - ASKS_BEFORE_MS);
    // An admin chose this server and then that one, whose panel has not been heard since its promotion.
    const { promotedMs } = other.postgres;
    const isHeard =
      isKnown &&
      undisturbedSinceMs(world, server, other) < promotedMs &&
      world.time.nowMs - promotedMs > PROMOTION_IS_HEARD_MS;
    const isOvertaken = other.isChosen && promotedMs > beganMs && !isHeard;
    if ((isUnheard || isOvertaken) && other.postgres.state === 'writable') {
      server.saidToBeOff = server.postgres.incarnation;
    }
  }
}

/** So long a panel needs to notice that PostgreSQL takes writes, and to shut it. */
const SHUT_AGAIN_MS = 1_000;

/**
 * Called when a panel ends or hangs. If its PostgreSQL was promoted a moment ago, the panel had no time to shut it. Without an arbiter, there
 * is no guard that does this.
 */
export function exemptWithoutPanel({ arbiter, time }: World, server: Server): void {
  const { postgres } = server;
  if (arbiter === null && time.nowMs - postgres.promotedMs < SHUT_AGAIN_MS) server.saidToBeOff = postgres.incarnation;
}

function hears({ network }: World, one: Server, other: Server): boolean {
  const answers = other.machine.state === 'running' && other.panel?.process.state === 'running';
  return answers && network.isConnected(one.id, other.id) && knowsSecretOf(other, one);
}

/** A server refuses calls that are signed with a secret which it has not received yet. */
export function knowsSecretOf(server: Server, caller: Server): boolean {
  const [membership, secret] = [membershipOf(server), membershipOf(caller)?.secret];
  if (membership === null || secret === undefined) return true;
  const former = formerSecrets(membership).map((known) => known.secret);
  return [membership.secret, membership.next_secret, ...former].includes(secret);
}

/** Returns until when a disk that hangs keeps this server from writing the caller's new secret (docs/safety.md#leavers). 0: it does not. */
export function secretWaitsUntilMs(server: Server, caller: Server): number {
  const { diskHangsUntilMs, gotSecretMs } = server;
  return !knowsSecretOf(server, caller) || gotSecretMs >= diskHangsUntilMs ? diskHangsUntilMs : 0;
}

/** Records in `gotSecretMs` when this server receives a new secret. */
export function noteNewSecrets({ time }: World, server: Server, nodeFile: NodeFilePort): void {
  let rotation = nodeFile.get().membership?.rotation.number;
  nodeFile.onChange(({ membership }) => {
    if (membership?.rotation.number !== rotation) server.gotSecretMs = time.nowMs;
    rotation = membership?.rotation.number;
  });
}
