/**
 * Entry point of `env-file`, by which the service and the shell scripts read the settings file. It runs before each start of
 * the panel, so it loads little. Values are never arguments, because every user can read those.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { text } from 'node:stream/consumers';
import { decodeEnvFile, formatEnvFile, parseEnvFile, withVariables } from './env-file.ts';

const USAGE = `usage: env-file get FILE NAME        prints one value
       env-file list FILE            prints each NAME=value, ended by a zero byte
       env-file set FILE             prints FILE with the variables from standard input
       env-file systemd FILE TARGET  writes a copy for systemd's EnvironmentFile
       env-file warn FILE            names the lines without effect
       env-file try-saved-key FILE   tries the key in a backup on the secrets from standard input
       env-file check-key            exit code 2: the key in the variables from standard input opens no stored secret`;

const [command, path = '', argument = ''] = process.argv.slice(2);
const read = (): string => decodeEnvFile(readFileSync(path));
const readInput = async (): Promise<Record<string, string>> => parseEnvFile(await text(process.stdin));

async function warn(): Promise<void> {
  const { envFileWarnings } = await import('./env-file-warnings.ts');
  process.stderr.write(envFileWarnings(path, read()));
}

try {
  if (command === 'get') {
    process.stdout.write(parseEnvFile(read())[argument] ?? '');
  } else if (command === 'list') {
    for (const [name, value] of Object.entries(parseEnvFile(read()))) process.stdout.write(`${name}=${value}\0`);
  } else if (command === 'set') {
    process.stdout.write(withVariables(read(), await readInput()));
  } else if (command === 'systemd') {
    writeFileSync(argument, formatEnvFile(parseEnvFile(read())), { mode: 0o600 });
    await warn();
  } else if (command === 'warn') {
    await warn();
  } else if (command === 'try-saved-key') {
    const { trySavedKey } = await import('./try-key.ts');
    process.stdout.write(await trySavedKey(path, await text(process.stdin)));
  } else if (command === 'check-key') {
    const { checkKey } = await import('./try-key.ts');
    process.exitCode = (await checkKey(await readInput())) ? 0 : 2;
  } else {
    throw new Error(USAGE);
  }
} catch (error) {
  process.stderr.write(`${error instanceof Error ? error.message : String(error)}\n`);
  process.exitCode = 1;
}
