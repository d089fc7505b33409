/** Finds the command that lets a stopped replay of WAL go on. The panel repairs some stopped replays itself. */
import { sqlCommand } from '@proxpanel/contracts/messages/host-commands';
import type { ObservingContext } from './context.ts';
import type { ReplayFacts } from '../ports/postgres-ports.ts';

/**
 * Returns the last known state of the replay. `remedy` is the command for an admin; null when this panel can repair the replay
 * itself. Returns null when the state is not known yet, or PostgreSQL is not in recovery.
 */
export function replayFacts(context: ObservingContext): ReplayFacts | null {
  const replay = context.memory.positions?.replay ?? null;
  if (replay === null || replay.state === 'runs') return replay;
  return { ...replay, remedy: canRaiseSettings(context) ? null : replayRemedy(context) };
}

/** Returns whether this panel can itself repair a replay that was stopped by a setting. */
export function canRaiseSettings({ postgresControl, memory }: ObservingContext): boolean {
  return postgresControl.kind !== null && (memory.positions?.replay?.lowerSettings.length ?? 0) > 0;
}

/** Returns the command, for a root shell, that lets the replay go on; null while the replay runs. */
export function replayRemedy(context: ObservingContext): string | null {
  const replay = context.memory.positions?.replay ?? null;
  if (replay === null || replay.state === 'runs') return null;
  const { commands } = context.own;
  if (replay.state === 'paused_by_hand') return sqlCommand(commands, 'SELECT pg_wal_replay_resume()');
  if (replay.lowerSettings.length === 0) return commands.restart_postgres;
  const raise = replay.lowerSettings.map(({ name, mains }) => `ALTER SYSTEM SET ${name} = ${String(mains)}`);
  return `${sqlCommand(commands, ...raise)} && ${commands.restart_postgres}`;
}
