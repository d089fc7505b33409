/**
 * Lets the panel read FreeRADIUS' reject log, and nothing else of it (docs/radius.md#the-reject-log). The spool's directory gets
 * the panel's group and the setgid bit, so each new log has that group too. Accounting records are closed to every group.
 */
import { constants } from 'node:fs';
import { open, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { Fault, messageOf } from '@proxpanel/contracts/fault';
import { findOwnGroup, type Account } from '@proxpanel/adapters/host/account-files';
import { orNull } from '@proxpanel/adapters/host/state/state-directory';
import { REJECT_LOGS } from '@proxpanel/adapters/radius/radius-settings';
import { asAccount } from '../cli-environment.ts';

const { O_RDONLY, O_DIRECTORY, O_NOFOLLOW, O_NONBLOCK } = constants;

/**
 * Returns the group that gets the log. null: the panel needs none, because it runs as root or as FreeRADIUS' user, as under
 * docker. Or it has no group of its own, and other users would gain access too.
 */
export async function findLogReader(stateDir: string, owner: Account | null): Promise<number | null> {
  const { uid } = await stat(stateDir);
  return owner === null || uid === 0 || uid === owner.uid ? null : findOwnGroup(uid);
}

/**
 * FreeRADIUS' user chooses the spool's path and all that is in it. So this works with that user's rights, and can change only
 * that user's files. An owner may give a file only to a group of theirs, so the panel's group is added for the time.
 *
 * @throws Fault HOST_FAULT.
 */
export async function shareRejectLog(spool: string, owner: Account | null, gid: number | null): Promise<void> {
  if (owner === null || gid === null) return;
  const share = async (path: string, flags: number, mode: number): Promise<void> => {
    // The panel reports a log that it cannot read, such as a link or a file of root.
    const opening = open(path, O_RDONLY | O_NOFOLLOW | O_NONBLOCK | flags);
    await using file = await orNull(opening, 'ENOENT', 'ELOOP', 'EACCES', 'ENXIO');
    if (file === null) return;
    const stats = await file.stat();
    // A second name could be that of an accounting record.
    if (stats.uid !== owner.uid || !(flags === O_DIRECTORY || (stats.isFile() && stats.nlink === 1))) return;
    await file.chown(owner.uid, gid);
    await file.chmod(mode);
  };
  try {
    await asAccount({ ...owner, groups: [gid] }, async () => {
      await share(spool, O_DIRECTORY, 0o2755);
      for (const name of REJECT_LOGS) await share(join(spool, name), 0, 0o640);
    });
  } catch (error) {
    const sentence = `The reject log in ${spool} cannot be opened to the panel: ${messageOf(error)}.`;
    throw new Fault('HOST_FAULT', sentence, { cause: error });
  }
}
