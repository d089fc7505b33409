/** Keeps FreeRADIUS' configuration current, at the panel's start and at each change of members (docs/radius-setup.md). */
import { execFile } from 'node:child_process';
import { realpathSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import type { Task } from '@proxpanel/cluster/loops/service';
import type { Ports } from '@proxpanel/cluster/ports/ports';
import { panelCommand } from '@proxpanel/contracts/messages/host-commands';
import { findDirectory } from '@proxpanel/cli/radius-setup/find-directory';
import { membersKey } from '@proxpanel/cli/radius-setup/membership';
import { givenVariables, type Environment } from '@proxpanel/adapters/environment/environment';
import { commandsOfHost } from '@proxpanel/adapters/environment/own-server';
import { readRadiusRecord, writeRadiusRecord } from '@proxpanel/adapters/radius/setup/installation';
import { runChecked } from '@proxpanel/adapters/host/run-program';

const RETRY_MS = 15_000;
const LIMIT_MS = 600_000;

export function createRadiusFollower(
  environment: Environment,
  ports: Pick<Ports, 'log' | 'nodeFile'>,
  run: typeof runCommand = runCommand,
): Task {
  let followed: string | null = null;
  let isFirst = true;
  let hasFailed = false;
  return {
    pauseMs: (intervalMs) => (hasFailed ? RETRY_MS : intervalMs),
    async tick(signal) {
      hasFailed = true;
      const members = membersKey(ports.nodeFile.get());
      if (members !== followed) {
        // A failed update is not repeated, because each try may restart FreeRADIUS.
        const option = isFirst ? '--refresh' : '--members';
        isFirst = false;
        // The command reads node.json itself. If an address changes and changes back meanwhile, it may have read the other one.
        const seen = new Set([members]);
        const stopWatching = ports.nodeFile.onChange((file) => void seen.add(membersKey(file)));
        followed = null;
        const said = await run(environment, option, signal).finally(stopWatching);
        if (said === null) await reportUnreachable(environment, members);
        else ports.log.info({ output: said.trim() }, "FreeRADIUS' configuration was checked");
        if (seen.size === 1) followed = members;
      }
      hasFailed = false;
    },
  };
}

/** In a process of its own, because the command changes its user and blocks. Returns null if it finds no configuration. */
async function runCommand(environment: Environment, option: string, signal: AbortSignal): Promise<string | null> {
  if (commandsOfHost(environment).installed_by === 'debian' && environment.postgresAgent !== null) {
    // Only root may write there. Updates are the task of the package's script.
    return runChecked([environment.postgresAgent, 'radius-members'], { timeoutMs: LIMIT_MS, signal });
  }
  if ((await findDirectory(environment)) === null) return null;
  const program = join(dirname(realpathSync(process.argv[1] ?? '')), 'cli.js');
  const options = { env: givenVariables(), timeout: LIMIT_MS, signal };
  return (await promisify(execFile)(process.execPath, [program, 'radius', option], options)).stdout;
}

/** A panel that has neither root's rights nor its agent cannot enter FreeRADIUS' directory. The status then asks the admin. */
async function reportUnreachable(environment: Environment, members: string): Promise<void> {
  const record = await readRadiusRecord(environment.stateDir);
  if (record === null || record.members_key === members) return;
  const command = panelCommand(commandsOfHost(environment), 'radius --refresh');
  const problem = `The members have changed, but the panel cannot reach FreeRADIUS' configuration. Run this as root, with its --directory: ${command}`;
  await writeRadiusRecord(environment.stateDir, { ...record, problem });
}
