import { expect, test } from 'vitest';
import type { SetupName } from '@proxpanel/contracts/health/setup-list';
import { usualCommands } from '@proxpanel/contracts/messages/host-commands';
import { evaluateSetup, type SetupFacts, type SetupMember } from './evaluate-setup.ts';

const debian = { ...usualCommands, installed_by: 'debian' } as const;
const docker = { ...usualCommands, installed_by: 'docker', in_panel: 'docker exec -it proxpanel-api ' } as const;

const member = (nodeId: number, changes: Partial<SetupMember> = {}): SetupMember => ({
  nodeId,
  name: nodeId === 1 ? 'A' : 'B',
  address: `10.0.0.${String(nodeId)}`,
  isMain: nodeId === 1,
  commands: debian,
  version: '2.2.0',
  isManualOnly: false,
  fault: null,
  radius: 'answering',
  hasHeardRouter: nodeId === 1,
  hasWitness: true,
  has_backup_schedule: true,
  has_https: true,
  hooks: [],
  ...changes,
});

const settings: SetupFacts['settings'] = {
  auto_failover: true,
  tls: 'on',
  forward_writes: true,
  hand_over_on_shutdown: true,
  durability: 'async',
  isolation_checks: true,
  setup_declined: [],
};
const finished: SetupFacts = {
  members: [member(1), member(2)],
  settings,
  hasArbiter: false,
  channels: [{ name: 'NOC', hasDelivered: true }],
  otherBackupTool: null,
  takeOverBlocker: null,
};
const onB = (changes: Partial<SetupMember>) => ({ members: [member(1), member(2, changes)] });
const onBoth = (changes: Partial<SetupMember>) => ({ members: [member(1, changes), member(2, changes)] });

/** Each line that is not done, with its commands. */
const left = (changes: Partial<SetupFacts>): string[] =>
  evaluateSetup({ ...finished, ...changes })
    .filter(({ state }) => state !== 'done')
    .flatMap(({ name, state, commands }) => [
      `${state} ${name}`,
      ...commands.map((it) => `${it.server}: ${it.command}`),
    ]);

const sentenceOf = (name: SetupName, changes: Partial<SetupFacts>): string | undefined =>
  evaluateSetup({ ...finished, ...changes }).find((line) => line.name === name)?.sentence;

test('a finished cluster has ten lines, and none is left', () => {
  expect(evaluateSetup(finished).map(({ state }) => state)).toEqual(Array.from({ length: 10 }, () => 'done'));
});

test.each<[string, Partial<SetupFacts>, string[]]>([
  ['no RADIUS', onB({ radius: 'not_set_up' }), ['open radius', 'B: proxpanel-setup 10.0.0.2 --radius']],
  [
    'no hand-over',
    { settings: { ...settings, hand_over_on_shutdown: false } },
    ['open reboots', 'A: proxpanel-cluster hand-over on'],
  ],
  ['no hand-over with sync', { settings: { ...settings, hand_over_on_shutdown: false, durability: 'sync' } }, []],
  [
    'no hand-over in docker',
    { ...onBoth({ commands: docker }), settings: { ...settings, hand_over_on_shutdown: false } },
    [],
  ],
  ['RADIUS turned off', onB({ radius: 'off' }), ['open radius', 'B: proxpanel-cluster radius --on']],
  ['a failing RADIUS, which has a condition', onB({ radius: 'silent' }), []],
  [
    'an address that is no word',
    onB({ radius: 'not_set_up', address: 'a;b' }),
    ['open radius', "B: proxpanel-setup 'a;b' --radius"],
  ],
  ['no router', onBoth({ hasHeardRouter: false }), ['open routers']],
  ['no channel', { channels: [] }, ['open notifications']],
  ['an untested channel', { channels: [{ name: 'NOC', hasDelivered: false }] }, ['open notifications']],
  [
    'no backups, after a switchover',
    { members: [1, 2].map((id) => member(id, { has_backup_schedule: false, isMain: id === 2 })) },
    ['open backups', ...['B', 'A'].map((name) => `${name}: proxpanel-backup on`)],
  ],
  [
    'backups only where the set-up has put them',
    onBoth({ has_local_backups: true }),
    ['open offsite', 'A: proxpanel-backup on DIRECTORY --encrypt', 'B: proxpanel-backup on DIRECTORY'],
  ],
  ['a chosen directory on one server', onB({ has_local_backups: true }), []],
  ['backups by another tool', { ...onBoth({ has_backup_schedule: false }), otherBackupTool: 'Barman' }, []],
  [
    'a replacement in docker',
    onB({ has_backup_schedule: false, has_https: false, commands: docker }),
    [
      'open backups',
      'B: ./proxpanel-backup on',
      'open https',
      'B: docker exec -it proxpanel-api proxpanel-cluster https on --self-signed',
    ],
  ],
  ['self-signed certificates on both', onBoth({ is_self_signed: true }), []],
  ['real certificates on both', onBoth({ is_self_signed: false }), []],
  ['a real certificate, and a proxy', onB({ is_self_signed: false }), []],
  [
    'a real certificate on main only',
    { members: [member(1, { is_self_signed: false }), member(2, { is_self_signed: true })] },
    ['open https', 'B: proxpanel-cluster https on --cert CERT --key KEY'],
  ],
  [
    'a real certificate on the former main only, in docker',
    { members: [1, 2].map((id) => member(id, { is_self_signed: id === 1, commands: docker })) },
    ['open https', 'A: cat CERT KEY | docker exec -i proxpanel-api proxpanel-cluster https on --cert -'],
  ],
  [
    'neither TLS nor forwarding',
    { settings: { ...settings, tls: 'off', forward_writes: false } },
    ['open tls', 'A: proxpanel-cluster tls on', 'open forwarding', 'A: proxpanel-cluster forward-writes on'],
  ],
  ['TLS on its way', { settings: { ...settings, tls: 'starting' } }, ['open tls']],
  ['no witness', onB({ hasWitness: false }), ['open witness']],
  ['no isolation checks', { settings: { ...settings, isolation_checks: false } }, ['open witness']],
  ['an arbiter', { ...onBoth({ hasWitness: false }), hasArbiter: true }, []],
  ['a hook on one server', onB({ hooks: ['dns.sh'] }), ['open hooks']],
  ['a hook on both', onBoth({ hooks: ['dns.sh'] }), []],
  [
    'an older panel',
    onB({ has_backup_schedule: undefined, has_https: undefined, hooks: undefined }),
    ['unknown backups', 'unknown https'],
  ],
  [
    'a declined line, and one that was declined and then done',
    { ...onB({ has_https: false }), settings: { ...settings, setup_declined: ['https', 'tls', 'newer'] } },
    ['declined https'],
  ],
])('%s', (_, changes, expected) => {
  expect(left(changes)).toEqual(expected);
});

test('a line names the server that lacks something', () => {
  expect(sentenceOf('backups', onB({ has_backup_schedule: false }))).toBe('None are made on "B".');
  expect(sentenceOf('hooks', onB({ hooks: ['dns.sh', 'vip'] }))).toMatch(/^"A" lacks dns\.sh and vip\. /);
});

test.each([onB, onBoth])('without the package, the line says how to make a backup: %#', (on) => {
  const commands = { ...usualCommands, installed_by: 'hand' } as const;
  expect(sentenceOf('backups', on({ commands, has_backup_schedule: false }))).toMatch(/pg_dump.*only records/);
});

const unlogged = { sentence: 'Unlogged tables will be empty.' };

test.each<[string, Partial<SetupFacts>, string]>([
  ['Automatic failover is switched off', { settings: { ...settings, auto_failover: false } }, 'open'],
  ['Only an admin may promote B', onB({ isManualOnly: true }), 'open'],
  ['"A" says: Unlogged tables', onBoth({ switchover_obstacle: unlogged }), 'open'],
  ['no other server', { members: [member(1)] }, 'done'],
  ['"A" does not have the Debian package', { members: [member(1, { commands: docker }), member(2)] }, 'done'],
  ['ann paused', { takeOverBlocker: { sentence: 'ann paused automatic failover.' } }, 'done'],
  ['B is not ready', onB({ fault: { sentence: 'B is not ready.' } }), 'done'],
  ['2.1.0 on "B"', onB({ version: '2.1.0' }), 'done'],
  [
    'sorts text',
    { members: [member(1, { text_order: { glibc: '2.36' } }), member(2, { text_order: { glibc: '2.41' } })] },
    'done',
  ],
])('the list does not promise a hand-over that cannot happen: %s', (reason, changes, state) => {
  const line = evaluateSetup({ ...finished, ...changes }).find(({ name }) => name === 'reboots');
  expect(line).toMatchObject({ state, commands: [], sentence: expect.stringContaining(reason) });
  expect(line?.sentence).not.toContain('Main hands over');
});

test.each<[string, Partial<SetupFacts>]>([
  ["a secondary's PostgreSQL", onB({ switchover_obstacle: unlogged })],
  ['one of two secondaries', { members: [member(1), member(2, { version: '2.1.0' }), member(3)] }],
])('%s does not keep main from a hand-over', (_, changes) => {
  expect(sentenceOf('reboots', changes)).toBe('Main hands over before it reboots or powers off.');
});
