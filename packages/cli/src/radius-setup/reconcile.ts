/** Brings an existing RADIUS installation in line with the cluster's members and with this version (docs/radius-setup.md). */
import { clock } from '../clock.ts';
import type { Terminal } from '../terminal.ts';
import { Fault, messageOf } from '@proxpanel/contracts/fault';
import { panelCommand } from '@proxpanel/contracts/messages/host-commands';
import type { ConfigurationFile } from '@proxpanel/adapters/radius/radius-settings';
import type { Environment } from '@proxpanel/adapters/environment/environment';
import { commandsOfHost } from '@proxpanel/adapters/environment/own-server';
import { findRadiusService, type RadiusService } from '@proxpanel/adapters/radius/setup/radius-service';
import { readPresentLayout, writeServiceFile, type ConfigurationDirectory } from './configuration-directory.ts';
import { generateFiles, openSpool } from './generate.ts';
import { followStanding, membersKey, standingOf } from './membership.ts';
import { readState, saveRecord } from './record.ts';
import { findLogReader, shareRejectLog } from './share-reject-log.ts';
import { asOwner, updateConfiguration } from './update-configuration.ts';

export interface Reconciliation {
  readonly environment: Environment;
  readonly terminal: Terminal;
  readonly directory: ConfigurationDirectory;
  /** `members` and `off` write only pg_service.conf. */
  readonly action: 'members' | 'refresh' | 'on' | 'off';
  readonly force: boolean;
}

/**
 * The caller holds the directory's lock.
 *
 * @throws Fault HOST_FAULT if the configuration stays old; all else is done then. NOT_AVAILABLE.
 */
export async function reconcileRadius(job: Reconciliation): Promise<void> {
  const { environment, terminal, directory, action } = job;
  const { path, owner } = directory;
  const layout = await asOwner(directory, () => readPresentLayout(path));
  if (layout === null)
    throw new Fault('NOT_AVAILABLE', `${path}/servers.conf is missing, or names no ports and spool.`);
  const { nodeFile, record } = await readState(environment.stateDir);
  const service = await findRadiusService(path, owner);
  const wasOn = await service.isOn();
  const followed = followStanding(record?.membership ?? 'none', standingOf(nodeFile), wasOn);
  const { isOn, standing } = obeyAdmin(job, service, followed);

  // First: without the other members, the spool would drain into a database that is no longer the cluster's.
  if (wasOn && !isOn) await service.turn?.(false);
  const logReader = await findLogReader(environment.stateDir, owner);
  const generated = generateFiles(environment, nodeFile, layout, owner, logReader);
  await asOwner(directory, () => writeServiceFile(directory, generated));
  const updates = action === 'refresh' || action === 'on';
  const problem = updates
    ? await update(job, service, generated, layout.spoolDirectory, logReader).catch(messageOf)
    : (record?.problem ?? null);
  let startedMs = record?.started_ms;
  try {
    if (action === 'on' || (isOn && !wasOn)) {
      // A start that fails is a fault at once.
      startedMs = undefined;
      await service.turn?.(true);
      startedMs = clock.nowMs();
    }
  } finally {
    await saveRecord(environment.stateDir, layout, {
      is_on: await service.isOn(),
      membership: standing,
      members_key: membersKey(nodeFile),
      problem,
      started_ms: startedMs,
    });
  }
  terminal.say(describeState(environment, service, isOn));
  if (updates && problem !== null) throw new Fault('HOST_FAULT', problem);
}

type Wanted = ReturnType<typeof followStanding>;

function obeyAdmin({ action, directory }: Reconciliation, service: RadiusService, followed: Wanted): Wanted {
  if (action !== 'on' && action !== 'off') return followed;
  if (service.turn === null) {
    throw new Fault(
      'NOT_AVAILABLE',
      `The service freeradius does not run ${directory.path}, so start or stop FreeRADIUS yourself.`,
    );
  }
  return { isOn: action === 'on', standing: followed.standing === 'member' ? 'member' : 'none' };
}

function describeState(environment: Environment, service: RadiusService, isOn: boolean): string {
  if (service.turn === null) {
    return isOn ? 'FreeRADIUS has the addresses of all members.' : 'This server has left its cluster: stop FreeRADIUS.';
  }
  return isOn
    ? 'RADIUS is on.'
    : `RADIUS is off. To turn it on: ${panelCommand(commandsOfHost(environment), 'radius --on')}`;
}

/** Returns why the configuration stays old, with the remedy; null if it is current. */
async function update(
  { environment, terminal, directory, force }: Reconciliation,
  service: RadiusService,
  generated: readonly ConfigurationFile[],
  spool: string,
  logReader: number | null,
): Promise<string | null> {
  await asOwner(directory, () => openSpool(spool, directory.owner));
  // After the restart, because a FreeRADIUS with an earlier configuration closes the log again with each line.
  const outcome = await updateConfiguration(directory, generated, service, force).finally(() =>
    shareRejectLog(spool, directory.owner, logReader),
  );
  const refresh = panelCommand(commandsOfHost(environment), 'radius --refresh');
  switch (outcome.kind) {
    case 'current':
      return null;
    case 'updated':
      terminal.say(`${directory.path} was updated${service.turn === null ? ': restart FreeRADIUS' : ''}.`);
      for (const name of outcome.conflicts) terminal.say(`Your edits of ${name} are now only in ${name}.edited.`);
      return null;
    case 'conflict':
      return `FreeRADIUS keeps its old configuration, because hand edits in ${directory.path} (${outcome.conflicts.join(', ')}) conflict with the new one. To set them aside: ${refresh} --force`;
    case 'refused':
      return `FreeRADIUS keeps its old configuration, because it refused the new one (${outcome.reason}). Correct that, and run: ${refresh}`;
  }
}
