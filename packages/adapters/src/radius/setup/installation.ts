/** STATE_DIR/radius.json: what the panel knows of this server's FreeRADIUS, whose configuration it may not be able to read. */
import { readFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { z } from 'zod';
import { Fault } from '@proxpanel/contracts/fault';
import { refuseNewerFormat } from '@proxpanel/contracts/stored-format';
import { writeFileAtomically } from '../../host/state/atomic-file.ts';
import { orNull } from '../../host/state/state-directory.ts';

const NAME = 'radius.json';

const recordSchema = z.object({
  format: z.literal(1),
  directory: z.string(),
  spool_directory: z.string(),
  authentication_port: z.int(),
  accounting_port: z.int(),
  is_on: z.boolean(),
  /** `departed`: FreeRADIUS was turned off because this server left its cluster. */
  membership: z.enum(['none', 'member', 'departed']),
  /** The members that the configuration has, for comparison only. */
  members_key: z.string().optional(),
  problem: z.string().nullable(),
  /** When FreeRADIUS was last configured or turned on, in ms since 1970. It needs a moment to answer then. */
  started_ms: z.number().optional(),
});
export type RadiusRecord = z.infer<typeof recordSchema>;

export interface RadiusInstallation {
  readonly directory: string;
  /** Everybody may list it. Only FreeRADIUS may read its files, and the panel the reject log. */
  readonly spoolDirectory: string;
  readonly authenticationPort: number;
  readonly accountingPort: number;
  /** False: turned off on purpose, by an admin or because this server has left its cluster. */
  readonly isOn: boolean;
  /** Why FreeRADIUS still has the configuration of an earlier version; null: it is current. */
  readonly problem: string | null;
  readonly startedMs: number | null;
}

/**
 * Returns null if RADIUS is not set up here, or if FreeRADIUS runs with the admin's own configuration.
 *
 * @throws Fault HOST_FAULT for a damaged file.
 */
export async function readRadiusInstallation(stateDir: string): Promise<RadiusInstallation | null> {
  const record = await readRadiusRecord(stateDir);
  if (record === null) return null;
  const unit = await readUnitDirectories();
  if (unit.serviceFile === record.directory && unit.configuration !== record.directory) return null;
  return {
    directory: record.directory,
    spoolDirectory: record.spool_directory,
    authenticationPort: record.authentication_port,
    accountingPort: record.accounting_port,
    isOn: record.is_on,
    problem: record.problem,
    startedMs: record.started_ms ?? null,
  };
}

/** @throws Fault HOST_FAULT for a damaged file. */
export async function readRadiusRecord(stateDir: string): Promise<RadiusRecord | null> {
  const path = join(stateDir, NAME);
  const text = await orNull(readFile(path, 'utf8'), 'ENOENT');
  if (text === null) return null;
  try {
    const content: unknown = JSON.parse(text);
    refuseNewerFormat(path, content, recordSchema.shape.format.value);
    return recordSchema.parse(content);
  } catch (error) {
    if (error instanceof Fault) throw error;
    throw new Fault('HOST_FAULT', `${path} is damaged. Delete it, and restart the panel.`, { cause: error });
  }
}

export function writeRadiusRecord(stateDir: string, record: RadiusRecord): Promise<void> {
  return writeFileAtomically(join(stateDir, NAME), `${JSON.stringify(record, null, 2)}\n`, 0o600);
}

/** Returns the directories that root has named for Debian's unit: that of `-d`, and that of PGSERVICEFILE. */
export async function readUnitDirectories(): Promise<{ configuration: string | null; serviceFile: string | null }> {
  const text = (await orNull(readFile('/etc/default/freeradius', 'utf8'), 'ENOENT', 'EACCES')) ?? '';
  const find = (name: string, pattern: RegExp): string | null => {
    const line = text.split('\n').findLast((each) => each.trimStart().startsWith(`${name}=`));
    const path = pattern.exec(line ?? '')?.[1];
    return path === undefined ? null : resolve(path);
  };
  return {
    configuration: find('FREERADIUS_OPTIONS', /-d\s*(\/[\w./-]+)/),
    serviceFile: find('PGSERVICEFILE', /(\/[\w./-]+)\/pg_service\.conf/),
  };
}
