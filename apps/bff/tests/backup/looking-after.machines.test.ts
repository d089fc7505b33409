/**
 * Runs the commands of docs/security.md#ports and of the backups on Debian machines: a cluster of two, and
 * new servers that are made out of a backup after everything else was lost.
 */
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { runChecked } from '@proxpanel/testbed/command';
import { installPackages } from '@proxpanel/testbed/debian-tree';
import { openHostNetwork, type HostNetwork } from '@proxpanel/testbed/hosts';
import { blockNamed } from '@proxpanel/testbed/manual-blocks';
import { PanelClient } from '@proxpanel/testbed/panel-client';
import { root } from '@proxpanel/testbed/paths';
import { bootMachine, type SystemdMachine } from '@proxpanel/testbed/systemd-machine';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { openWorkspace, type Workspace } from '@proxpanel/testbed/workspace';

const LIMIT_MS = 240_000;
const BACKUPS = '/mnt/backups';
const SECRET = 'secret-of-the-router';
const PRIVILEGES = `
  SELECT proname, proowner::regrole, proacl FROM pg_proc WHERE proname ~ '^panel_' ORDER BY 1;
  SELECT relname, relowner::regrole, relacl FROM pg_class WHERE relnamespace = 'public'::regnamespace AND relacl IS NOT NULL ORDER BY 1;
  SELECT rolpassword, pg_has_role(oid, 'proxpanel_radius', 'USAGE') FROM pg_authid WHERE rolname ~ '^Billing'`;
const PRIVATE_FUNCTIONS = `
  SELECT proname FROM pg_proc WHERE proname ~ '^panel_' AND NOT has_function_privilege('public', oid, 'EXECUTE') ORDER BY 1`;
/** The last release whose `proxpanel-backup` cannot encrypt. */
const BEFORE_ENCRYPTION = 'ff7b3c7b';
const file = process.env['PROXPANEL_PACKAGE'] ?? '';

let workspace: Workspace;
let network: HostNetwork;
let main: SystemdMachine;
let secondary: SystemdMachine;
let third: SystemdMachine;
let fresh: SystemdMachine;
let password: string;

beforeAll(async () => {
  workspace = await openWorkspace();
  network = await openHostNetwork(workspace);
  [main, secondary, third] = await Promise.all([boot('dc1', 'nftables'), boot('dc2', 'nftables'), boot('third')]);
  await Promise.all([main, secondary].map(installPanel));
  const said = await follow(main, `proxpanel-setup ${main.host.address}`);
  password = /as admin with the password (\w+)/.exec(said)?.[1] ?? '';
  const line = said.trim().split('\n').at(-1)?.trim() ?? '';
  await follow(secondary, `proxpanel-setup ${secondary.host.address} --join ${main.host.address}`, `${line}\n`);
  const panel = await panelOf(main).signIn();
  await panel.expectOk(panel.post('/api/nas', { name: 'router', address: '127.0.0.0/24', secret: SECRET }));
  const service = await panel.expectOk(
    panel.post<{ id: number }>('/api/services', { name: 'Home', download_kbps: 2_000, upload_kbps: 500 }),
  );
  await panel.expectOk(
    panel.post('/api/subscribers', { username: 'drill', password: 'of-the-drill', service_id: service.id }),
  );
});

afterAll(() => workspace.dispose());

async function boot(name: string, ...packages: readonly string[]): Promise<SystemdMachine> {
  const machine = await bootMachine(workspace, await network.addHost(name));
  if (packages.length > 0) await installPackages(join(workspace.makeDirectory('machines'), name), packages);
  await machine.check(['systemctl', 'daemon-reload']);
  return machine;
}

/** Runs commands as a reader does, as root in root's directory, with the addresses of the machines. */
function follow(machine: SystemdMachine, block: string, input = ''): Promise<string> {
  const places = { '10': main, '11': secondary, '9': third, '12': machine };
  const script = block.replaceAll(/203\.0\.113\.(\d+)/g, (_, last: keyof typeof places) => places[last].host.address);
  const quiet = 'export DEBIAN_FRONTEND=noninteractive; apt-get() { command apt-get --yes "$@"; }; set -e; cd /root';
  return machine.check(['bash', '-c', `${quiet}\n${script}`], { input, timeoutMs: LIMIT_MS });
}

async function installPanel(machine: SystemdMachine): Promise<void> {
  await machine.put(file, 'root/proxpanel_1_amd64.deb');
  await follow(machine, 'apt-get install ./proxpanel_*_amd64.deb');
}

async function copy(from: SystemdMachine, path: string, to: SystemdMachine, target: string): Promise<void> {
  const text = await from.check(['env', '--chdir=/', 'base64', '--wrap=0', path]);
  await to.check(['sh', '-c', 'umask 077; base64 --decode >"$0"', target], { input: text });
}

const panelOf = (machine: SystemdMachine) => new PanelClient(`http://${machine.host.managementAddress}`, password);

const faultsOf = async (machine: SystemdMachine) => {
  const { stdout } = await machine.run(['proxpanel-cluster', 'doctor'], { timeoutMs: LIMIT_MS });
  return stdout.split('\n').filter((line) => line.startsWith('FAULT'));
};

test('security.md#ports: the two servers reach each other through the firewall, and non-members do not', async () => {
  const firewall = blockNamed('firewall');
  const isReached = async () => {
    const knock = ['timeout', '5', 'bash', '-c', `</dev/tcp/${main.host.address}/5432`];
    return (await third.run(knock)).exitCode === 0;
  };
  expect(await isReached()).toBe(true);
  await follow(main, firewall);
  await follow(secondary, firewall.replaceAll('203.0.113.11', '203.0.113.10'));
  expect(await isReached()).toBe(false);
  await main.check(['systemctl', 'restart', 'proxpanel']);
  for (const machine of [main, secondary]) {
    await waitFor(() => faultsOf(machine), {
      describe: `no fault on ${machine.host.name}`,
      until: (faults) => faults.length === 0,
      deadlineMs: 90_000,
    });
  }
});

const sql = (machine: SystemdMachine, statement: string) =>
  follow(machine, 'cd / && runuser -u postgres -- psql -XAtq -v ON_ERROR_STOP=1 proxpanel', statement);

const namesIn = async (machine: SystemdMachine, directory = BACKUPS) =>
  (await machine.check(['ls', directory])).split('\n').filter((name) => name !== '');

const lastReport = (machine: SystemdMachine) =>
  sql(machine, "SELECT message FROM cluster_events WHERE type = 'nightly_backup' ORDER BY at DESC LIMIT 1");

test('backup.md: main makes a verified backup while rows are written, and so does the secondary', async () => {
  const everyNight = blockNamed('backup-on');
  await follow(main, "sed -i 's/^PANEL_ENCRYPTION_KEY=/export &/' /etc/proxpanel/panel.env");
  await sql(
    main,
    `CREATE ROLE "Billing's" LOGIN PASSWORD 'of-billing' IN ROLE proxpanel_radius;
     CREATE TABLE "Paid 100%" (at timestamptz); GRANT SELECT ON "Paid 100%" TO "Billing's"`,
  );
  const writing = sql(main, 'INSERT INTO "Paid 100%" VALUES (now()) \\watch 0.05').catch(String);
  const said = await follow(main, everyNight);
  await sql(main, `SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE query LIKE 'INSERT INTO "Paid%'`);
  expect(await writing).toContain('terminating connection');
  expect(said).toContain('opens 2 of 2');
  expect(await lastReport(main)).toContain('passed its test restore');
  expect(await follow(main, `stat -c %a ${BACKUPS}/*; systemctl is-active proxpanel-backup.timer`)).toBe('600\nactive');
  await follow(secondary, everyNight);
  expect(await namesIn(secondary)).toEqual([expect.stringMatching(/^proxpanel-\w+-dc2\.tar$/)]);
  await follow(secondary, `rm ${BACKUPS}/*`);
});

test('a truncated backup, a missing row and a newer format are each reported', async () => {
  const verify = (damage: string) =>
    follow(main, `cd "$(mktemp -d)"; cp ${BACKUPS}/*.tar copy; ${damage}; proxpanel-backup verify copy`);
  const edited = (edit: string) =>
    verify(`tar xf copy; sed -i ${edit}; sha256sum *.* >SHA256SUMS; tar cf copy SHA256SUMS *.*`);
  await expect(verify('truncate -s -20K copy')).rejects.toThrow('truncated or damaged: database.dump');
  await expect(verify(': >copy')).rejects.toThrow('is truncated, or no file of');
  await expect(edited(`'/subscribers"/s/1$/2/' rows.txt`)).rejects.toThrow(/differ .* in "public.subscribers"\./);
  await expect(edited('1s/1/3/ manifest.txt')).rejects.toThrow('A newer panel wrote');
});

test('a wrong key is reported, and the last verified backup stays', async () => {
  const before = await namesIn(main);
  const withWrongKey = `cp -p /etc/proxpanel/panel.env .; trap 'cp -p panel.env /etc/proxpanel' EXIT
    sed -i 's/\\(ENCRYPTION_KEY=\\).*/\\1${'ab'.repeat(32)}/' /etc/proxpanel/panel.env
    proxpanel-backup on ${BACKUPS} --keep 1`;
  await expect(follow(main, withWrongKey)).rejects.toThrow('The saved key is wrong');
  expect(await lastReport(main)).toContain('opens 0 of 2');
  expect(await namesIn(main)).toEqual([...before, 'unverified-proxpanel-dc1.tar']);
});

test("the timer's service prunes only this server's backups, also after the clock was set back", async () => {
  const foreign = ['notes.txt', 'proxpanel-20010101T000000Z-old-dc1.tar'];
  await follow(
    main,
    `cd ${BACKUPS}; mv proxpanel-*.tar proxpanel-29990101T000000Z-dc1.tar; touch ${foreign.join(' ')}`,
  );
  await follow(main, 'systemctl start proxpanel-backup || ! journalctl -u proxpanel-backup');
  expect(await namesIn(main)).toEqual([...foreign, expect.stringMatching(/^proxpanel-20\w+-dc1\.tar$/)]);
  expect(await lastReport(main)).toContain('passed its test restore');
});

test('the backups from before a server was reinstalled are not pruned', async () => {
  const former = 'proxpanel-20020101T000000Z-dc1.tar';
  await follow(
    main,
    `cd "$(mktemp -d)"; tar xf "$(ls ${BACKUPS}/*Z-dc1.tar)"; sed -i '/^system_identifier=/s/=.*/=7/' manifest.txt
     tar cf ${BACKUPS}/${former} *; proxpanel-backup run ${BACKUPS}`,
  );
  expect(await namesIn(main)).toContain(former);
});

test('root writes no backup where another user can write, also if that begins later', async () => {
  const ofPostgres = 'install -d -o postgres /mnt/theirs; proxpanel-backup on /mnt/theirs';
  await expect(follow(main, ofPostgres)).rejects.toThrow('belongs to another user');
  expect(await main.check(['ls', '-A', '/mnt/theirs'])).toBe('');
  const opened = `chmod g+w ${BACKUPS}; trap 'chmod g-w ${BACKUPS}' EXIT; proxpanel-backup run ${BACKUPS}`;
  await expect(follow(main, opened)).rejects.toThrow('Other users can write');
});

test("what proxpanel-backup runs as the panel's user cannot open root's terminal", async () => {
  const probe = `source "$(dirname "$(realpath /usr/sbin/proxpanel-backup)")/here.sh"
    true </dev/tty && as_panel sh -c 'id -un; true </dev/tty'`;
  const said = await follow(main, "cat >probe; script -qc 'bash probe' /dev/null", probe);
  expect(said).toMatch(/^proxpanel\s.*No such device or address/s);
});

test('a small disk and a missing mount are failures, and nothing is left there', async () => {
  const disk = '/mnt/a "disk" 100% $full';
  const onSmallDisk = `mkdir '${disk}'; mount -t tmpfs -o size=200k,mode=700 none '${disk}'; proxpanel-backup on '${disk}'`;
  await expect(follow(main, onSmallDisk)).rejects.toThrow('too little free space');
  expect(await main.check(['ls', '-A', disk])).toBe('.proxpanel-backup-dc1');
  await follow(main, `umount '${disk}'; ! systemctl start proxpanel-backup`);
  expect(await lastReport(main)).toContain(`${disk} is not mounted`);
  expect(await namesIn(main, disk)).toEqual([]);

  await follow(main, 'proxpanel-backup off; ! systemctl is-active proxpanel-backup.timer');
  expect(await lastReport(main)).toContain('are off');
});

const ENCRYPTED = '/var/backups/encrypted';
const turnOn = (machine: SystemdMachine, options = '') =>
  follow(machine, `proxpanel-backup on ${ENCRYPTED} ${options}`);
const kindsIn = async (machine: SystemdMachine, directory = ENCRYPTED) =>
  (await namesIn(machine, directory)).map((name) => name.replace(/proxpanel-(\w+Z-)?/, ''));
const recipientOf = (keyFile: string) => follow(main, `age-keygen -y ${keyFile}`);

test('a generated key changes nothing until it is pasted back, and no server keeps it', async () => {
  expect(await turnOn(main, '--keep 1')).toContain('with --encrypt');
  await follow(main, `cp ${ENCRYPTED}/*.tar clear.tar`);
  await expect(turnOn(secondary, '--encrypt')).rejects.toThrow('only main can change that');
  await expect(follow(main, 'proxpanel-backup on /mnt/new --encrypt', 'wrong\n')).rejects.toThrow('not pasted back');
  await follow(main, 'test ! -e /mnt/new');

  const said = await follow(
    main,
    `mkfifo pasted
     proxpanel-backup on ${ENCRYPTED} --encrypt <>pasted | while read -r line; do
       if [[ $line == AGE-* ]]; then echo "$line" | tee key >pasted; else echo "$line"; fi
     done`,
  );
  expect(said).toContain(`encrypted to ${await recipientOf('key')}`);
  expect(await kindsIn(main)).toEqual(['dc1.tar', 'dc1.encrypted.tar']);
  const places = '/etc /var/lib/proxpanel /var/lib/postgresql /var/log /var/backups /var/tmp';
  expect(await follow(main, `grep -rlsFf key ${places} || true`)).toBe('');
});

test('a failed backup is encrypted too, and leaves no clear copy', async () => {
  const withWrongKey = `cp -p /etc/proxpanel/panel.env .; trap 'cp -p panel.env /etc/proxpanel' EXIT
    sed -i 's/\\(ENCRYPTION_KEY=\\).*/\\1${'ab'.repeat(32)}/' /etc/proxpanel/panel.env
    proxpanel-backup run ${ENCRYPTED}`;
  await expect(follow(main, withWrongKey)).rejects.toThrow('The saved key is wrong');
  expect(await kindsIn(main)).toEqual(['dc1.tar', 'dc1.encrypted.tar', 'unverified-dc1.encrypted.tar']);
  const clear = `test ! -e /var/cache/proxpanel-clear-dump; grep -rlE 'PGDMP|CREATE ROLE|subscribers' ${ENCRYPTED}`;
  expect(await follow(main, clear)).toMatch(/^\S+Z-dc1\.tar$/);
});

test('an older program refuses the directory and the file, and makes no clear backup elsewhere', async () => {
  const sources = join(workspace.makeDirectory('older'), 'sources.tar');
  await runChecked(['git', 'archive', '--output', sources, `${BEFORE_ENCRYPTION}:packaging/backup`], { cwd: root });
  await main.put(sources, 'root/sources.tar');
  await follow(main, 'mkdir sources; tar -xf sources.tar -C sources; sh sources/collect.sh debian /opt/older');
  const older = (words: string) => follow(main, `/opt/older/proxpanel-backup ${words}`);
  const before = await namesIn(main, ENCRYPTED);
  await expect(older(`run ${ENCRYPTED}`)).rejects.toThrow('has not prepared it');
  await expect(older(`on ${ENCRYPTED} --no-timer`)).rejects.toThrow('cannot be written');
  await expect(older(`verify ${ENCRYPTED}/*Z-dc1.encrypted.tar`)).rejects.toThrow('A newer panel wrote');
  expect(await namesIn(main, ENCRYPTED)).toEqual(before);
  await expect(older('on /mnt/older --no-timer')).rejects.toThrow('This cluster encrypts its backups');
  expect(await namesIn(main, '/mnt/older')).toEqual([]);
});

test('after one verify with the key, the clear backups are pruned; a repeated "on" keeps the recipient', async () => {
  const verify = `proxpanel-backup verify ${ENCRYPTED}/*Z-dc1.encrypted.tar`;
  await expect(follow(main, verify)).rejects.toThrow('Add --key FILE');
  const withKey = `sed 's/$/\\r/' key | iconv -t UTF-16 >key.txt; ${verify} --key key.txt`;
  expect(await follow(main, withKey)).toContain('The key works');
  expect(await turnOn(main)).toContain(await recipientOf('key'));
  expect(await kindsIn(main)).toEqual(['dc1.encrypted.tar']);
});

test('stopping and replacing the key are explicit, and audited', async () => {
  await follow(main, 'age-keygen -o next');
  const next = await recipientOf('next');
  await expect(turnOn(main, `--encrypt-to ${next}`)).rejects.toThrow('add --replace-key');
  await expect(turnOn(secondary, '--no-encrypt')).rejects.toThrow('only main can change that');
  expect(await turnOn(main, `--encrypt-to ${next} --replace-key`)).toContain('Keep the old key');
  expect(await kindsIn(main)).toEqual(['dc1.encrypted.tar', 'dc1.encrypted.tar']);
  await turnOn(main, '--no-encrypt');
  expect(await kindsIn(main)).toEqual(['dc1.tar']);
  await turnOn(main, `--encrypt-to ${await recipientOf('key')}`);
  expect(await sql(main, "SELECT count(*) FROM audit_log WHERE changes ? 'backup_recipient'")).toBe('4');
});

test('after a switchover, the new main encrypts, although its schedule is older than the recipient', async () => {
  await follow(secondary, 'proxpanel-cluster promote --switchover --yes --confirm dc2');
  await follow(secondary, 'systemctl start proxpanel-backup');
  expect(await lastReport(secondary)).toContain('"dc2" passed');
  expect(await kindsIn(secondary, BACKUPS)).toEqual(['dc2.encrypted.tar']);
  for (const options of ['', '--encrypt']) expect(await turnOn(main, options)).toContain(await recipientOf('key'));
});

test('undelete on a secondary says where to run it', async () => {
  await expect(follow(main, 'proxpanel-backup undelete clear.tar drill')).rejects.toThrow('Run this on main');
});

test("a main that once joined refuses a mistyped address, and a secondary refuses main's", async () => {
  const readVariables = () => follow(secondary, 'sha256sum /etc/proxpanel/panel.env');
  const before = await readVariables();
  await expect(follow(secondary, 'proxpanel-setup 203.0.113.9')).rejects.toThrow('follow this one at');
  expect(await readVariables()).toBe(before);
  await expect(follow(main, 'proxpanel-setup 203.0.113.11')).rejects.toThrow('address of another member');
});

test('backup.md: after everything was lost, a new server has the data, the privileges and RADIUS', async () => {
  const restore = blockNamed('restore');
  const restoreTwoFiles = blockNamed('restore-two-files');
  fresh = await boot('fresh', '--download-only', 'freeradius', 'freeradius-postgresql', 'freeradius-utils');
  const name = 'proxpanel-clear.tar';
  for (const machine of [fresh, third]) {
    await machine.put(file, 'root/proxpanel_1_amd64.deb');
    await copy(main, 'root/clear.tar', machine, `root/${name}`);
  }
  await expect(follow(fresh, restore)).rejects.toThrow('its cluster lives');
  const privileges = await sql(secondary, PRIVILEGES);
  const privateFunctions = await sql(secondary, PRIVATE_FUNCTIONS);
  for (const machine of [main, secondary]) await machine.check(['systemctl', 'stop', 'proxpanel', 'postgresql']);

  await follow(fresh, 'cd / && runuser -u postgres -- createdb proxpanel');
  await sql(fresh, 'CREATE TABLE present ()');
  await expect(follow(fresh, restore)).rejects.toThrow('with tables. Nothing was changed');
  // As an interrupted restore leaves it.
  await follow(fresh, 'touch /etc/proxpanel/panel.env.restoring');
  await expect(follow(fresh, 'proxpanel-setup 203.0.113.12')).rejects.toThrow('A restore has not finished');
  // install-docker.machines.test.ts restores a clear one to its end.
  await copy(secondary, `${BACKUPS}/${(await namesIn(secondary)).join()}`, fresh, `root/${name}`);
  await copy(main, 'root/key.txt', fresh, 'root/key.txt');
  await expect(follow(fresh, restore)).rejects.toThrow('Add --key FILE');
  const restoreWithKey = `${restore.trim()} --key key.txt`;
  expect(await follow(fresh, restoreWithKey)).toContain('--join');
  await waitFor(async () => (await fresh.run(['proxpanel-cluster', 'status'])).stdout, {
    describe: 'the verdict to know the last backup, and that more will come',
    until: (said) => said.includes('The last backup was made'),
  });
  expect(await sql(fresh, PRIVILEGES)).toBe(privileges);
  expect(await sql(fresh, "SELECT bool_or(rolcanlogin) FROM pg_roles WHERE rolname ~ '_2_[ab]$'")).toBe('f');
  expect(await follow(fresh, `radtest drill of-the-drill 127.0.0.1 1 ${SECRET} 0 127.0.0.1`)).toContain(
    'Access-Accept',
  );
  await expect(follow(fresh, restoreWithKey)).rejects.toThrow('set up already');
  expect(await turnOn(fresh)).toContain(await recipientOf('key'));
  expect(await kindsIn(fresh)).toEqual(['fresh.encrypted.tar']);

  await follow(third, `tar xf ${name}; mv panel.tar.gz panel-1.tar.gz; mv database.dump database-1.dump`);
  expect(await follow(third, restoreTwoFiles)).toMatch(/next invoice is INV-1000001.*--join/s);
  expect(await sql(third, PRIVATE_FUNCTIONS)).toBe(privateFunctions);
  for (const machine of [fresh, third]) {
    const panel = await panelOf(machine).signIn();
    expect(JSON.stringify((await panel.get('/api/subscribers')).body)).toContain('"drill"');
    expect(await faultsOf(machine)).toEqual([]);
    expect(await follow(machine, 'proxpanel-cluster tls')).toContain('is on');
    expect(await sql(machine, 'SHOW data_checksums')).toBe('on');
  }
}, 900_000);

const signIn = (name: string, secret: string) =>
  follow(fresh, `radtest ${name} ${secret} 127.0.0.1 1 ${SECRET} 0 127.0.0.1 || true`);

test('undelete asks, and brings a subscriber back from a backup of the cluster before the restore', async () => {
  const panel = await panelOf(fresh).signIn();
  await panel.expectOk(panel.delete('/api/subscribers/1', { row_version: 0 }));
  const command = 'proxpanel-backup undelete proxpanel-clear.tar --key key.txt -- drill';
  const onTerminal = (answer: string) => follow(fresh, `script -qec '${command}' /dev/null`, `${answer}\n`);
  await expect(follow(fresh, command)).rejects.toThrow('Add --yes');
  await expect(onTerminal('n')).rejects.toThrow('Nothing was changed');
  expect(await signIn('drill', 'of-the-drill')).toContain('Received Access-Reject');
  expect(await onTerminal('y')).toContain('Brought back: 1 subscriber,');
  expect(await signIn('drill', 'of-the-drill')).toContain('Received Access-Accept');
  expect(await follow(fresh, command)).toContain('There is nobody to bring back.');
}, 600_000);

test('500 subscribers that SQL has deleted come back from an encrypted backup, with their invoices', async () => {
  await follow(fresh, 'proxpanel-cluster seed --subscribers 500 --beside-real-ones');
  await sql(
    fresh,
    'INSERT INTO invoices (subscriber_id, subscriber_name, amount_minor) SELECT id, username, 5 FROM subscribers',
  );
  const readRows = () =>
    sql(
      fresh,
      "SELECT to_jsonb(s) - 'open_sessions' FROM subscribers AS s ORDER BY id; TABLE invoices ORDER BY id; TABLE fup_counters ORDER BY 1, 2",
    );
  const before = await readRows();
  const backup = /^Saved: (\S+\.encrypted\.tar)/m.exec(await follow(fresh, `proxpanel-backup run ${ENCRYPTED}`))?.[1];
  await sql(fresh, 'DELETE FROM subscribers');
  const command = `proxpanel-backup undelete ${String(backup)} --key key.txt --deleted-after '10 minutes ago'`;
  expect(await follow(fresh, `${command} --dry-run --yes`)).toContain('To bring back: 501 subscribers');
  expect(await follow(fresh, `${command} --yes`)).toContain('Brought back: 501 subscribers, with 501 invoices.');
  expect(await readRows()).toBe(before);
  expect(await signIn('drill', 'of-the-drill')).toContain('Received Access-Accept');
}, 600_000);
