/** Main's own preflight for a planned change (docs/safety.md#preflight). */
import type { ShutdownChecks } from '../ports/postgres-ports.ts';
import { evaluateStop } from '../ports/shared/evaluate-stop.ts';
import type { SwitchoverContext } from './context.ts';

/**
 * Checks whether main's PostgreSQL can go into recovery. If the planned change would stop PostgreSQL for this, also checks
 * what a stop would wait for. A demotion (recovery without a stop) waits for none of this, but at a shutdown the stop follows.
 */
export async function checkForShutdown(context: SwitchoverContext): Promise<ShutdownChecks> {
  const checks = await context.replication.checkForShutdown();
  if (wayToShut(context) === 'demote' && context.memory.shutdown === null) return checks;
  const ofStop = evaluateStop(checks.hindrances);
  return {
    ...checks,
    refusals: [...checks.refusals, ...ofStop.refusals],
    warnings: [...checks.warnings, ...ofStop.warnings],
  };
}

/**
 * Returns how a planned change would end this main's writes (docs/safety.md#control): `stop` if the panel can stop and start
 * PostgreSQL, and its disk has room for the checkpoint of a stop. Otherwise `demote`, as during a shutdown, when systemd does
 * not start root's helper.
 */
export function wayToShut({ postgresControl, memory }: SwitchoverContext): 'stop' | 'demote' {
  return postgresControl.kind === null || memory.noRoom !== null || memory.shutdown !== null ? 'demote' : 'stop';
}
