/** The last rows of the verdict. They apply only if nothing is wrong now, and say what would happen if main were lost. */
import { headlineAndRest, inTurn, say, type Sentence } from './say.ts';
import type { VerdictFacts } from './verdict-facts.ts';
import { goodCopy } from './verdict-of-copies.ts';
import { row, type VerdictRow } from './verdict-row.ts';

/** Blockers that have their own rows in the verdict, each with its own next step for the admin. */
const TOLD_ELSEWHERE: ReadonlySet<string> = new Set([
  'switched_off',
  'hold',
  'flapping',
  'versions_differ',
  'arbiter_away',
  'arbiter_forgot',
]);

type Outlook = 'protected' | 'protected_sync' | 'protected_arbiter';

/** A cluster replaces no backup: a mistake is on all servers at once. */
function sayLastBackup({ backup }: VerdictFacts): Sentence | null {
  if (backup === undefined) return null;
  return backup === null
    ? say('No backup is known.')
    : say('The last backup was made {ago_ms} ago.', { ago_ms: backup.agoMs });
}

function outlookOf(facts: VerdictFacts, code: Outlook) {
  const { isStarting, main, takeOver, durability, arbiter, rehearsal } = facts;
  const copy = goodCopy(facts);
  if (isStarting || copy === undefined || takeOver.blockers.length > 0) return null;
  // If the arbiter does not answer or has lost data, no secondary takes over now. But a secondary reports this only in its
  // next reply. Do not promise a failover before that reply.
  if (arbiter !== null && arbiter.state !== 'ok') return null;
  const holds = durability === 'sync' ? 'protected_sync' : arbiter === null ? 'protected' : 'protected_arbiter';
  if (holds !== code) return null;
  return {
    main,
    other: copy.name,
    after_ms: takeOver.afterMs,
    // The lag of now would change with each poll. Round up to 0.1 s: the sentence says "at most", and has no shorter time.
    worst_lag_ms: Math.ceil((copy.worstLagSeconds ?? copy.lagSeconds ?? 0) * 10) * 100,
    // If main's panel hangs and its guard does not run, main takes writes even after its lease has ended.
    never_two: arbiter === null || arbiter.guardAlive === false ? 0 : 1,
    rehearsed_ago_ms: rehearsal?.agoMs ?? null,
    rehearsed_gap_ms: rehearsal?.ok === true ? rehearsal.gapMs : null,
    backup: sayLastBackup(facts),
  };
}

type Protection = NonNullable<ReturnType<typeof outlookOf>>;

function sayLastRehearsal({ rehearsed_ago_ms: agoMs, rehearsed_gap_ms: gapMs }: Protection): Sentence | null {
  if (agoMs === null) return null;
  return gapMs === null
    ? say('Last rehearsed {ago_ms} ago: a change would have been refused.', { ago_ms: agoMs })
    : say('Last rehearsed {ago_ms} ago: writes would pause for {pause_ms}.', { ago_ms: agoMs, pause_ms: gapMs });
}

function sayWhoTakesOver(code: Outlook, params: Protection): Sentence {
  if (code === 'protected_sync') {
    return say(
      params.never_two === 1
        ? 'If {main} is lost now, {other} takes over in about {after_ms}, and nothing that was saved is lost, and the arbiter gives the right to write to one server at a time.'
        : 'If {main} is lost now, {other} takes over in about {after_ms}, and nothing that was saved is lost.',
      params,
    );
  }
  return say(
    params.never_two === 1
      ? 'If {main} is lost now, {other} takes over in about {after_ms}, and the arbiter gives the right to write to one server at a time.'
      : 'If {main} is lost now, {other} takes over in about {after_ms}.',
    params,
  );
}

function protectedRow(code: Outlook): VerdictRow {
  return row({
    code,
    level: 'protected',
    topic: 'copy',
    act: 'promote',
    when: (facts) => outlookOf(facts, code),
    words: (params) => [
      sayWhoTakesOver(code, params),
      inTurn(
        say('Automatic failover is armed.'),
        params.worst_lag_ms === 0
          ? say('{other} has all that {main} wrote.', params)
          : say('In the last hour, {other} was at most {worst_lag_ms} behind.', params),
        sayLastRehearsal(params),
        params.backup,
      ),
    ],
  });
}

export const ROWS_OF_OUTLOOK: readonly VerdictRow[] = [
  row({
    code: 'restart_needed',
    level: 'unprotected',
    topic: 'copy',
    act: ({ restart }) => (restart?.command == null ? null : 'copy_command'),
    when: ({ role, copies, restart }) =>
      role === 'main' && copies.length === 0 && restart !== null ? { command: restart.command } : null,
    words: () => [say('PostgreSQL has to be restarted once before a second server can join.')],
  }),
  row({
    code: 'not_armed',
    level: 'at_risk',
    topic: 'copy',
    act: 'look_at_server',
    when: ({ isStarting, copies, takeOver, main }) => {
      const blocker = takeOver.blockers.find(({ code }) => !TOLD_ELSEWHERE.has(code));
      const [copy] = copies;
      if (isStarting || copy === undefined || blocker === undefined) return null;
      return { main, node_id: copy.nodeId, blocker: blocker.code, reason: inTurn(blocker) };
    },
    words: (params) => [say('If {main} is lost now, nobody takes over by itself.', params), params.reason],
  }),
  row({
    code: 'held',
    level: 'by_hand',
    topic: 'failover',
    act: 'end_hold',
    when: ({ takeOver: { hold }, copies, main }) => {
      if (hold === null || copies.length === 0) return null;
      return { main, actor: hold.actor, reason: hold.reason, left_ms: hold.leftMs };
    },
    words: (params) => [
      say('{actor} holds automatic failover for another {left_ms}: “{reason}”.', params),
      say('If {main} is lost meanwhile, you decide.', params),
    ],
  }),
  row({
    code: 'auto_off',
    level: 'by_hand',
    topic: 'failover',
    act: 'switch_on',
    when: (facts) => {
      const { takeOver, copies, main } = facts;
      if (takeOver.isOn || copies.length === 0) return null;
      return { main, others: copies.map(({ name }) => name), backup: sayLastBackup(facts) };
    },
    words: (params) => [
      say('If {main} is lost now, writes stop until somebody makes {others} main.', params),
      inTurn(say('Automatic failover is switched off.'), params.backup),
    ],
  }),
  protectedRow('protected'),
  protectedRow('protected_sync'),
  protectedRow('protected_arbiter'),
  row({
    code: 'main_without_second',
    level: 'unprotected',
    topic: 'copy',
    act: 'show_join',
    when: (facts) =>
      facts.role === 'main' && facts.copies.length === 0 ? { main: facts.main, backup: sayLastBackup(facts) } : null,
    words: (params) => [
      say('{main} has no second server: if it is lost, everything since the last backup is lost too.', params),
      inTurn(say('A second one can join it and hold a live copy.'), params.backup),
    ],
  }),
  row({
    code: 'membership_ended',
    level: 'unprotected',
    topic: 'copy',
    act: ({ ended }) => (ended?.mayLeave === true ? 'leave' : null),
    when: ({ ended }) => (ended === null ? null : { reason: inTurn(ended) }),
    since: ({ ended }) => ended?.at ?? null,
    words: ({ reason }) => headlineAndRest(reason),
  }),
  row({
    code: 'standalone',
    level: 'unprotected',
    topic: 'copy',
    act: 'set_up',
    when: ({ role }) => (role === 'standalone' ? {} : null),
    words: () => [say('This server stands alone.'), say('A second one can hold a live copy and take over.')],
  }),
];

/** What this server still waits for: its own PostgreSQL, its first look at the others, or news of a copy. */
function waitsFor({ isStarting, databaseState, copies }: VerdictFacts): 'database' | 'others' | 'copy' {
  if (databaseState === 'starting') return 'database';
  return isStarting || copies.length === 0 ? 'others' : 'copy';
}

/** Used if no other row applies. It never says "protected", because too little is known for that. */
export const ROW_OF_START: VerdictRow = row({
  code: 'starting',
  level: 'no_news',
  topic: 'rest',
  act: (facts) => (waitsFor(facts) === 'copy' ? 'look_at_server' : null),
  when: (facts) => {
    const { self, main, role, copies } = facts;
    const [copy] = copies;
    const about = copy === undefined ? {} : { node_id: copy.nodeId };
    return {
      self,
      main,
      other: copy?.name ?? self,
      is_main: role === 'main' ? 1 : 0,
      waits_for: waitsFor(facts),
      ...about,
    };
  },
  words: (params) => {
    if (params.waits_for === 'others') {
      return [
        say('{self} has just started, and asks the other servers how they are.', params),
        say('This takes a few seconds. Only then is it known whether the cluster is protected.'),
      ];
    }
    if (params.waits_for === 'copy') {
      return [
        say('It is not known yet how far {other} is behind {main}.', params),
        say(
          'So it is not certain that {other} could take over. If this lasts longer than a minute, look at {other}.',
          params,
        ),
      ];
    }
    return params.is_main === 1
      ? [
          say("{self}'s PostgreSQL is starting: nobody can save yet.", params),
          say('After a crash, it first replays its last writes. That can take minutes.'),
        ]
      : [
          say("{self}'s PostgreSQL is starting, so {self} cannot take over yet.", params),
          say('It first replays what it had received. That can take minutes.'),
        ];
  },
});
