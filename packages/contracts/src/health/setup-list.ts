/** What a new cluster still needs besides a second server (docs/install-debian.md#the-set-up-list). */
import { z } from 'zod';
import { say, type Sentence } from '../messages/say.ts';
import { nodeIdSchema, sentenceSchema } from '../primitives.ts';

export const setupNames = [
  'radius',
  'routers',
  'notifications',
  'backups',
  'offsite',
  'https',
  'tls',
  'forwarding',
  'reboots',
  'witness',
  'hooks',
] as const;
export type SetupName = (typeof setupNames)[number];

export function isSetupName(name: string): name is SetupName {
  return setupNames.some((known) => known === name);
}

export const setupTitles: Readonly<Record<SetupName, Sentence>> = {
  radius: say('RADIUS'),
  routers: say('Routers'),
  notifications: say('Notifications'),
  backups: say('Backups'),
  offsite: say('Backups on another machine'),
  https: say('https'),
  tls: say('TLS between the servers'),
  forwarding: say('Write forwarding'),
  reboots: say('Reboots'),
  witness: say('Witness or arbiter'),
  hooks: say('Hooks'),
};

/** The page that settles a line. */
export const setupPages: Readonly<Partial<Record<SetupName, string>>> = {
  routers: '/routers',
  notifications: '/settings/cluster/configure#notifications',
  witness: '/settings/cluster/configure#isolation',
};

export const setupLineSchema = sentenceSchema.extend({
  name: z.enum(setupNames),
  /** `unknown`: a member has not answered since this panel started, or its panel is older. */
  state: z.enum(['open', 'done', 'declined', 'unknown']),
  /** What settles an open line, to be run as root on each of these servers. */
  commands: z.array(z.object({ node_id: nodeIdSchema, server: z.string(), command: z.string() })),
});
export type SetupLine = z.infer<typeof setupLineSchema>;

/** Returns the setting `setup_declined` with these lines declined, or open again. */
export function withDeclined(declined: readonly string[], names: readonly SetupName[], isDeclined: boolean): string[] {
  const others = declined.filter((name) => !names.some((named) => named === name));
  return isDeclined ? [...others, ...new Set(names)] : others;
}

/** Returns the commands or the page that settle an open line, as the command line prints them. */
export function stepsOf({ name, state, commands }: SetupLine, apiUrl: string): string[] {
  if (state !== 'open') return [];
  const page = setupPages[name];
  if (page !== undefined) return [`open ${apiUrl.replace(/\/$/, '')}${page}`];
  return commands.map(({ server: where, command }) => `on ${where}: ${command}`);
}
