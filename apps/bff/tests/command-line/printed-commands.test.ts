/**
 * Lists the commands that a server shows to its admin, for each kind of installation. If somebody renames a unit, a container or
 * a program in the packages, and forgets the commands, a test here fails.
 */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { commandsOfMember, hostCommands } from '@proxpanel/cluster/ports/host-commands';
import {
  panelCommand,
  restartUnderHold,
  sqlCommand,
  type HostCommands,
} from '@proxpanel/contracts/messages/host-commands';
import { readRepository, repositoryRoot } from '@proxpanel/config/tidy/repository-files.ts';
import { installedBy, PACKAGED_PROGRAMS } from '@proxpanel/adapters/installed-by';
import { readDocument } from '../support/documents.ts';
import { printedCommands } from '../support/printed-commands.ts';

const debianCluster = 'pg_ctlcluster:17/main';
const commandsOf = (kind: HostCommands['installed_by']) =>
  hostCommands({ installed_by: kind, postgres_control: debianCluster, postgres_port: 5432 });
const textOf = (path: string) => readFileSync(join(repositoryRoot, path), 'utf8');

test('the Debian package', () => {
  expect(printedCommands(commandsOf('debian'))).toEqual([
    'proxpanel-cluster status',
    'env -C / runuser -u postgres -- psql --cluster 17/main -c "SELECT pg_is_in_recovery()" -c "SELECT slot_name FROM pg_replication_slots"',
    'pg_isready',
    'tail -n 30 /var/log/postgresql/postgresql-17-main.log',
    'journalctl -u proxpanel -n 30 --no-pager',
    'pg_ctlcluster 17 main restart',
    'systemctl restart redis-server; tail -n 30 /var/log/redis/redis-server.log',
    'systemctl restart proxpanel',
    'proxpanel-cluster update proxpanel_*.deb',
    '/usr/bin/proxpanel-script /var/lib/proxpanel-scripts/setup_replica.sh --rollback',
  ]);
});

test('docker compose: each command is for the host, which has none of our programs', () => {
  expect(printedCommands(commandsOf('docker'))).toEqual([
    'docker exec -it proxpanel-api proxpanel-cluster status',
    'docker exec proxpanel-db psql -U postgres -c "SELECT pg_is_in_recovery()" -c "SELECT slot_name FROM pg_replication_slots"',
    'docker exec -it proxpanel-db pg_isready',
    'docker logs --tail 30 proxpanel-db',
    'docker logs --tail 30 proxpanel-api',
    'docker restart -t 300 proxpanel-db',
    'docker restart -t 60 proxpanel-redis; docker logs --tail 30 proxpanel-redis',
    'docker restart -t 150 proxpanel-api',
    'tar -xf proxpanel-docker_*.tar.gz && (cd proxpanel && docker compose up --detach)',
    'docker exec -it proxpanel-db proxpanel-script setup_replica.sh --rollback',
  ]);
});

test('by hand: the PostgreSQL of POSTGRES_CONTROL, and the panel of docs/install.md', () => {
  const byHand = (control: string, port = 5432) =>
    hostCommands({ installed_by: 'hand', postgres_control: control, postgres_port: port });
  expect(byHand(debianCluster)).toMatchObject({ restart_postgres: 'pg_ctlcluster 17 main restart' });
  expect(byHand('docker:db')).toMatchObject({
    in_panel: '',
    psql: 'docker exec db psql -U postgres',
    restart_postgres: 'docker restart -t 300 db',
    restart_redis: null,
  });
  const owner = `env -C / runuser -u "$(stat -c %U '/my data')" --`;
  expect(byHand('pg_ctl:/my data', 5433)).toMatchObject({
    psql: `${owner} psql -h "$(sed -n 5p '/my data'/postmaster.pid)" -p 5433 -d postgres`,
    restart_postgres: `env -i PATH="$PATH" ${owner} "/usr/lib/postgresql/$(cat '/my data'/PG_VERSION)/bin/pg_ctl" -D '/my data' -m fast -l '/my data'/startup.log restart`,
  });
  expect(hostCommands({ installed_by: 'hand', postgres_control: null, postgres_port: 5432 }, '/srv/pg').psql).toBe(
    'env -C / runuser -u postgres -- psql -h "$(sed -n 5p /srv/pg/postmaster.pid)" -p 5432',
  );
  const manual = textOf('docs/install.md');
  expect(manual).toContain('/etc/systemd/system/proxpanel.service');
  expect(manual).toContain('/usr/local/bin/proxpanel-cluster');
});

test('troubleshooting.md#without-the-panel has the same commands', async () => {
  const page = await readDocument('troubleshooting.md#without-the-panel');
  for (const kind of ['debian', 'docker'] as const) {
    const commands = commandsOf(kind);
    const { restart_postgres, postgres_log, restart_panel, panel_log } = commands;
    const asked = [panelCommand(commands, 'status'), sqlCommand(commands, 'SELECT pg_is_in_recovery()')];
    for (const command of [...asked, restart_postgres, postgres_log, restart_panel, panel_log]) {
      expect(page).toContain(`\`${command}\``);
    }
  }
});

test("failover.md has the command that restarts main's PostgreSQL", () => {
  expect(textOf('docs/failover.md')).toContain(`\`${restartUnderHold(commandsOf('debian'))}\``);
});

/** Returns the part of each match that is in brackets, each one once. */
const namesIn = (text: string, pattern: RegExp) => [
  ...new Set([...text.matchAll(pattern)].map(([, name = '']) => name)),
];

test('the packages have each name that is in a command', () => {
  const debian = printedCommands(commandsOf('debian')).join('\n');
  const docker = printedCommands(commandsOf('docker')).join('\n');
  const files = textOf('packaging/collect-program.sh');
  const units = namesIn(debian, /(?:systemctl restart|journalctl -u) ([\w-]+)/g);
  expect(units).toEqual(['proxpanel', 'redis-server']);
  expect(existsSync(join(repositoryRoot, 'packaging/debian/system/proxpanel.service'))).toBe(true);
  expect(textOf('packaging/debian/build.sh')).toContain('for unit in proxpanel.service ');
  expect(textOf('packaging/debian/dpkg/control')).toMatch(/^Depends: .*postgresql-common, redis-server/m);
  for (const program of namesIn(debian, /(proxpanel-(?:cluster|script)) /g))
    expect(files).toContain(`usr/bin/${program}\n`);

  const containers = namesIn(docker, /docker (?:exec|restart|logs)(?: -it| -t \d+| --tail \d+)? ([\w-]+)/g);
  expect(containers).toEqual(['proxpanel-api', 'proxpanel-db', 'proxpanel-redis']);
  const compose = textOf('packaging/docker/compose.yaml');
  for (const name of containers) expect(compose).toContain(`container_name: ${name}\n`);
  expect(textOf('packaging/docker/build.sh')).toContain('"$context/db/usr/bin/proxpanel-script"');
  // eslint-disable-next-line no-template-curly-in-string -- the shell's own variable
  expect(textOf('packaging/docker/build.sh')).toContain('proxpanel-docker_${version}');
});

test('safety.md#root: another member can write nothing into a command for root', () => {
  const told = { installed_by: 'debian', postgres_port: 5432 } as const;
  expect(commandsOfMember({ ...told, postgres_control: 'docker:db; reboot' })).toBeUndefined();
  expect(commandsOfMember({ ...told, postgres_control: 'pg_ctl:/a\nreboot' })).toBeUndefined();
  const quoted = commandsOfMember({ ...told, postgres_control: "pg_ctl:/a'; reboot #" });
  expect(quoted?.postgres_log).toBe(String.raw`tail -n 30 '/a'\''; reboot #'/startup.log`);
  expect(commandsOfMember(undefined)).toBeUndefined();
});

test('a program knows with which package it came', () => {
  expect(textOf('packaging/debian/build.sh')).toContain(`usr/lib/proxpanel/${PACKAGED_PROGRAMS.debian}\n`);
  expect(textOf('packaging/docker/build.sh')).toContain(` api ${PACKAGED_PROGRAMS.docker}\n`);
  expect(installedBy()).toBe('hand');
});

/** The sources of the panel, without comments and without tests. */
const sources = readRepository()
  .filter(({ path }) => /^(apps|packages)\/(?!testbed|config)[\w-]+\/src\/.*\.tsx?$/.test(path))
  .filter(({ path }) => !/\.test\.tsx?$|\/testing\//.test(path))
  .map(({ path, text }) => ({ path, text: text.replaceAll(/^ *(\/\/|\/?\*).*$/gm, '') }));

test('the command line knows each word that a command gives it', () => {
  const used = sources.flatMap(({ text }) => namesIn(text, /panelCommand\([\w.]+, '([^']+)'/g));
  expect(used).toContain('promote --emergency');
  const program = sources.flatMap(({ path, text }) => (path.startsWith('packages/cli/') ? [text] : [])).join('\n');
  for (const words of used) {
    expect(program).toContain(`.command('${words.split(' ')[0] ?? ''}')`);
    for (const option of words.match(/--[a-z-]+/g) ?? [])
      expect(program).toMatch(new RegExp(`option\\('${option}[ ']`, 'i'));
  }
});

test('no other file writes a command for an admin', () => {
  const command =
    /\b(runuser |sudo |systemctl \w|journalctl|psql -|docker (exec|restart|logs|compose) |proxpanel-cluster [a-z])/;
  const allowed = [
    'packages/cluster/src/ports/host-commands.ts',
    'packages/contracts/src/messages/host-commands.ts',
    // These run the program themselves, or only say its name.
    'packages/cli/src/commands/users.ts',
    'packages/cli/src/commands/doctor.ts',
    'packages/cli/src/commands/restore.ts',
    'packages/cli/src/commands/import.ts',
    'packages/cli/src/commands/next-invoice.ts',
    'packages/cli/src/commands/restore-notes.ts',
    'packages/cli/src/commands/seed.ts',
    'packages/cli/src/commands/tokens.ts',
    'packages/cli/src/commands/undo.ts',
    'packages/cli/src/https/switch-https.ts',
    'packages/adapters/src/radius/render-configuration.ts',
    // Only for units that systemd itself has named.
    'packages/cli/src/doctor/host-checks.ts',
  ];
  expect(
    sources
      .filter(({ text }) => command.test(text))
      .map(({ path }) => path)
      .toSorted(),
  ).toEqual(allowed.toSorted());
});
