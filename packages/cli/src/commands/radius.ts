/** `proxpanel-cluster radius`: writes or refreshes this server's FreeRADIUS configuration (docs/radius-setup.md). */
import { resolve } from 'node:path';
import { clock } from '../clock.ts';
import type { Terminal } from '../terminal.ts';
import { Fault } from '@proxpanel/contracts/fault';
import type { RadiusLayout } from '@proxpanel/adapters/radius/recognise-configuration';
import type { Environment } from '@proxpanel/adapters/environment/environment';
import { port as portSchema } from '@proxpanel/adapters/environment/shapes';
import {
  findAccount,
  openConfigurationDirectory,
  withDirectoryLock,
  writeConfiguration,
  type Account,
} from '@proxpanel/adapters/host/account-files';
import { findRadiusService } from '@proxpanel/adapters/radius/setup/radius-service';
import { endChange, mergeEdits, writeServiceFile } from '../radius-setup/configuration-directory.ts';
import { findDirectory, findMachineDirectory } from '../radius-setup/find-directory.ts';
import { ACCOUNT_NAME, generateFiles, openSpool } from '../radius-setup/generate.ts';
import { membersKey, standingOf } from '../radius-setup/membership.ts';
import { reconcileRadius } from '../radius-setup/reconcile.ts';
import { readPanelsNodeFile, readState, saveRecord } from '../radius-setup/record.ts';
import { findLogReader, shareRejectLog } from '../radius-setup/share-reject-log.ts';

const ACTIONS = ['refresh', 'members', 'on', 'off'] as const;

export interface RadiusOptions extends Partial<Record<(typeof ACTIONS)[number] | 'force', boolean>> {
  readonly directory?: string;
  readonly spool: string;
  readonly port: string;
  readonly accountingPort?: string;
}

/** Returns what is wrong with this choice of options, or null. `isGiven` is false for an option that has its default. */
export function findRadiusMisuse(isGiven: (option: string) => boolean): string | null {
  const [action, other] = ACTIONS.filter(isGiven);
  if (action === undefined)
    return isGiven('directory') ? null : 'give --directory, --refresh, --members, --on or --off';
  if (other !== undefined) return `--${action} cannot be used with --${other}`;
  return ['spool', 'port', 'accountingPort'].some(isGiven) ? `--${action} keeps the present ports and spool` : null;
}

/** @throws Fault NOT_AVAILABLE without PANEL_ENCRYPTION_KEY; INVALID_REQUEST for a port or a path; HOST_FAULT. */
export async function runRadius(environment: Environment, terminal: Terminal, options: RadiusOptions): Promise<void> {
  const isRoot = process.getuid?.() === 0;
  const owner = isRoot ? await findAccount(ACCOUNT_NAME) : null;
  const action = ACTIONS.find((name) => options[name] === true);
  // Says clearly if the panel was never started.
  await readPanelsNodeFile(environment.stateDir);
  const path = options.directory === undefined ? await findDirectory(environment) : resolve(options.directory);
  if (path === null) {
    if (action === 'on')
      throw new Fault('NOT_AVAILABLE', 'RADIUS is not set up here. Repeat proxpanel-setup with --radius.');
    terminal.say('RADIUS is not set up here: nothing was changed.');
  } else if (action === undefined) {
    await writeAll(environment, terminal, layoutOf(path, options), owner);
    if (isRoot && owner === null)
      terminal.say(`There is no user ${ACCOUNT_NAME} here yet: run this again after FreeRADIUS was installed.`);
  } else {
    const job = { environment, terminal, directory: { path, owner }, action, force: options.force === true };
    await withDirectoryLock(path, () => reconcileRadius(job));
  }
}

/** Writes the configuration with the ports and the spool that the admin has named. Starts nothing. */
async function writeAll(
  environment: Environment,
  terminal: Terminal,
  layout: RadiusLayout,
  owner: Account | null,
): Promise<void> {
  const { directory: path, spoolDirectory } = layout;
  const { nodeFile, record } = await readState(environment.stateDir);
  const logReader = await findLogReader(environment.stateDir, owner);
  const generated = generateFiles(environment, nodeFile, layout, owner, logReader);
  await openConfigurationDirectory(path, owner);
  await openSpool(spoolDirectory, owner);
  await shareRejectLog(spoolDirectory, owner, logReader);
  await withDirectoryLock(path, async () => {
    const { files, conflicts } = await mergeEdits(path, generated);
    const written = await writeConfiguration(path, files, owner);
    // Last: the container starts FreeRADIUS when it finds this file.
    written.push(...(await writeServiceFile({ path, owner }, generated)));
    await endChange({ path, owner });
    // A copy in another directory is not what FreeRADIUS runs.
    if (((await findMachineDirectory(environment)) ?? path) === path) {
      await saveRecord(environment.stateDir, layout, {
        is_on: await (await findRadiusService(path, owner)).isOn(),
        membership: record?.membership ?? (standingOf(nodeFile) === 'member' ? 'member' : 'none'),
        members_key: membersKey(nodeFile),
        problem: null,
        started_ms: written.length === 0 ? record?.started_ms : clock.nowMs(),
      });
    }
    for (const name of conflicts) terminal.say(`Your edits of ${name} are now only in ${name}.edited.`);
    if (written.length === 0) terminal.say(`${path} is as it should be: nothing was changed.`);
    else terminal.say(`${path} was written (${written.join(', ')}): restart FreeRADIUS.`);
  });
}

function layoutOf(directory: string, { spool, port, accountingPort }: RadiusOptions): RadiusLayout {
  const authenticationPort = portOf(port, '--port');
  return {
    directory,
    spoolDirectory: resolve(spool),
    authenticationPort,
    accountingPort: portOf(accountingPort ?? String(authenticationPort + 1), '--accounting-port'),
  };
}

function portOf(text: string, option: string): number {
  const result = portSchema.safeParse(text);
  if (result.success) return result.data;
  throw new Fault('INVALID_REQUEST', `${option} must be a port from 1 to 65535.`);
}
