/** Starts and ends machines and panels. */
import { exemptWithoutPanel } from '../exempt-unheard.ts';
import { startPanel } from '../panel/start-panel.ts';
import { WRITE_BYTES } from '../postgres/traffic.ts';
import { isMain } from './admin.ts';
import { FENCE_LIMIT_MS, GUARD_PERIOD_MS } from './guard.ts';
import { killRedis } from './redis.ts';
import { serverOf, type Server, type World } from './world.ts';

export function endPanel(world: World, server: Server): void {
  exemptWithoutPanel(world, server);
  server.panel?.process.kill();
  server.panel = null;
}

export function hangPanel(world: World, server: Server, forMs: number): void {
  const { panel } = server;
  exemptWithoutPanel(world, server);
  panel?.process.hang();
  world.time.after(forMs, () => panel?.process.goOn());
}

export function cutPower(world: World, server: Server, lostWrites: number): void {
  // Its panel has hung since the promotion, and without an arbiter no guard writes standby.signal. So it comes up writable.
  const isUnattended = world.arbiter === null && server.panel?.process.state !== 'running' && !isMain(server);
  if (isUnattended && !server.postgres.standbySignal) server.isPromotedByHand = true;
  server.machine.cutPower();
  endPanel(world, server);
  server.postgres.kill();
  killRedis(server.redis);
  if (lostWrites > 0) server.postgres.loseWal(lostWrites * WRITE_BYTES);
  server.guard.stop();
}

export function boot(world: World, server: Server): void {
  if (server.machine.state !== 'off' || server.isBroken) return;
  server.machine.boot();
  server.postgres.start();
  server.redis.state = 'up';
  world.time.after(world.config.isCalm ? 1_000 : world.random.between(0, 4_000), () => startPanel(world, server));
}

/** A lease cannot stop a machine that sleeps past its deadline (docs/safety.md#guard). Its guard stops it a moment later. */
export function wake(world: World, { machine, ...server }: Server): void {
  if (machine.state !== 'suspended') return;
  serverOf(world, server.id).exemptUntilMs = world.time.nowMs + 100 + GUARD_PERIOD_MS + FENCE_LIMIT_MS;
  machine.wake();
}
