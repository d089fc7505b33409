/** `proxpanel-cluster backup`: what this server has beside its database (docs/backup.md). */
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { packArchive } from '../archive.ts';
import { formatManifest, MANIFEST_NAME } from '../backup/manifest.ts';
import { refuseClearBackup } from './refuse-clear-backup.ts';
import { decodeEnvFile, formatEnvFile, parseEnvFile, withVariables } from '../env-file.ts';
import { panelVariables, secretVariables, type Variables } from '../variables.ts';
import type { Terminal } from '../terminal.ts';
import { Fault } from '@proxpanel/contracts/fault';
import { readEnvironment, type Environment } from '@proxpanel/adapters/environment/environment';
import { findHooks } from '@proxpanel/adapters/host/hooks/find-hooks';
import { isFileError } from '@proxpanel/adapters/host/state/state-directory';
import { isOurs, LIST_NAME } from '@proxpanel/adapters/host/upload-names';
import { readLocales } from '@proxpanel/adapters/postgres/server/database-locales';
import { findEnvFile, readCliVariables, switchToOwnerOf } from '../cli-environment.ts';
import { clock } from '../clock.ts';
import { withNewFile } from '../new-file.ts';
import { withSuperuser } from '../with-superuser.ts';

/** Writes the archive. The panel may run meanwhile. Faults: HOST_FAULT, also if the file exists already. */
export async function runBackup(terminal: Terminal, path: string, envFile: string | undefined): Promise<void> {
  const variables = readCliVariables(envFile);
  const environment = readEnvironment(variables);
  const { stateDir, uploadsDir } = environment;
  const ownVariables = await settingsText(findEnvFile(envFile), variables);
  await withNewFile(path, async (file) => {
    switchToOwnerOf(stateDir);
    const hooks = (await findHooks(environment.hooksDir)).filter(({ refusal }) => refusal === null);
    const manifest = formatManifest(
      await localesOf(environment, terminal),
      hooks.map(({ name }) => name),
    );
    const files = new Map<string, Uint8Array>([
      [MANIFEST_NAME, Buffer.from(manifest)],
      ['panel.env', Buffer.from(ownVariables)],
      ['node.json', await readFile(join(stateDir, 'node.json'))],
    ]);
    for (const name of await imageNames(uploadsDir)) {
      files.set(`uploads/${name}`, await readFile(join(uploadsDir, name)));
    }
    await refuseClearBackup(environment, path);
    await file.writeFile(await packArchive(files, clock.nowMs()));
  });
  terminal.say(`${path} has this server's variables, node.json and images. It does not have the database.`);
  terminal.say('It contains every key and password of this server: keep it where only admins can read it.');
}

/** Spells each line plainly, because the `restore` of an older panel drops any other. The key may come from the shell. */
async function settingsText(path: string | null, variables: Variables): Promise<string> {
  if (path === null) return formatEnvFile(panelVariables(variables));
  const text = decodeEnvFile(await readFile(path));
  return withVariables(text, { ...secretVariables(variables), ...parseEnvFile(text) });
}

/** The key must be saved even while PostgreSQL is down. */
async function localesOf(environment: Environment, terminal: Terminal): Promise<string[]> {
  try {
    return await withSuperuser(environment, readLocales);
  } catch (error) {
    if (!(error instanceof Fault)) throw error;
    terminal.say(`A restore of this backup cannot check the database's locale. ${error.message}`);
    return [];
  }
}

async function imageNames(directory: string): Promise<string[]> {
  try {
    return (await readdir(directory)).filter((name) => name === LIST_NAME || isOurs(name));
  } catch (error) {
    // This directory is made with the first uploaded image.
    if (isFileError(error, 'ENOENT')) return [];
    throw error;
  }
}
