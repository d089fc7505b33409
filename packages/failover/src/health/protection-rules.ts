/** The last rows of the verdict. They apply only if nothing is wrong now, and say what would happen if main were lost. */
import { headlineAndRest, inTurn, say, type Sentence } from '@proxpanel/contracts/messages/say';
import { seeDetails } from './briefs.ts';
import { sayLastBackup, sayLastRestore } from './backup-rules.ts';
import type { VerdictFacts } from './facts.ts';
import { isTakeoverInDoubt } from './readiness-rules.ts';
import { goodCopy, pauseOf } from './secondary-rules.ts';
import { row, type VerdictRow } from './rule.ts';

/** Whether another row names this blocker. Only a secondary may miss the arbiter, and then no row on main does. */
function hasOwnRow(blocker: string, { arbiter }: VerdictFacts): boolean {
  if (blocker === 'arbiter_away' || blocker === 'arbiter_forgot') return arbiter?.state !== 'ok';
  return ['switched_off', 'manual_only', 'hold', 'flapping', 'versions_differ'].includes(blocker);
}

type Outlook = 'protected' | 'protected_sync' | 'protected_arbiter';

/** Names the member whose setting leaves the failover to an admin: always, or if it has more WAL than the others. */
function manualOnlyOf(facts: VerdictFacts): { main: string; other: string; if_ahead: number } | null {
  const copy = goodCopy(facts);
  if (copy === undefined) return null;
  if (copy.isManualOnly === true) return { main: facts.main, other: copy.name, if_ahead: 0 };
  const other = facts.takeOver.manualSyncStandby;
  return other === undefined ? null : { main: facts.main, other, if_ahead: 1 };
}

/** WAL that arrives is no evidence: a read-only main sends it too. */
function isMainWritable({ mainTakesWrites, silentMain }: VerdictFacts): boolean {
  return mainTakesWrites === true || silentMain?.readOnlyMs === null;
}

function outlookOf(facts: VerdictFacts, code: Outlook) {
  const { isStarting, main, takeOver, durability, arbiter, rehearsal } = facts;
  const copy = goodCopy(facts);
  if (isStarting || copy === undefined || takeOver.blockers.length > 0 || isTakeoverInDoubt(facts)) return null;
  if (!isMainWritable(facts) || manualOnlyOf(facts) !== null) return null;
  // If the arbiter does not answer or has lost data, no secondary takes over now. But a secondary reports this only in its
  // next reply. Do not promise a failover before that reply.
  if (arbiter !== null && arbiter.state !== 'ok') return null;
  const holds = durability === 'sync' ? 'protected_sync' : arbiter === null ? 'protected' : 'protected_arbiter';
  if (holds !== code) return null;
  return {
    main,
    other: copy.name,
    after_ms: takeOver.afterMs,
    // The lag of now would change with each poll. An upper bound, so it is rounded up to 0.1 s.
    worst_lag_ms: Math.ceil((copy.worstLagSeconds ?? copy.lagSeconds ?? 0) * 10) * 100,
    // If main's panel hangs and its guard does not run, main takes writes even after its lease has ended.
    never_two: arbiter === null || arbiter.guardAlive === false ? 0 : 1,
    sales_safe: Number(facts.areSalesSafe === true),
    rehearsed_ago_ms: rehearsal?.agoMs ?? null,
    rehearsal: sayLastRehearsal(facts),
    rehearsed_gap_ms: rehearsal?.ok === true ? rehearsal.gapMs : null,
    backup: sayLastBackup(facts),
  };
}

type Protection = NonNullable<ReturnType<typeof outlookOf>>;

function sayLastRehearsal({ rehearsal }: VerdictFacts): Sentence | null {
  if (rehearsal === null) return null;
  const { agoMs, gapMs, ok } = rehearsal;
  if (!ok) return say('Last rehearsed {ago_ms} ago: a switchover would have been refused.', { ago_ms: agoMs });
  return gapMs === null
    ? say('Last rehearsed {ago_ms} ago.', { ago_ms: agoMs })
    : say('Last rehearsed {ago_ms} ago: writes would pause for about {pause_ms}.', { ago_ms: agoMs, pause_ms: gapMs });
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
  if (params.sales_safe === 1) {
    return say('If {main} is lost, {other} takes over in about {after_ms} with all confirmed sales.', params);
  }
  return say(
    params.never_two === 1
      ? 'If {main} is lost now, {other} takes over in about {after_ms}, and the arbiter gives the right to write to one server at a time.'
      : 'If {main} is lost now, {other} takes over in about {after_ms}.',
    params,
  );
}

/** The headline has room for one promise. If that is about sales, the arbiter's follows in the consequence. */
function sayOneWriter({ sales_safe: salesSafe, never_two: neverTwo }: Protection): Sentence | null {
  return salesSafe === 1 && neverTwo === 1
    ? say('The arbiter gives the right to write to one server at a time.')
    : null;
}

function protectedRow(code: Outlook): VerdictRow {
  return row({
    code,
    rank: 'none',
    incident: 'availability',
    level: 'protected',
    topic: 'copy',
    act: 'promote',
    when: (facts) => outlookOf(facts, code),
    words: (params) => [
      sayWhoTakesOver(code, params),
      inTurn(say('Automatic failover is armed.'), sayOneWriter(params), params.rehearsal, params.backup),
    ],
  });
}

export const ROWS_OF_NO_TAKEOVER: readonly VerdictRow[] = [
  row({
    code: 'restart_needed',
    rank: 'no_spare',
    incident: 'availability',
    level: 'unprotected',
    topic: 'copy',
    act: ({ restart }) => (restart?.command == null ? null : 'copy_command'),
    when: ({ role, copies, restart }) =>
      role === 'main' && copies.length === 0 && restart !== null ? { command: restart.command } : null,
    words: () => [say('PostgreSQL has to be restarted once before a second server can join.')],
  }),
  row({
    code: 'not_armed',
    rank: 'no_spare',
    incident: 'availability',
    level: 'at_risk',
    topic: 'copy',
    act: 'look_at_server',
    when: (facts) => {
      const { isStarting, copies, takeOver, main } = facts;
      const blocker = takeOver.blockers.find(({ code }) => !hasOwnRow(code, facts));
      const [copy] = copies;
      if (isStarting || copy === undefined || blocker === undefined || copy.isInDoubt === true) return null;
      return { main, node_id: copy.nodeId, blocker: blocker.code, reason: inTurn(blocker) };
    },
    words: (params) => [say('If {main} is lost now, nobody takes over by itself.', params), params.reason],
    brief: seeDetails,
  }),
  row({
    code: 'membership_ended',
    rank: 'no_spare',
    incident: 'availability',
    notice: 'membership_ended',
    level: 'unprotected',
    topic: 'copy',
    act: ({ ended }) => (ended?.mayLeave === true ? 'leave' : null),
    when: ({ ended }) => (ended === null ? null : { reason: inTurn(ended) }),
    since: ({ ended }) => ended?.at ?? null,
    words: ({ reason }) => headlineAndRest(reason),
  }),
];

export const ROWS_OF_OUTLOOK: readonly VerdictRow[] = [
  row({
    code: 'held',
    rank: 'paused',
    incident: 'availability',
    level: 'by_hand',
    topic: 'failover',
    act: 'end_hold',
    when: (facts) => {
      const { hold } = facts.takeOver;
      if (hold === null || facts.copies.length === 0) return null;
      return { ...pauseOf(facts), actor: hold.actor, reason: hold.reason, left_ms: hold.leftMs };
    },
    words: (params) => [
      params.reason === ''
        ? say('{actor} paused automatic failover for another {left_ms}.', params)
        : say('{actor} paused automatic failover for another {left_ms}: “{reason}”.', params),
      say('If {main} is lost meanwhile, you decide.', params),
    ],
  }),
  row({
    code: 'auto_off',
    rank: 'paused',
    incident: 'availability',
    level: 'by_hand',
    topic: 'failover',
    act: 'switch_on',
    when: (facts) => {
      const { takeOver, copies, main } = facts;
      // A diverged server cannot be promoted.
      const others = copies.filter(({ standing }) => standing !== 'diverged').map(({ name }) => name);
      if (takeOver.isOn || others.length === 0) return null;
      return { main, others, other: goodCopy(facts)?.name ?? null, backup: sayLastBackup(facts) };
    },
    words: (params) => [
      say('If {main} is lost now, writes stop until somebody makes {others} main.', params),
      inTurn(say('Automatic failover is switched off.'), params.backup),
    ],
  }),
  row({
    code: 'manual_only',
    rank: 'paused',
    incident: 'availability',
    level: 'by_hand',
    topic: 'failover',
    act: 'promote',
    when: manualOnlyOf,
    words: (params) => [
      params.if_ahead === 1
        ? say('If {main} is lost and only {other} has its last writes, nobody takes over by itself.', params)
        : say('If {main} is lost now, {other} does not take over by itself.', params),
      say('Only an admin may promote {other}.', params),
    ],
  }),
  protectedRow('protected'),
  protectedRow('protected_sync'),
  protectedRow('protected_arbiter'),
  row({
    code: 'main_without_second',
    rank: 'none',
    incident: 'availability',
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
    code: 'standalone',
    rank: 'none',
    incident: 'availability',
    level: 'unprotected',
    topic: 'copy',
    act: 'set_up',
    when: (facts) => (facts.role === 'standalone' ? { restore: sayLastRestore(facts) ?? inTurn() } : null),
    words: ({ restore }) => [
      say('This server stands alone.'),
      inTurn(say('A second one can hold a live copy and take over.'), restore),
    ],
  }),
];

/** What this server still waits for: its own PostgreSQL, its first look at the others, or news of main or a copy. */
function waitsFor(facts: VerdictFacts): 'database' | 'others' | 'main' | 'copy' {
  if (facts.databaseState === 'starting') return 'database';
  if (facts.isStarting || facts.copies.length === 0) return 'others';
  return isMainWritable(facts) ? 'copy' : 'main';
}

/** Used if no other row applies. It never says "protected", because too little is known for that. */
export const ROW_OF_START: VerdictRow = row({
  code: 'starting',
  rank: 'none',
  incident: 'availability',
  hidesFacts: true,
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
    if (params.waits_for === 'main') {
      return [
        say('It is not known yet whether {main} takes writes.', params),
        say('If this lasts longer than a minute, look at {main}.', params),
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
