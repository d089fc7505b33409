/** Evaluates the set-up list. It is a view of the facts, and no condition: an open line changes no verdict. */
import type { ClusterSettings } from '@proxpanel/contracts/cluster/settings';
import type { ParityFacts } from '@proxpanel/contracts/health/parity';
import { setupNames, type SetupLine, type SetupName } from '@proxpanel/contracts/health/setup-list';
import { backupCommand, certificateCommand, panelCommand, quoted } from '@proxpanel/contracts/messages/host-commands';
import { inTurn, say, type Sentence } from '@proxpanel/contracts/messages/say';
import type { RadiusState } from '@proxpanel/contracts/radius/status';
import { sayMissingHooks } from '@proxpanel/failover/health/missing-hooks';
import type { NotificationsMemory } from '../notifications/context.ts';
import {
  findLastingObstacle,
  findPassingObstacle,
  type HandOverFacts,
  type HandOverMember,
} from './hand-over-outlook.ts';

/** A member as it last reported. undefined: not known. */
export interface SetupMember
  extends
    HandOverMember,
    Pick<ParityFacts, 'has_backup_schedule' | 'has_local_backups' | 'has_https' | 'is_self_signed' | 'hooks'> {
  readonly nodeId: number;
  readonly address: string;
  readonly radius: RadiusState;
  readonly hasHeardRouter: boolean;
  readonly hasWitness: boolean | undefined;
}

export interface SetupFacts extends HandOverFacts {
  readonly members: readonly SetupMember[];
  readonly settings: Pick<
    ClusterSettings,
    | 'auto_failover'
    | 'durability'
    | 'forward_writes'
    | 'hand_over_on_shutdown'
    | 'isolation_checks'
    | 'setup_declined'
    | 'tls'
  >;
  readonly tlsOffReason?: Sentence | undefined;
  readonly hasArbiter: boolean;
  readonly channels: NotificationsMemory['enabledChannels'];
  /** The admin's own tool, if it has reported a backup lately. */
  readonly otherBackupTool: string | null;
}

type Found = Omit<SetupLine, 'name'>;

const LINES: Readonly<Record<SetupName, (facts: SetupFacts) => Found | null>> = {
  radius: evaluateRadius,
  routers: evaluateRouters,
  notifications: evaluateNotifications,
  backups: evaluateBackups,
  offsite: evaluateOffsite,
  https: evaluateHttps,
  tls: evaluateTls,
  forwarding: evaluateForwarding,
  reboots: evaluateReboots,
  witness: evaluateWitness,
  hooks: evaluateHooks,
};

export function evaluateSetup(facts: SetupFacts): SetupLine[] {
  return setupNames.flatMap((name): SetupLine[] => {
    const found = LINES[name](facts);
    if (found === null) return [];
    const isDeclined = found.state !== 'done' && facts.settings.setup_declined.includes(name);
    return [isDeclined ? { name, ...found, state: 'declined', commands: [] } : { name, ...found }];
  });
}

const done = (sentence: Sentence): Found => ({ state: 'done', commands: [], ...sentence });
const open = (sentence: Sentence, commands: Found['commands'] = []): Found => ({
  state: 'open',
  commands,
  ...sentence,
});

function unknown(members: readonly SetupMember[]): Found {
  return { state: 'unknown', commands: [], ...say('Not known yet for {servers}.', { servers: namesOf(members) }) };
}

function namesOf(members: readonly SetupMember[]): string[] {
  return members.map(({ name }) => `"${name}"`);
}

/** Main comes first, because the key of the backups is made there. */
function commandsFor(members: readonly SetupMember[], commandOf: (member: SetupMember) => string): Found['commands'] {
  return members
    .toSorted((one, other) => Number(other.isMain) - Number(one.isMain))
    .map((member) => ({ node_id: member.nodeId, server: member.name, command: commandOf(member) }));
}

interface Need {
  readonly has: (member: SetupMember) => boolean | undefined;
  readonly done: Sentence;
  readonly lacking: (servers: string[]) => Sentence;
  readonly command?: (member: SetupMember) => string;
}

/** Every member needs it, because any of them may become main. */
function onEachMember(members: readonly SetupMember[], { has, command, ...need }: Need): Found {
  const lacking = members.filter((member) => has(member) === false);
  if (lacking.length > 0) return open(need.lacking(namesOf(lacking)), command ? commandsFor(lacking, command) : []);
  const silent = members.filter((member) => has(member) === undefined);
  return silent.length > 0 ? unknown(silent) : done(need.done);
}

/** A RADIUS that is set up and fails has a condition. */
function evaluateRadius({ members }: SetupFacts): Found {
  return onEachMember(members, {
    has: ({ radius }) => (radius === 'unknown' ? undefined : radius !== 'not_set_up' && radius !== 'off'),
    done: say('It is set up on every server.'),
    lacking: (servers) =>
      say('RADIUS is off or not set up on {servers}, so subscribers cannot sign in there.', { servers }),
    command({ radius, commands, address }) {
      if (radius === 'off') return panelCommand(commands, 'radius --on');
      if (commands.installed_by === 'hand')
        return panelCommand(commands, 'radius --directory /etc/freeradius/proxpanel');
      return `${commands.in_panel}proxpanel-setup ${quoted(address)} --radius`;
    },
  });
}

/** One server is enough: a router asks its second entry only when the first one fails. */
function evaluateRouters({ members }: SetupFacts): Found {
  if (members.some(({ hasHeardRouter }) => hasHeardRouter)) return done(say('A router has asked RADIUS.'));
  const silent = members.filter(({ radius }) => radius === 'unknown');
  if (silent.length > 0) return unknown(silent);
  return open(say('No router has asked RADIUS yet. Add your routers, and paste the recipe into each.'));
}

function evaluateNotifications({ channels }: SetupFacts): Found {
  if (channels === null) return { state: 'unknown', commands: [], ...say('Not known yet.') };
  const working = channels.find(({ hasDelivered }) => hasDelivered);
  if (working !== undefined) return done(say('The channel "{name}" works.', working));
  const [untested] = channels;
  return untested === undefined
    ? open(say('Nobody would be told of a failure. Add a channel, and send a test message.'))
    : open(say('The channel "{name}" has delivered nothing since it was saved. Send a test message.', untested));
}

function evaluateBackups({ members, otherBackupTool: tool }: SetupFacts): Found {
  const isFirst = !members.some(({ has_backup_schedule: has }) => has === true);
  if (isFirst && tool !== null) return done(say('{tool} makes the backups.', { tool }));
  // An installation by hand has no `proxpanel-backup`.
  const byHand = members.find(
    ({ commands, has_backup_schedule: has }) => commands.installed_by === 'hand' && has === false,
  );
  const howTo = byHand
    ? say(
        'Back up the database every night, for example with pg_dump, and the key and files with "{backup}". End your script with this command, which only records the backup.',
        { backup: panelCommand(byHand.commands, 'backup FILE') },
      )
    : null;
  const nothing = members.every(({ commands }) => commands.installed_by === 'hand')
    ? say('No backup is known.')
    : say('Nothing is backed up.');
  return onEachMember(members, {
    has: ({ has_backup_schedule: has }) => has,
    done: say('They are scheduled on every server.'),
    lacking: (servers) => inTurn(isFirst ? nothing : say('None are made on {servers}.', { servers }), howTo),
    command({ commands }) {
      if (commands.installed_by === 'hand') return panelCommand(commands, 'backup-done --tool YOUR-TOOL');
      return backupCommand(commands, 'on');
    },
  });
}

/** Only the admin knows such a place. One server is enough, because each makes a backup in either role. */
function evaluateOffsite({ members }: SetupFacts): Found | null {
  const scheduled = members.filter(({ has_backup_schedule: has }) => has === true);
  if (scheduled.length === 0) return null;
  const chosen = scheduled.filter(({ has_local_backups: isLocal }) => isLocal !== true);
  if (chosen.length > 0) return done(say('You have chosen the directory on {servers}.', { servers: namesOf(chosen) }));
  const silent = members.filter(({ has_backup_schedule: has }) => has === undefined);
  if (silent.length > 0) return unknown(silent);
  return open(
    say('The backups would be lost together with the servers. Name a directory that is mounted from another machine.'),
    // The other servers encrypt if the cluster does.
    commandsFor(scheduled, ({ commands, isMain }) =>
      backupCommand(commands, `on DIRECTORY${isMain ? ' --encrypt' : ''}`),
    ),
  );
}

/** Once a server has a real certificate, all need one: after a failover, browsers would warn, or refuse because of HSTS. */
function evaluateHttps({ members }: SetupFacts): Found {
  const real = members.find((member) => member.has_https === true && member.is_self_signed === false);
  const inClear = namesOf(members.filter(({ has_https: has }) => has === false));
  return onEachMember(members, {
    has: (member) => (real !== undefined && member.is_self_signed === true ? false : member.has_https),
    done: say('Every server has https.'),
    lacking: (servers) =>
      real === undefined || inClear.length > 0
        ? say('Passwords reach the page of {servers} unencrypted.', { servers: inClear })
        : say('"{name}" has a real certificate, but browsers warn of the self-signed one of {servers}.', {
            name: real.name,
            servers,
          }),
    command: ({ commands, has_https: has }) =>
      has === true ? certificateCommand(commands) : panelCommand(commands, 'https on --self-signed'),
  });
}

function onMain({ members }: SetupFacts, words: string): Found['commands'] {
  return commandsFor(
    members.filter(({ isMain }) => isMain),
    ({ commands }) => panelCommand(commands, words),
  );
}

function evaluateTls(facts: SetupFacts): Found {
  const { tls } = facts.settings;
  if (tls === 'on') return done(say('The servers encrypt what they send each other.'));
  if (tls === 'starting') return open(say('It is being switched on.'));
  const risk = say('All customer data cross the network unencrypted.');
  return open(inTurn(risk, facts.tlsOffReason ?? null), onMain(facts, 'tls on'));
}

function evaluateForwarding(facts: SetupFacts): Found {
  return facts.settings.forward_writes
    ? done(say('Every server accepts writes.'))
    : open(say('Only the address of main accepts writes.'), onMain(facts, 'forward-writes on'));
}

/** There is no line where the setting would do nothing. */
function evaluateReboots(facts: SetupFacts): Found | null {
  const { members, settings, hasArbiter } = facts;
  if (!members.some(({ commands }) => commands.installed_by === 'debian')) return null;
  if (settings.durability === 'sync' && !hasArbiter) return null;
  const outage = say('Nobody can save while main reboots.');
  if (!settings.hand_over_on_shutdown) return open(outage, onMain(facts, 'hand-over on'));
  const lasting = findLastingObstacle(facts);
  if (lasting !== null) return open(inTurn(outage, say('The hand-over is on, but cannot happen.'), lasting));
  // No task for an admin, so the list does not reopen at each pause or update.
  const passing = findPassingObstacle(facts);
  return passing === null
    ? done(say('Main hands over before it reboots or powers off.'))
    : done(inTurn(say('The hand-over is on, but main would keep its role if it shut down now.'), passing));
}

function evaluateWitness({ members, settings, hasArbiter }: SetupFacts): Found {
  if (hasArbiter) return done(say('The arbiter decides who is main.'));
  const risk = say('A secondary that is cut off would take over from a healthy main.');
  if (!settings.isolation_checks) return open(inTurn(say('The isolation checks are off.'), risk));
  if (members.length < 2) return open(say('The servers look for witnesses when a second one has joined.'));
  return onEachMember(members, {
    has: ({ hasWitness }) => hasWitness,
    done: say('Every server has a witness.'),
    lacking: (servers) =>
      inTurn(
        say('No witness yet for {servers}.', { servers }),
        risk,
        say('A gateway or router that answers becomes one within 3 minutes; otherwise choose witnesses.'),
      ),
  });
}

/** Hooks are optional, so there is no line until a member has one. */
function evaluateHooks({ members }: SetupFacts): Found | null {
  if (members.every(({ hooks = [] }) => hooks.length === 0)) return null;
  const missing = sayMissingHooks(members);
  if (missing !== null) return open(inTurn(missing, say('Copy each hook and its keys to every server.')));
  const silent = members.filter(({ hooks }) => hooks === undefined);
  return silent.length > 0 ? unknown(silent) : done(say('Every server has the same hooks.'));
}
