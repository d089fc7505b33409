/** Conditions of each server's configuration, and of the background tasks that maintain it. */
import { ARBITER_TOKEN_REMEDY } from '../blockers/main-blockers.ts';
import { nextToUpdate } from '../versions/next-update.ts';
import { inTurn, say, type Sentence } from '@proxpanel/contracts/messages/say';
import { atRisk, seeDetails } from './briefs.ts';
import { check, type Hit } from './check.ts';
import type { ComponentFacts } from './component-facts.ts';
import type { VerdictFacts } from './facts.ts';
import type { VerdictRow } from './rule.ts';

/** The differences between servers that do not end by themselves, and that no rolling update causes. */
const PARITY_REMEDIES: Readonly<Record<string, Sentence>> = {
  environment: say('Copy the value to the other server, and restart the panel there. Pause automatic failover first.'),
  certificate: say('Renew the certificate.'),
  clock: say('Turn on time synchronisation on both servers.'),
};

/** `update_pending` and the set-up list report these differences. */
const TOLD_ELSEWHERE: readonly string[] = ['panel_version', 'backups', 'hooks'];

const MAIN_IS_UNREACHABLE = [
  'main_lost_counting',
  'main_lost_blocked',
  'main_lost_by_hand',
  'main_lost_arbiter',
  'link_cut',
] as const;

export const ROWS_OF_CONFIGURATION: readonly VerdictRow[] = [
  check({
    code: 'text_order',
    isRisk: true,
    severity: 'critical',
    when: ({ textOrder }) => textOrder,
    brief: seeDetails,
  }),
  check({
    code: 'setting_lowered',
    isRisk: true,
    severity: 'critical',
    when: ({ loweredSettings }) => loweredSettings,
    brief: atRisk,
  }),
  // Never critical: that would stop a failback, and a role change or an update may be the cure.
  check({
    code: 'defect_repeats',
    when: ({ hasRepeatedDefect }, { self }) =>
      hasRepeatedDefect && {
        message: say("{self}'s panel keeps running into a software defect.", { self }),
        remedy: say(
          'Search its log for {word}, and report those lines. This warning blocks no switchover, failover or update.',
          { word: '"defect"' },
        ),
      },
    brief: seeDetails,
  }),
  check({
    code: 'task_failed',
    suppressedBy: ['commits_hang', 'cannot_save', 'database_down', 'copy_down', 'switching', 'switching_granted'],
    when: failedTasks((name) => !/^(redis|arbiter|fence)/.test(name)),
    brief: seeDetails,
  }),
  check({
    code: 'hook_failed',
    ignoresPause: true,
    when: ({ failedHooks }) =>
      failedHooks.map(({ name, message }) => ({
        subject: name,
        message,
        remedy: say(
          'Fix or remove the hook. A failed hook runs again when its file changes; its output is in the log of the panel.',
        ),
      })),
    brief: seeDetails,
  }),
  check({
    code: 'redis_task_failed',
    incident: 'redis',
    doctorTopic: 'redis',
    suppressedBy: [
      'redis_down',
      'redis_alert',
      'split_brain',
      'switching',
      'switching_granted',
      ...MAIN_IS_UNREACHABLE,
    ],
    when: failedTasks((name) => name.startsWith('redis')),
    brief: seeDetails,
  }),
  check({
    code: 'arbiter_task_failed',
    doctorTopic: 'arbiter',
    suppressedBy: ['arbiter_away'],
    when: failedTasks((name) => name.startsWith('arbiter')),
    brief: seeDetails,
  }),
  check({
    code: 'parity_differs',
    suppressedBy: ['script_waits', 'cloning'],
    notice: null,
    when: ({ parity }) =>
      parity.flatMap(({ node_id: nodeId, lines }) =>
        lines
          .filter(({ state, name }) => state === 'differs' && !TOLD_ELSEWHERE.includes(name))
          .map((line): Hit => {
            const remedy = remedyOf(line);
            const message = inTurn(line.name === 'certificate' ? say('A TLS certificate needs renewal.') : null, line);
            // One slow probe looks like a wrong clock.
            const isDelayed = line.name === 'clock';
            return {
              nodeId,
              isDelayed,
              subject: line.name,
              severity: remedy === null ? 'info' : 'warning',
              message,
              remedy,
            };
          }),
      ),
    brief: seeDetails,
  }),
  check({
    code: 'update_pending',
    severity: 'info',
    notice: 'versions_differ',
    when: ({ nodes }) => {
      const next = nextToUpdate(nodes.map(({ name, version, is_main: isMain }) => ({ name, version, isMain })));
      if (next === null) return null;
      const versions = [...new Set(nodes.flatMap(({ version }) => version ?? []))];
      return {
        nodeId: null,
        message: say('The servers run different panel versions: {versions}.', { versions }),
        remedy: say('Update {next} now: its version is older.', { next }),
      };
    },
    suppressedBy: ['versions_differ'],
    brief: seeDetails,
  }),
  check({
    code: 'restart_pending',
    severity: 'info',
    // A clone replaces the settings.
    suppressedBy: ['restart_needed', 'script_waits', 'cloning'],
    when: ({ pendingRestart: names, replacedProgram }, { restart }) => [
      restart && { message: say('Restart PostgreSQL to apply: {names}.', { names }), command: restart.command },
      replacedProgram && {
        subject: 'program',
        severity: 'warning',
        // An update usually restarts PostgreSQL itself.
        isDelayed: true,
        message: say('PostgreSQL was installed anew, but its old program still runs. Restart it.'),
        command: replacedProgram.command,
      },
    ],
    brief: seeDetails,
  }),
];

/** Each server has its own login at the arbiter, so those variables must not be copied. */
function remedyOf({ name, sentence }: Sentence & { name: string }): Sentence | null {
  if (name === 'environment' && sentence.includes('ARBITER_')) return ARBITER_TOKEN_REMEDY;
  return PARITY_REMEDIES[name] ?? null;
}

function failedTasks(
  isIncluded: (name: string) => boolean,
): (components: ComponentFacts, facts: VerdictFacts) => Hit[] {
  return (components, facts) =>
    [...components.failedTasks]
      .filter(([name]) => isIncluded(name) && isDue(name, facts))
      .map(([name, message]) => ({ subject: name, notice: name, message, isDelayed: true }));
}

/** Some tasks run in one state only. Afterwards nothing retries them, so their last error means nothing. */
function isDue(task: string, { role, databaseState, copies, standing }: VerdictFacts): boolean {
  if (task === 'resume_main' || task === 'end_of_wal') return role === 'main' && databaseState !== 'writable';
  if (task === 'arbiter_position') return role === 'main';
  if (task === 'setup_script') return standing.divergence !== null || copies.some(({ joining }) => joining !== null);
  return true;
}
