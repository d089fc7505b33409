/**
 * Prepares the database each time it becomes writable: creates tables, roles and the first admin. Does nothing while the
 * database is in recovery.
 */
import type { Ports } from '../ports/ports.ts';
import { Fault } from '@proxpanel/contracts/fault';
import type { RoleState } from '../state/role-state.ts';
import type { ServerParts } from './loop.ts';
import type { Task } from './service.ts';

const PREPARED_MS = 60_000;
/** Each attempt at a slow migration blocks writes, and the panel works without its indexes. */
const RETRY_SLOW_MS = 600_000;

/** Calls `prepare` each time the database has become writable. Repeats the call until it succeeds. */
export function createPrepareTask(
  parts: Pick<Ports, 'clock' | 'database' | 'nodeFile' | 'log'> & {
    readonly roles: Pick<RoleState, 'view' | 'onChange'>;
  },
  prepare: ServerParts['prepare'],
): Task {
  let prepared = false;
  let retryAtMs = Infinity;
  let slowFailure: Fault | undefined;
  let wakeLoop: (() => void) | undefined;
  const forget = (): void => {
    if (prepared) wakeLoop?.();
    prepared = false;
  };
  // In a join, main sends a new password for the panel's PostgreSQL role. Set this password in the local database at once,
  // because the panel uses that database until the clone replaces it.
  let password = parts.nodeFile.get().panel_database?.password;
  parts.nodeFile.onChange((file) => {
    if (file.panel_database?.password !== password) forget();
    password = file.panel_database?.password;
  });
  parts.database.onChange((view) => {
    if (view.state !== 'writable') forget();
  });
  return {
    pauseMs: (intervalMs) => (prepared ? PREPARED_MS : intervalMs),
    failure: () => (parts.database.view().state === 'writable' ? slowFailure : undefined),
    tick: async (signal) => {
      if (prepared && parts.clock.steadyMs() < retryAtMs) return;
      if (parts.database.view().state !== 'writable') return;
      [prepared, retryAtMs, slowFailure] = [false, Infinity, undefined];
      const slow = watchGate(parts.roles, signal);
      try {
        prepared = (await prepare(slow.allow)) === 'done';
      } catch (error) {
        if (!(error instanceof Fault) || !slow.wasAllowed() || parts.database.view().state !== 'writable') throw error;
        parts.log.warn({ code: error.code, reason: error.message }, 'the database could not be prepared yet');
        slowFailure = error;
        // The rest was prepared before it. A lock that could not be had has cost little, and is tried at the next tick.
        prepared = true;
        retryAtMs = error.code === 'BUSY' ? 0 : parts.clock.steadyMs() + RETRY_SLOW_MS;
      } finally {
        slow.stop();
      }
    },
    run(ticks, wake) {
      wakeLoop = wake;
      return ticks();
    },
  };
}

/**
 * Allows a slow migration only while the gate is open. A promotion writes before it opens the gate, for example to skip invoice
 * numbers, and a switchover waits for open transactions.
 */
function watchGate(roles: Pick<RoleState, 'view' | 'onChange'>, signal: AbortSignal) {
  const shut = new AbortController();
  const isOpen = (): boolean => roles.view().gateShutBy === null;
  let wasAllowed = false;
  return {
    allow: (): AbortSignal | null => {
      if (!isOpen() || signal.aborted || shut.signal.aborted) return null;
      wasAllowed = true;
      return AbortSignal.any([signal, shut.signal]);
    },
    wasAllowed: (): boolean => wasAllowed,
    stop: roles.onChange(() => {
      if (!isOpen()) shut.abort();
    }),
  };
}
