/**
 * Finds settings that the next restart of PostgreSQL would lower. In a cluster, every PostgreSQL starts as a standby, also
 * main's (docs/safety.md#fail-safe). A standby does not start if such a setting is lower than it was when its WAL was
 * written. So main would stay down after that restart.
 */
import { sqlCommand, type HostCommands } from '@proxpanel/contracts/messages/host-commands';
import type { Problem } from '@proxpanel/failover/health/component-facts';
import type { PostgresLimits } from '@proxpanel/contracts/cluster/peer';
import { inTurn, say } from '@proxpanel/contracts/messages/say';
import type { SettingPending } from '../ports/postgres-ports.ts';

const needed: Readonly<Record<keyof PostgresLimits, true>> = {
  max_connections: true,
  max_worker_processes: true,
  max_wal_senders: true,
  max_prepared_transactions: true,
  max_locks_per_transaction: true,
};

export function loweredSettingsIn(pending: readonly SettingPending[]): SettingPending[] {
  return pending.filter(({ name, wanted, running }) => name in needed && Number(wanted) < Number(running));
}

/** Returns the command that restores the running values; null when no setting would be lowered. */
export function putBackCommand(commands: HostCommands, lowered: readonly SettingPending[]): string | null {
  const statements = lowered.map(({ name, running }) => `ALTER SYSTEM SET ${name} = ${running}`);
  return statements.length === 0 ? null : sqlCommand(commands, ...statements);
}

export function loweredProblem(commands: HostCommands, lowered: readonly SettingPending[]): Problem | null {
  const command = putBackCommand(commands, lowered);
  if (command === null) return null;
  const changes = lowered.map(({ name, running, wanted }) =>
    say('The next restart would lower {name} from {running} to {wanted}.', { name, running, wanted }),
  );
  const why = say(
    'A member of a cluster does not start with less than before. Put it back before PostgreSQL is restarted.',
  );
  return { message: inTurn(...changes), remedy: why, command };
}
