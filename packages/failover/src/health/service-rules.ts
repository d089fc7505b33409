/** Rows of the verdict about what runs beside the databases: the arbiter with its guard, Redis, and durability. */
import { headlineAndRest, inTurn, say, type Sentence } from './say.ts';
import { row, type VerdictRow } from './verdict-row.ts';

export const ROWS_OF_SERVICES: readonly VerdictRow[] = [
  row({
    code: 'arbiter_away',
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
  }),
  row({
    code: 'arbiter_forgot',
    level: 'at_risk',
    topic: 'rest',
    act: 'look_at_arbiter',
    when: ({ arbiter }) => (arbiter?.state === 'forgetful' ? {} : null),
    words: () => [
      say('The arbiter has lost what it knew.'),
      say('The servers wait for one lease before they trust it again.'),
    ],
  }),
  row({
    code: 'guard_dead',
    level: 'at_risk',
    topic: 'rest',
    act: 'look_at_arbiter',
    when: ({ arbiter, self, copies }) => (arbiter?.guardAlive === false && copies.length > 0 ? { self } : null),
    words: (params) => [
      say("The guard beside {self}'s PostgreSQL does not run.", params),
      say('If the panel hangs, nobody shuts its writes in time, and two servers may write.'),
    ],
  }),
  row({
    code: 'arbiter_beside',
    level: 'at_risk',
    topic: 'rest',
    act: 'look_at_arbiter',
    when: ({ arbiter }) => (arbiter?.beside == null ? null : { beside: arbiter.beside }),
    words: (params) => [
      say('The arbiter runs on the machine of {beside}: if that machine is lost, the third vote is lost too.', params),
      say('Put it on a third machine.'),
    ],
  }),
  row({
    code: 'recovery_setting',
    level: 'at_risk',
    topic: 'rest',
    act: null,
    when: ({ recoverySettings, copies }) => (copies.length === 0 ? null : (recoverySettings ?? null)),
    words: (params) => [
      say("{server}'s PostgreSQL may fail at its next start or promotion, because of {names}.", params),
      say('Correct its configuration before you restart it.'),
    ],
  }),
  row({
    code: 'redis_alert',
    level: 'at_risk',
    topic: 'rest',
    act: null,
    when: ({ redis: { alert } }) => (alert === null ? null : { alert: inTurn(alert) }),
    words: ({ alert }) => headlineAndRest(alert),
  }),
  row({
    code: 'redis_down',
    level: 'at_risk',
    topic: 'rest',
    act: null,
    when: ({ redis, self }) => (redis.isDown ? { self, command: redis.start ?? null } : null),
    words: (params) => [
      say("{self}'s Redis does not run: sessions and caches are missing, and the database works.", params),
      params.command === null
        ? say('Start it again; its log says why it ended.')
        : inTurn(
            say('The command starts it again, and shows its log.'),
            say('Run: {command}', { command: params.command }),
          ),
    ],
  }),
  row({
    code: 'sync_degraded',
    level: 'at_risk',
    topic: 'rest',
    act: null,
    when: ({ durability, main }) => (durability === 'degraded' ? { main } : null),
    words: (params) => [
      say('Writes do not wait for a second server now. If {main} is lost, the newest ones may be lost.', params),
      say('They wait again as soon as a secondary has caught up.'),
    ],
  }),
];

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
