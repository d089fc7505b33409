/**
 * With docker, the timer runs a copy of `proxpanel-backup` that no update replaces. A copy from before encryption would write clear
 * backups once its server is main. Its first step is `proxpanel-cluster backup`, which is up to date, and stops it.
 */
import { Fault } from '@proxpanel/contracts/fault';
import type { Environment } from '@proxpanel/adapters/environment/environment';
import { withSuperuser } from '../with-superuser.ts';

/** The file that those copies ask for. Newer ones name their directory otherwise (packaging/backup/archive.sh). */
const PATH_OF_OLDER_PROGRAM = /\/tmp\.[A-Za-z0-9]{10}\/panel\.tar\.gz$/;

/** Faults: BLOCKED if an older program calls in a cluster that encrypts; DATABASE_DOWN if that cannot be told. */
export async function refuseClearBackup(environment: Environment, path: string): Promise<void> {
  if (!PATH_OF_OLDER_PROGRAM.test(path)) return;
  const recipients = await withSuperuser(environment, (pool) =>
    pool.query("SELECT WHERE current_setting('proxpanel.backup_recipient', true) NOT IN ('', 'off')"),
  );
  if (recipients.length === 0) return;
  throw new Fault(
    'BLOCKED',
    'This cluster encrypts its backups, and an older proxpanel-backup cannot. Repeat "proxpanel-backup on DIRECTORY" with the ' +
      'updated program. If your own script calls this, give the file another name than panel.tar.gz.',
  );
}
