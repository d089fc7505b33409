/** The update from 2.2.0 turns backups on, and changes nothing that somebody has chosen (docs/backup.md#every-night). */
import { afterEach, beforeEach, expect, test } from 'vitest';
import { installPair, type Member } from '@proxpanel/testbed/ha/package-cluster';
import { openHostNetwork } from '@proxpanel/testbed/hosts';
import { blockNamed } from '@proxpanel/testbed/manual-blocks';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { openWorkspace, type Workspace } from '@proxpanel/testbed/workspace';
import { readStatus } from '../support/panel-status.ts';
import { waitUntilProtected } from '../support/protection.ts';
import { bash } from '../support/provider-pair.ts';

const LONG = { timeout: 900_000 };
const RUN_TIMER = 'systemctl start proxpanel-backup; journalctl --sync; journalctl -u proxpanel-backup -o cat';

let workspace: Workspace;
let main: Member;
let secondary: Member;

beforeEach(async () => {
  workspace = await openWorkspace();
  [main, secondary] = await installPair(workspace, await openHostNetwork(workspace), {
    packageFile: process.env['PROXPANEL_RELEASE_2_2'],
    // Each machine has its own.
    prepare: (machine) => machine.check(['mount', '-t', 'tmpfs', '-o', 'mode=700', 'share', '/mnt']),
  });
}, LONG.timeout);

afterEach(() => workspace.dispose());

async function update(member: Member): Promise<string> {
  await member.machine.put(process.env['PROXPANEL_PACKAGE'] ?? '', 'root/proxpanel_1_amd64.deb');
  return bash(member, `cd; exec 2>&1; ${blockNamed('update-panel')}`);
}

test('a pair without backups gets timers, and the secondary waits for the same version', LONG, async () => {
  expect(await update(secondary)).toContain('Nightly backups: soon after 04:00');
  expect(await bash(secondary, RUN_TIMER)).toContain('No backup now, because the servers have different versions');
  await update(main);
  for (const member of [main, secondary]) {
    expect(await bash(member, 'ls /var/backups/proxpanel')).toBe('');
    expect(await bash(member, RUN_TIMER)).toContain('Saved: /var/backups/proxpanel/');
  }
  // It can be turned off for good.
  await bash(
    secondary,
    'proxpanel-backup off; dpkg-reconfigure proxpanel; test ! -e /etc/systemd/system/proxpanel-backup.timer',
  );
});

test('after the way back, the timer still saves a backup on main', LONG, async () => {
  for (const member of [secondary, main]) await update(member);
  const [last, first] = await waitUntilProtected([main, secondary], { despiteWarnings: true });
  for (const member of [first, last]) {
    await member.machine.put(process.env['PROXPANEL_RELEASE_2_2'] ?? '', 'root/proxpanel_1_amd64.deb');
    await bash(member, `cd; ${blockNamed('downgrade')}`);
  }
  const [now] = await waitUntilProtected([main, secondary], { despiteWarnings: true });
  expect((await readStatus(now.panel)).nodes.map(({ version }) => version)).toEqual(['2.2.0', '2.2.0']);
  expect(await bash(now, RUN_TIMER)).toContain('Saved: /var/backups/proxpanel/');
});

test('a pair with encrypted backups on a share keeps them, and its secondary adds its own', LONG, async () => {
  const recipient = await bash(main, 'age-keygen 2>/dev/null | age-keygen -y');
  await bash(main, `proxpanel-backup on /mnt/backups --keep 30 --encrypt-to ${recipient}`);
  await bash(secondary, 'proxpanel-backup on /mnt/backups');
  const readChoices = () =>
    Promise.all(
      [main, secondary].map((member) =>
        bash(member, 'systemctl cat proxpanel-backup{,.timer}; cat /mnt/backups/.proxpanel-backup-*/settings'),
      ),
    );
  const before = await readChoices();
  for (const member of [secondary, main]) expect(await update(member)).not.toContain('Nightly backups');
  expect(await readChoices()).toEqual(before);
  expect(await bash(secondary, RUN_TIMER)).toContain('Saved: ');
  expect(await bash(secondary, 'ls /mnt/backups')).toMatch(/^\S+-second\.encrypted\.tar$/);
  for (const member of [main, secondary]) await bash(member, 'test ! -e /var/backups/proxpanel');
  await waitFor(() => bash(main, 'proxpanel-cluster setup-list'), {
    describe: 'the list',
    until: (list) => /done +offsite/.test(list),
  });
});

test('a pair that has declined backups gets none', LONG, async () => {
  await bash(secondary, 'proxpanel-cluster setup-list decline backups');
  for (const member of [secondary, main]) {
    expect(await update(member)).toContain('Nightly backups stay off, because they are declined');
    await bash(member, 'test ! -e /etc/systemd/system/proxpanel-backup.timer -a ! -e /var/backups/proxpanel');
  }
});
