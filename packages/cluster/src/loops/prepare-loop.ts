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

/** Calls `prepare` each time the database has become writable. Repeats the call until it succeeds. */
export function createPrepareTask(
  parts: Pick<Ports, 'database' | 'nodeFile' | 'log'> & { readonly roles: Pick<RoleState, 'view'> },
  prepare: ServerParts['prepare'],
): Task {
  // A promotion writes before it opens the gate, for example to skip invoice numbers. No index may keep it from that.
  const mayBlockWrites = (): boolean => parts.roles.view().gateShutBy === null;
  let prepared = false;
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
    tick: async () => {
      if (prepared || parts.database.view().state !== 'writable') return;
      try {
        prepared = (await prepare(mayBlockWrites)) === 'done';
      } catch (error) {
        if (!(error instanceof Fault)) throw error;
        parts.log.warn({ code: error.code, reason: error.message }, 'the database could not be prepared yet');
      }
    },
    run(ticks, wake) {
      wakeLoop = wake;
      return ticks();
    },
  };
}
