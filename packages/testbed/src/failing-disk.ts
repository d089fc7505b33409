/** A small disk whose reads can be made to fail with the kernel's own EIO, here or on a booted machine. Needs root. */
import { runChecked } from './command.ts';
import type { SystemdMachine } from './systemd-machine.ts';

export interface FailingDisk {
  /** Its mount point, which PostgreSQL's user owns. */
  readonly directory: string;
  /** From now on, none of its files can be read. */
  fail(): Promise<void>;
}

/** A booted machine has no loop devices in its /dev. */
const MAKE_DEVICES = `
[ ! -e /dev/loop-control ] || exit 0
for number in $(seq 0 63); do mknod /dev/loop$number b 7 $number; done
mknod /dev/loop-control c 10 237`;

/** Without a journal, ext4 does not turn read-only at the first error. */
const MOUNT = `
mkdir "$0"
truncate --size=64M "$0.image"
mkfs.ext4 -q -O ^has_journal "$0.image"
mount -o loop,noatime,errors=continue "$0.image" "$0"
chown postgres: "$0"`;

/** Drops the files from the page cache, and shrinks the device to nothing. */
const FAIL = `
sync --file-system "$0"
find "$0" -type f -exec dd if={} iflag=nocache count=0 status=none ';'
truncate --size=0 "$0.image"
losetup --set-capacity "$(findmnt --noheadings --output=SOURCE "$0")"`;

/** Mounts the disk at the new `directory`. The mount ends with the machine, or with the workspace that contains it. */
export async function mountFailingDisk(directory: string, machine?: SystemdMachine): Promise<FailingDisk> {
  const runScript = async (script: string): Promise<void> => {
    const command = ['sh', '-ec', script, directory];
    await (machine === undefined ? runChecked(command) : machine.check(command));
  };
  if (machine !== undefined) await runScript(MAKE_DEVICES);
  await runScript(MOUNT);
  return { directory, fail: () => runScript(FAIL) };
}
