/** Which files of a server keep a set-up from installing the timer (docs/backup.md#every-night). */
import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { root } from '@proxpanel/testbed/paths';
import { runBackupScript } from '../compatibility/nightly-backup.ts';

const DEFAULT_UNITS = 'say $DEFAULT_LINE >unit.service; touch unit.timer';

test.each([
  ['a new server', ':', false],
  ['a set-up that was cut off before it enabled the timer', DEFAULT_UNITS, false],
  ['a finished set-up, whose timer an admin may have disabled', `${DEFAULT_UNITS}; say local >note`, true],
  ["an admin's timer", 'touch unit.service unit.timer', true],
  ['backups that were turned off', 'say off >note', true],
])('%s', async (_name, files, isChosen) => {
  using directory = mkdtempDisposableSync(join(tmpdir(), 'default-timer-'));
  const script = `UNITS=unit SCHEDULE_FILE=note; as_panel() { "$@"; }; ${files}
    if has_own_choice; then say true; else say false; fi`;
  expect((await runBackupScript(root, script, directory.path)).stdout).toBe(String(isChosen));
});
