/** What a backup does when it fails before its dump has begun (docs/backup.md#every-night). */
import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { root } from '@proxpanel/testbed/paths';
import { runBackupScript } from '../compatibility/nightly-backup.ts';

test.each([
  ['is reported', 'read_server() { fail Full.; }', 'told: failed --reason=Full.'],
  ['is tried again if PostgreSQL was away', 'find_postgres() { fail Away.; }', 'second try'],
  [
    'is reported if that happens again',
    'TRY=2; take_turn() { :; }; find_postgres() { fail Away.; }',
    'told: failed --reason=Away.',
  ],
  [
    'is reported if an earlier one hangs',
    'take_lock; LOCKED=',
    'told: failed --reason=An earlier backup is still running.',
  ],
])('it %s', async (_name, fault, lastLine) => {
  using directory = mkdtempDisposableSync(join(tmpdir(), 'failed-backup-'));
  const script = `LOCK=$PWD/lock CLEAR_WORK=$PWD/clear PAUSE_SECONDS=0 MAX_STEP_SECONDS=0
    tell_panel() { say "told: $*"; }
    run_again() { exec echo 'second try'; }
    ${fault}
    make_backup .`;
  const { stdout } = await runBackupScript(root, script, directory.path);
  expect(stdout.trim().split('\n').at(-1)).toBe(lastLine);
});
