/** Makes a release store its https listener and an encrypted backup. The keys are throw-away ones. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { plainEnvironment, runChecked } from '@proxpanel/testbed/command';
import { reservePort } from '@proxpanel/testbed/free-port';
import type { TestServer } from '@proxpanel/testbed/server';
import { runBackupScript } from './nightly-backup.ts';

/** Both came with one release. */
export const hasEncryption = (tree: string): boolean => existsSync(join(tree, 'packaging/backup/recipient.sh'));

export async function turnOnHttps(tree: string, server: TestServer): Promise<void> {
  const port = await reservePort();
  server.recordReservation(port);
  const command = ['https', 'on', '--self-signed', '--port', String(port.value)];
  await runChecked([process.execPath, join(tree, 'apps/bff/dist/cli.js'), ...command], {
    environment: { ...plainEnvironment, ...server.bff.environment },
  });
}

/** The second archive is the recorded one, because its dump also has the proof of the key. */
const ENCRYPTED_BACKUP = `umask 077
  as_panel() { "$@"; }
  SCHEDULE_FILE=$STATE_DIR/backup-schedule
  note_schedule own
  mkdir -p encrypted/clear
  cd encrypted
  DIRECTORY=. WORK=clear KEEP=30 RECIPIENT=''
  SYSTEM_IDENTIFIER=$(query postgres <<<'SELECT abs(system_identifier) FROM pg_control_system()')
  age-keygen -o test-key.txt
  WANTED=$(age-keygen -y test-key.txt)
  MARKER=clear-marker write_marker
  store_recipient
  MARKER=marker write_marker
  for _ in 1 2; do
    (write_archive)
    encrypt_archive clear/backup.tar . "$RECIPIENT"
    record_proof backup.tar
  done`;

export async function recordEncryptedBackup(tree: string, server: TestServer): Promise<Record<string, Buffer>> {
  const { exitCode, stderr } = await runBackupScript(tree, ENCRYPTED_BACKUP, server.directory, server);
  if (exitCode !== 0) throw new Error(`The encrypted backup failed: ${stderr}`);
  const names = ['backup.tar', 'test-key.txt', 'clear-marker', 'marker/settings'].map((name) => `encrypted/${name}`);
  return Object.fromEntries(names.map((name) => [name, readFileSync(join(server.directory, name))]));
}
