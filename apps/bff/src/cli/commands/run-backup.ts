/** `proxpanel-cluster backup`: what this server has beside its database (docs/backup.md). */
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { packArchive } from '@proxpanel/care/archive';
import { panelVariables, variablesFile } from '@proxpanel/care/variables';
import type { Terminal } from '@proxpanel/commands/terminal';
import { readEnvironment } from '../../environment/environment.ts';
import { isFileError } from '../../host/state/state-directory.ts';
import { isOurs, LIST_NAME } from '../../host/upload-names.ts';
import { findEnvFile, readCliVariables, switchToOwnerOf } from '../cli-environment.ts';
import { clock } from '../clock.ts';
import { withNewFile } from '../new-file.ts';

/** Writes the archive. The panel may run meanwhile. Faults: HOST_FAULT, also if the file exists already. */
export async function runBackup(terminal: Terminal, path: string, envFile: string | undefined): Promise<void> {
  const variables = readCliVariables(envFile);
  const { stateDir, uploadsDir } = readEnvironment(variables);
  const variablesPath = findEnvFile(envFile);
  const ownVariables =
    variablesPath === null ? variablesFile(panelVariables(variables)) : await readFile(variablesPath);
  await withNewFile(path, async (file) => {
    switchToOwnerOf(stateDir);
    const files = new Map<string, Uint8Array>([
      ['panel.env', Buffer.from(ownVariables)],
      ['node.json', await readFile(join(stateDir, 'node.json'))],
    ]);
    for (const name of await pictureNames(uploadsDir)) {
      files.set(`uploads/${name}`, await readFile(join(uploadsDir, name)));
    }
    await file.writeFile(await packArchive(files, clock.nowMs()));
  });
  terminal.say(`${path} has this server's variables, node.json and pictures. It does not have the database.`);
  terminal.say('It contains every key and password of this server: keep it where only admins can read it.');
}

async function pictureNames(directory: string): Promise<string[]> {
  try {
    return (await readdir(directory)).filter((name) => name === LIST_NAME || isOurs(name));
  } catch (error) {
    // This directory is made with the first uploaded picture.
    if (isFileError(error, 'ENOENT')) return [];
    throw error;
  }
}
