/**
 * Starts the guard (docs/safety.md#guard) as a unit of systemd of its own. Only the Debian package has this unit. The panel may
 * not start units, so root's program does it (packaging/debian/root-agent.sh).
 */
import type { LogPort } from '@proxpanel/cluster/ports/ports';
import { errorFields } from '@proxpanel/contracts/defect';
import { endOf, runProgram } from '../run-program.ts';
import type { ControlMethod } from './postgres-control.ts';

/** The exit code of root's program for a word that is not on its list. */
const REFUSED = 2;

export interface GuardUnitOptions {
  /** The value of POSTGRES_AGENT. null: there is no such program. */
  readonly agent: string | null;
  readonly control: () => ControlMethod | null;
  readonly log: LogPort;
}

/**
 * Returns a function that asks for the start of the unit. The function returns false if there is no such unit, or if it cannot
 * be started within the limit in ms. true means that the guard will run in a moment, if it can.
 */
export function createGuardUnit({ agent, control, log }: GuardUnitOptions): (limitMs: number) => Promise<boolean> {
  return async (timeoutMs) => {
    const cluster = control();
    if (agent === null || cluster?.kind !== 'pg_ctlcluster') return false;
    const command = [agent, 'guard', cluster.version, cluster.name];
    try {
      const { exitCode, output } = await runProgram(command, {
        timeoutMs,
        signal: new AbortController().signal,
      });
      if (![0, REFUSED].includes(exitCode)) log.warn({ reason: endOf(output) }, "the guard's unit did not start");
      return exitCode === 0;
    } catch (error) {
      log.warn(errorFields(error), "the guard's unit did not start");
      return false;
    }
  };
}
