/** Rows of the verdict about what runs beside the databases: the arbiter with its guard, Redis, and durability. */
import { headlineAndRest, inTurn, say, type Sentence } from '@proxpanel/contracts/messages/say';
import { isHarmful, sayRecoverySetting } from '../replication/recovery-settings.ts';
import { AT_RISK, effectOnly, sayCheck, seeDetails } from './briefs.ts';
import { check, eachNode } from './check.ts';
import { row, type VerdictRow } from './rule.ts';
import type { BriefWording } from './traits.ts';

const briefArbiter: BriefWording = () => ({ effect: AT_RISK, action: say('Check the arbiter.') });

export const ROWS_OF_SERVICES: readonly VerdictRow[] = [
  row({
    code: 'arbiter_away',
    rank: 'no_spare',
    incident: 'availability',
    doctorTopic: 'arbiter',
    notice: 'arbiter_away',
    level: 'at_risk',
    topic: 'rest',
    act: 'look_at_arbiter',
    when: ({ arbiter, role, copies, main }) => {
      if (arbiter?.state !== 'away') return null;
      return { main, others: role === 'main' ? copies.map(({ name }) => name) : null };
    },
    words: ({ main, others }) => [
      say('The arbiter does not answer, and nobody takes over by itself.'),
      sayWhoPromises(main, others),
    ],
    brief: briefArbiter,
  }),
  row({
    code: 'arbiter_forgot',
    rank: 'no_spare',
    incident: 'availability',
    doctorTopic: 'arbiter',
    level: 'at_risk',
    topic: 'rest',
    act: 'look_at_arbiter',
    when: ({ arbiter }) => (arbiter?.state === 'forgetful' ? {} : null),
    words: () => [
      say('The arbiter has lost what it knew.'),
      say('The servers wait for one lease before they trust it again.'),
    ],
    brief: briefArbiter,
  }),
  row({
    code: 'guard_dead',
    rank: 'paperwork',
    node: 'self',
    notice: 'guard_dead',
    level: 'at_risk',
    topic: 'rest',
    act: 'look_at_arbiter',
    when: ({ arbiter, self, copies }) => (arbiter?.guardAlive === false && copies.length > 0 ? { self } : null),
    words: (params) => [
      say("The guard beside {self}'s PostgreSQL does not run.", params),
      say('If the panel hangs, nobody shuts its writes in time, and two servers may write.'),
    ],
    brief: ({ self }) => ({ effect: AT_RISK, action: sayCheck(self) }),
  }),
  check({
    code: 'recovery_setting',
    isRisk: true,
    when: eachNode(({ name: server, recovery_settings: settings = [] }, { copies }) =>
      settings.map((setting) => {
        const params = { server, names: [setting.name] };
        return {
          subject: setting.name,
          // A main without a secondary does not start as a standby.
          severity: copies.length === 0 ? 'info' : isHarmful(setting) ? 'critical' : 'warning',
          params,
          message: say("{server}'s PostgreSQL may fail at its next start or promotion, because of {names}.", params),
          remedy: sayRecoverySetting(setting),
        };
      }),
    ),
    brief: seeDetails,
  }),
  row({
    code: 'redis_alert',
    rank: 'paperwork',
    incident: 'redis',
    doctorTopic: 'redis',
    node: 'self',
    level: 'at_risk',
    topic: 'rest',
    act: null,
    when: ({ redis: { alert } }) => (alert === null ? null : { alert: inTurn(alert) }),
    words: ({ alert }) => headlineAndRest(alert),
    brief: seeDetails,
  }),
  row({
    code: 'redis_down',
    rank: 'paperwork',
    incident: 'redis',
    doctorTopic: 'redis',
    node: 'self',
    notice: 'redis_down',
    level: 'at_risk',
    topic: 'rest',
    act: null,
    when: ({ redis: { isDown, fault = null, start = null }, self }) =>
      isDown ? { self, fault, command: fault === null ? start : null } : null,
    words: ({ self, fault, command }) =>
      fault === null
        ? [
            say("{self}'s Redis does not run: sessions and caches are missing, and the database works.", { self }),
            command === null
              ? say('Start it again; its log says why it ended.')
              : inTurn(say('The command starts it again, and shows its log.'), say('Run: {command}', { command })),
          ]
        : [
            say("{self}'s panel cannot use its Redis: sessions and caches are missing, and the database works.", {
              self,
            }),
            inTurn(fault, say('Check Redis and REDIS_URL.')),
          ],
    brief: seeDetails,
  }),
  row({
    code: 'sync_degraded',
    rank: 'no_spare',
    incident: 'availability',
    level: 'at_risk',
    topic: 'rest',
    act: null,
    when: ({ durability, main }) => (durability === 'degraded' ? { main } : null),
    words: (params) => [
      say('Writes do not wait for a second server now. If {main} is lost, the newest ones may be lost.', params),
      say('They wait again as soon as a secondary has caught up and PostgreSQL has finished any running checkpoint.'),
    ],
    brief: effectOnly(say('A failover now could lose data.')),
  }),
];

export const ROW_OF_ARBITER_BESIDE: VerdictRow = row({
  code: 'arbiter_beside',
  rank: 'paperwork',
  doctorTopic: 'arbiter',
  notice: 'arbiter_beside_server',
  level: 'at_risk',
  topic: 'rest',
  act: 'look_at_arbiter',
  when: ({ arbiter }) => (arbiter?.beside == null ? null : { beside: arbiter.beside }),
  words: (params) => [
    say('The arbiter runs on the machine of {beside}: if that machine is lost, the third vote is lost too.', params),
    say('Put it on a third machine.'),
  ],
  brief: briefArbiter,
});

/** `others`: the names of the secondaries. null: this server is a secondary itself. */
function sayWhoPromises(main: string, others: readonly string[] | null): Sentence | null {
  if (others === null) return say('{main} may write only as long as every secondary promises to wait.', { main });
  if (others.length === 0) return null;
  return say(
    others.length === 1
      ? '{main} may write only as long as {others} promises to wait.'
      : '{main} may write only as long as {others} promise to wait.',
    { main, others },
  );
}
