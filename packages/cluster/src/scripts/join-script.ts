/**
 * Says how an admin runs the generated script, and whether it runs now. With RUN_SCRIPTS, the panel runs the script itself
 * (docs/settings.md#environment).
 */
import { basename } from 'node:path';
import { errorFields } from '@proxpanel/contracts/defect';
import { Fault, messageOf } from '@proxpanel/contracts/fault';
import type { OwnServer } from '../ports/own-server.ts';
import type { ScriptsContext } from './context.ts';

export const SETUP_SCRIPT_NAME = 'setup_replica.sh';

/** Returns the command with which an admin runs the script. */
export function scriptCommand({ scriptRunner = 'bash', commands }: ScriptServer, path: string): string {
  // In the container, the program finds the script by its name.
  if (commands.installed_by === 'docker') return `${commands.in_postgres}proxpanel-script ${basename(path)}`;
  return `${scriptRunner} ${path}`;
}

type ScriptServer = Pick<OwnServer, 'scriptRunner' | 'commands'>;

/** A clone of a large database over a slow connection takes hours. If it takes more than a day, something is wrong. */
const SCRIPT_LIMIT_MS = 24 * 3_600_000;

/**
 * Call this before a new script is made. The new script gets new tokens. A script that is still running has the old tokens,
 * and could not report its progress any more.
 *
 * @throws Fault BUSY while the panel runs a script.
 */
export function refuseWhileScriptRuns({ memory }: Pick<ScriptsContext, 'memory'>): void {
  if (memory.isScriptRunning) throw new Fault('BUSY', 'The script runs on this server now; wait until it has ended.');
}

/**
 * Starts the script and returns at once. The script reports its phases over HTTP, in the same way as when an admin runs it.
 */
export function startScript(context: ScriptsContext, path: string): void {
  const name = basename(path);
  context.memory.isScriptRunning = true;
  context.memory.standingFaults.delete('setup_script');
  context.host
    .runScript(path, [], context.clock.timeout(SCRIPT_LIMIT_MS))
    .then((exitCode) => {
      context.log.info({ exit_code: exitCode }, `${name} ended`);
    })
    .catch((error: unknown) => {
      context.memory.standingFaults.set('setup_script', `${name} could not be run: ${messageOf(error)}`);
      context.log.error(errorFields(error), `${name} could not be run`);
    })
    .finally(() => {
      context.memory.isScriptRunning = false;
    });
}
