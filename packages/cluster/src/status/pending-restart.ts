/** The settings that wait for a restart of PostgreSQL. */
import { restartUnderHold } from '@proxpanel/contracts/messages/host-commands';
import { loweredSettingsIn, putBackCommand } from '../observing/lowered-settings.ts';
import type { SettingPending } from '../ports/postgres-ports.ts';
import { configuredRole, otherPeers } from '../state/membership.ts';
import type { StatusContext } from './context.ts';

/** Lower settings matter only with standby.signal: a standby refuses to start with them. */
export function loweredSettings({ memory }: StatusContext): SettingPending[] {
  return memory.standbySignal === true ? loweredSettingsIn(memory.pendingRestart) : [];
}

/** Returns null if no setting waits. */
export function restartCommand(context: StatusContext): string | null {
  return context.memory.pendingRestart.length === 0 ? null : safeRestartCommand(context);
}

/** Returns a restart that causes no failover. */
export function safeRestartCommand(context: StatusContext): string {
  const { commands } = context.own;
  const { membership } = context.nodeFile.get();
  // A main without a secondary needs no hold: no server could take over.
  const isMain = membership?.is_active === true && configuredRole(membership) === 'main';
  const restart = isMain && otherPeers(membership).length > 0 ? restartUnderHold(commands) : commands.restart_postgres;
  const putBack = putBackCommand(commands, loweredSettings(context));
  return putBack === null ? restart : `${putBack} && ${restart}`;
}
