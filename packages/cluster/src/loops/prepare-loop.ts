/**
 * Prepares the database each time it becomes writable: creates tables, roles and the first admin. Does nothing while the
 * database is in recovery.
 */
import type { Ports } from '../ports/ports.ts';
import { Fault } from '@proxpanel/contracts/fault';
import type { Task } from './service.ts';

/** Calls `prepare` each time the database has become writable. Repeats the call until it succeeds. */
export function createPrepareTask(
  parts: Pick<Ports, 'database' | 'nodeFile' | 'log'>,
  prepare: () => Promise<void>,
): Task {
  let prepared = false;
  // In a join, main sends a new password for the panel's PostgreSQL role. Set this password in the local database at once,
  // because the panel uses that database until the clone replaces it.
  let password = parts.nodeFile.get().panel_database?.password;
  parts.nodeFile.onChange((file) => {
    if (file.panel_database?.password !== password) prepared = false;
    password = file.panel_database?.password;
  });
  parts.database.onChange((view) => {
    if (view.state !== 'writable') prepared = false;
  });
  return {
    tick: async () => {
      if (prepared || parts.database.view().state !== 'writable') return;
      try {
        await prepare();
        prepared = true;
      } catch (error) {
        if (!(error instanceof Fault)) throw error;
        parts.log.warn({ code: error.code, reason: error.message }, 'the database could not be prepared yet');
      }
    },
  };
}
