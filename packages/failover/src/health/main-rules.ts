/**
 * Rows of the verdict about main. They say whether exactly one server takes writes. If no server does, they say what this
 * server will do.
 */
import type { Condition } from '@proxpanel/contracts/health/conditions';
import type { VerdictAct } from '@proxpanel/contracts/health/verdict';
import type { Reason } from '@proxpanel/contracts/primitives';
import { headlineAndRest, inTurn, say, type Sentence } from '@proxpanel/contracts/messages/say';
import { AT_RISK, REPAIR, sayCheck, sayNoWrites, sayStartPostgres, twoWriters } from './briefs.ts';
import { ROW_OF_FULL_MAIN } from './disk-rules.ts';
import { ROW_OF_CUT_LINK, ROW_OF_CUT_OFF_MAIN } from './link-rules.ts';
import { sayRemedyOfDatabase, sayStart } from './start-database.ts';
import type { MainLossFacts, VerdictFacts } from './facts.ts';
import { PANEL_START_MS, sayPanelIsMissing } from './silent-main.ts';
import { waitsForChecklist } from './switchover-rules.ts';
import { fenceFaultOf, ROW_OF_DIVERGENCE, ROW_OF_FENCE } from './old-main-rules.ts';
import { consequenceOf, row, type VerdictRow } from './rule.ts';
import type { ServerNames, ShortWords } from './traits.ts';

/** Says whether this blocker comes from an admin's decision. All other blockers are problems. */
const isChoice = ({ code }: Reason): boolean => ['switched_off', 'manual_only', 'hold'].includes(code);

const isRunning = ({ operation }: VerdictFacts): boolean => operation?.state === 'running';

export const ROWS_ABOUT_MAIN: readonly VerdictRow[] = [
  row({
    code: 'split_brain',
    rank: 'no_writer',
    incident: 'availability',
    alertAfterMs: 0,
    notice: 'fenced',
    level: 'act_now',
    topic: 'main',
    act: 'compare',
    when: ({ standing: { fence }, self, main }) => (fence?.kind === 'equal_term' ? { self, main } : null),
    since: ({ standing: { fence } }) => fence?.at ?? null,
    words: (params) => [
      say('{self} and {main} have both been main. Writes are shut on both until you choose.', params),
      say('The rows of both are kept.'),
    ],
    brief: () => ({ effect: say('Nobody can save.'), action: REPAIR }),
  }),
  ROW_OF_DIVERGENCE,
  row({
    code: 'promoted_outside',
    rank: 'two_writers',
    incident: 'availability',
    ignoresPause: true,
    node: 'self',
    notice: 'promoted_outside',
    level: 'at_risk',
    topic: 'main',
    act: null,
    when: ({ standing, self, main }) => (standing.promotedOutside ? { self, main, ...fenceFaultOf(standing) } : null),
    isUrgent: ({ fence_fault: fault }) => fault !== null,
    words: (params) => [
      say("Somebody promoted {self}'s PostgreSQL by hand: it takes writes beside {main}.", params),
      params.fence_fault ?? say('The panel shuts these writes in a moment. Their rows are kept.'),
    ],
    brief: twoWriters,
  }),
  row({
    code: 'commits_hang',
    rank: 'no_writer',
    incident: 'availability',
    hidesFacts: true,
    node: 'main',
    level: 'act_now',
    topic: 'main',
    act: null,
    when: (facts) => {
      const { readiness, role, loss, main, copies } = facts;
      const disk = readiness?.mainHangingDisk;
      // Main's last report outlives main by some seconds.
      if (disk === undefined || loss !== null || (role !== 'main' && isRunning(facts))) return null;
      const copy = copies.find(
        ({ joining, standing, silentMs }) =>
          joining === null && standing === 'following' && silentMs < facts.offlineAfterMs,
      );
      return { main, disk, other: copy?.name ?? null };
    },
    words: (params) => [
      say(
        params.disk === 'wal'
          ? "Commits hang on {main}: the disk of PostgreSQL's WAL does not answer."
          : "Commits hang on {main}: the disk of PostgreSQL's data does not answer.",
        params,
      ),
      params.other === null
        ? say('No other server can replace {main} now.', params)
        : say(
            'Nobody takes over while {main} runs. If the disk does not return at once, switch {main} off, so that {other} can take over.',
            { main: params.main, other: params.other },
          ),
    ],
    brief: ({ main }) => ({ effect: sayNoWrites(main), action: say('Check its disk.') }),
  }),
  ROW_OF_FULL_MAIN,
  ROW_OF_CUT_OFF_MAIN,
  row({
    code: 'commits_wait',
    rank: 'no_writer',
    incident: 'availability',
    node: 'main',
    level: 'act_now',
    topic: 'main',
    act: 'allow_async',
    when: ({ durability, copies, main }) =>
      durability === 'stalled' ? { main, others: copies.map(({ name }) => name) } : null,
    words: (params) => [
      say(
        params.others.length > 1
          ? 'Commits wait: {others} do not confirm them.'
          : 'Commits wait: {others} does not confirm them.',
        params,
      ),
      inTurn(
        say('Nothing is lost, and nobody can save.'),
        say('Bring {others} back. If no other server can have taken over, press “Allow async” to go on alone.', params),
      ),
    ],
    brief: ({ main }) => ({ effect: sayNoWrites(main), action: say('Bring a secondary back.') }),
  }),
  row({
    code: 'main_lost_counting',
    rank: 'no_writer',
    incident: 'availability',
    alertKey: 'main_lost',
    alertAfterMs: 0,
    hidesFacts: true,
    node: 'main',
    level: 'act_now',
    topic: 'main',
    // With an arbiter, a main that still runs has shut its writes.
    act: ({ arbiter }) => (arbiter === null ? 'pause' : null),
    when: (facts) => {
      const { loss, self, main, arbiter } = facts;
      if (loss?.takesOverAt == null || isRunning(facts)) return null;
      return {
        self,
        main,
        silent_ms: loss.silentMs,
        takes_over_at: loss.takesOverAt,
        may_write: Number(arbiter === null),
        forecast: inTurn(loss.forecast),
      };
    },
    since: heardAt,
    words: (params) =>
      params.may_write === 1
        ? [
            say(
              'Is {main} still serving customers? It is silent, and {self} takes over by itself at {takes_over_at}.',
              params,
            ),
            inTurn(
              say('If it still serves them, pause failover now, or both will take writes. If it is off, just wait.'),
              params.forecast,
            ),
          ]
        : [
            say('{main} is silent. {self} takes over by itself at {takes_over_at}.', params),
            inTurn(say('You need not do anything.'), params.forecast),
          ],
    brief: briefCountdown,
  }),
  row({
    code: 'main_lost_blocked',
    rank: 'no_writer',
    incident: 'availability',
    alertKey: 'main_lost',
    alertAfterMs: 0,
    hidesFacts: true,
    node: 'main',
    level: 'act_now',
    topic: 'main',
    // Equivalent mutant (ConditionalExpression 2): This row is true only if main is lost.
    act: ({ loss }) => (loss === null ? 'promote' : actAgainst(obstacles(loss)[0])),
    when: (facts) => {
      const { loss, self, main } = facts;
      const [obstacle] = loss === null ? [] : obstacles(loss);
      // Equivalent mutant (ConditionalExpression 4): Without a loss there is no obstacle.
      if (loss === null || obstacle === undefined || isRunning(facts)) return null;
      return { self, main, silent_ms: loss.silentMs, ...toldReason(obstacle), forecast: inTurn(loss.forecast) };
    },
    since: heardAt,
    words: (params) => [
      inTurn(say('Perhaps nobody can save: {main} is silent, and {self} does not take over.', params), params.reason),
      // With such an obstacle, a promotion may lose data, or another server should go first.
      inTurn(sayRepairLink(params.main), params.forecast),
    ],
    brief: briefMainLost,
  }),
  row({
    code: 'main_lost_by_hand',
    rank: 'no_writer',
    incident: 'availability',
    alertKey: 'main_lost',
    alertAfterMs: 0,
    hidesFacts: true,
    node: 'main',
    level: 'act_now',
    topic: 'main',
    act: ({ loss }) => actAgainst(loss?.blockers.find(isChoice)),
    when: (facts) => {
      const { loss, self, main } = facts;
      const choice = loss?.blockers.find(isChoice);
      // Equivalent mutant (ConditionalExpression 4): Without a loss there is no such blocker.
      if (loss === null || choice === undefined || isRunning(facts)) return null;
      return { self, main, silent_ms: loss.silentMs, ...toldReason(choice), forecast: inTurn(loss.forecast) };
    },
    since: heardAt,
    words: (params) => [
      inTurn(say('Perhaps nobody can save: {main} is silent, and nobody takes over by itself.', params), params.reason),
      inTurn(sayRepairLink(params.main), say('If {main} is really off, promote {self}.', params), params.forecast),
    ],
    brief: briefMainLost,
  }),
  row({
    code: 'main_lost_arbiter',
    rank: 'no_spare',
    urgentRank: 'no_writer',
    incident: 'availability',
    alertKey: 'main_lost',
    alertAfterMs: 0,
    hidesFacts: true,
    node: 'main',
    level: 'at_risk',
    topic: 'main',
    act: null,
    when: (facts) => {
      const { loss, self, main, arbiter, takeOver } = facts;
      if (loss === null || arbiter === null || isRunning(facts)) return null;
      return { self, main, silent_ms: loss.silentMs, lease_ms: takeOver.afterMs };
    },
    // Urgent only for the first two lease lengths. If the lease has not ended by then, main still renews it: main lives, and
    // only this server does not hear it.
    isUrgent: ({ silent_ms: silentMs, lease_ms: leaseMs }) => silentMs < 2 * leaseMs,
    since: heardAt,
    words: (params) => [
      say(
        "{main} does not answer. {self} takes over when {main}'s lease ends, at most {lease_ms} after its last renewal.",
        params,
      ),
      say(
        '{main} shuts its writes before that. If the lease does not end, {main} runs, and only {self} cannot hear it.',
        params,
      ),
    ],
    brief: (names, { level }) => ({
      effect: level === 'act_now' ? sayMainSilent(names) : AT_RISK,
      action: sayCheck(names.main),
    }),
  }),
  ROW_OF_CUT_LINK,
  row({
    code: 'main_alone_cut_off',
    rank: 'two_writers',
    incident: 'availability',
    alertKey: 'secondary_lost',
    level: 'at_risk',
    topic: 'main',
    act: 'look_at_server',
    when: (facts) =>
      waitsForChecklist(facts) || facts.cutLink != null || facts.isCutOff === true ? null : cutOff(facts),
    words: (params) => [
      say(
        params.is_past === 1
          ? '{other} is silent, and may have taken over at about {takes_over_at}.'
          : '{other} is silent, and may take over at about {takes_over_at}.',
        params,
      ),
      inTurn(
        say(
          params.is_past === 1
            ? 'If it is off, {self} just has no spare. If only the link is cut, both may take writes: press “Shut writes here” on one.'
            : "If it is off, {self} just has no spare. If only the link is cut, pause failover on {other}'s page: a pause on {self} does not reach it.",
          params,
        ),
        params.has_witnesses === 1
          ? say('If {other} has lost its whole network, it does not take over.', params)
          : null,
      ),
    ],
    brief: (names, condition) => ({
      effect: say('{self} has no spare: {other} is silent.', names),
      takeover: { name: names.other, at: String(condition.params['takes_over_at']), is_certain: false },
      action: sayCheck(names.other),
      text: consequenceOf(condition),
    }),
  }),
  row({
    code: 'main_waiting',
    rank: 'no_writer',
    incident: 'availability',
    node: 'main',
    notice: ({ role }) => (role === 'main' ? 'main_waiting' : null),
    level: 'changing',
    topic: 'main',
    act: ({ role }) => (role === 'main' ? 'claim_main' : null),
    when: (facts) => {
      const { role, mainsDatabase, main, standing, decision, silentMain } = facts;
      if (role === 'standalone' || standing.fence !== null || isRunning(facts)) return null;
      const readOnlyMs = silentMain?.readOnlyMs ?? null;
      if (mainsDatabase !== 'recovery' && readOnlyMs === null) return null;
      return {
        main,
        decision: role === 'main' ? inTurn(decision) : null,
        remedy: sayHowToResume(facts),
        has_panel: Number(readOnlyMs === null),
        command: silentMain !== undefined && (readOnlyMs ?? 0) >= PANEL_START_MS ? silentMain.startCommand : null,
      };
    },
    isUrgent: (params) => params.has_panel === 1 || params.command !== null,
    words: (params) => {
      if (params.has_panel === 0) return sayPanelIsMissing(params.main, params.command);
      return [
        say('{main} is read-only since its restart, until it knows that it is still main.', params),
        inTurn(say('Nobody can save until then.'), params.decision, params.remedy),
      ];
    },
    brief: ({ main }, { params }) => ({
      effect: sayNoWrites(main),
      action: params['has_panel'] === 0 ? say('Start its panel.') : say('Check which server is main.'),
    }),
  }),
  ROW_OF_FENCE,
  row({
    code: 'not_compared',
    rank: 'no_spare',
    incident: 'availability',
    node: 'self',
    notice: 'unproved',
    level: 'at_risk',
    topic: 'main',
    act: null,
    when: ({ standing: { unproved }, self, main }) =>
      unproved === null ? null : { self, main, reason: inTurn(unproved.reason) },
    since: ({ standing: { unproved } }) => unproved?.at ?? null,
    words: (params) => [
      say('{self} may hold other rows than {main}, and does not take over by itself until they are compared.', params),
      inTurn(say('That happens as soon as {main} answers.', params), params.reason),
    ],
    brief: ({ main }) => ({ effect: AT_RISK, action: sayCheck(main) }),
  }),
  row({
    code: 'demoted_by_admin',
    rank: 'no_writer',
    incident: 'availability',
    node: 'self',
    notice: 'fenced',
    level: 'act_now',
    topic: 'main',
    act: 'claim_main',
    when: ({ standing: { fence }, self }) =>
      fence?.kind === 'ordered' ? { self, reason: inTurn(fence.reason) } : null,
    since: ({ standing: { fence } }) => fence?.at ?? null,
    words: (params) => [say("{self}'s writes are shut by an admin: nobody can save.", params), params.reason],
    brief: ({ self }) => ({ effect: sayNoWrites(self), action: say('Check which server is main.') }),
  }),
  row({
    code: 'database_down',
    rank: 'no_writer',
    incident: 'availability',
    hidesFacts: true,
    doctorTopic: 'postgresql',
    node: 'main',
    notice: ({ role }) => (role === 'secondary' ? 'main_database_down' : 'database_down'),
    level: 'act_now',
    topic: 'main',
    act: null,
    when: (facts) => {
      const { mainsDatabase, main, copies, self, role } = facts;
      if (mainsDatabase !== 'down' || isRunning(facts)) return null;
      const other = role === 'main' ? (copies[0]?.name ?? null) : self;
      const fault = role === 'secondary' ? null : (facts.databaseFault ?? null);
      return { main, other, fault, is_here: role === 'main' ? 1 : 0, start: sayStart(facts) };
    },
    words: ({ main, other, fault, is_here: isHere, start }) =>
      fault === null
        ? [
            say("{main}'s PostgreSQL does not run: nobody can save.", { main }),
            inTurn(sayRemedyOfDatabase(isHere, other), isHere === 1 ? start : null),
          ]
        : [
            say("{main}'s panel cannot use its PostgreSQL: nobody can save.", { main }),
            inTurn(
              fault,
              other === null
                ? null
                : say('If you cannot fix that and {other} has not taken over, promote {other} on its page.', { other }),
            ),
          ],
    brief: ({ main }, { params }) => ({
      effect: sayNoWrites(main),
      action: params['fault'] == null ? sayStartPostgres(main) : sayCheck(main),
    }),
  }),
];

function sayMainSilent(names: ServerNames): Sentence {
  return say('Perhaps nobody can save: {main} is silent.', names);
}

function briefCountdown(names: ServerNames, condition: Condition): ShortWords {
  const { takes_over_at: at, may_write: mayWrite } = condition.params;
  const [advice, forecast] = headlineAndRest(consequenceOf(condition));
  const common = { effect: sayMainSilent(names), takeover: { name: names.self, at: String(at), is_certain: true } };
  if (mayWrite !== 1) return { ...common, action: advice, text: forecast };
  return {
    ...common,
    action: say('If {main} still serves customers, press “Pause failover” on {self}.', names),
    text: inTurn(
      say('If only the link is cut, a takeover makes two mains. If {main} is off, just wait.', names),
      forecast,
    ),
  };
}

function briefMainLost(names: ServerNames, condition: Condition): ShortWords {
  return {
    effect: sayMainSilent(names),
    action: actionAfterLoss(names, condition),
    text: inTurn(
      say('{self} does not take over by itself.', names),
      headlineAndRest(condition)[1],
      consequenceOf(condition),
    ),
  };
}

function actionAfterLoss(names: ServerNames, { code, act }: Condition): Sentence {
  if (act?.code === 'acknowledge_failover' || act?.code === 'end_hold')
    return say('If {main} is off, press “Resume” on {self}.', names);
  // Other obstacles mean that a promotion may lose data, or that another server should go first.
  if (code !== 'main_lost_by_hand') return sayCheck(names.main);
  return say('If {main} is off, press “Promote to Main” on {self}.', names);
}

function sayRepairLink(main: string): Sentence {
  return say('If only the link to {main} is cut, repair it.', { main });
}

/** null: main needs no admin, or another server is the one to ask. */
function sayHowToResume({ role, arbiter, copies, isFormerMainOff, main }: VerdictFacts): Sentence | null {
  if (role !== 'main' || arbiter !== null || isFormerMainOff === true) return null;
  if (copies.length === 0 || copies.some(({ answers }) => answers)) return null;
  const values = { main, others: copies.map(({ name }) => name) };
  return isFormerMainOff === false
    ? say("If {others} is off, confirm that on {main}'s page.", values)
    : say("Start {others}. If no other server runs, press “I am the only main” on {main}'s page.", values);
}

/** Returns the next act against what keeps this server from taking over. The button "Promote to Main" always stands beside it. */
function actAgainst(blocker: Reason | undefined): VerdictAct {
  if (blocker?.code === 'flapping') return 'acknowledge_failover';
  return blocker?.code === 'hold' ? 'end_hold' : 'promote';
}

/** The sentence has the reason, and `blocker` its code. So the page need not show the same reason again. */
function toldReason(blocker: Reason) {
  return { blocker: blocker.code, reason: inTurn(blocker) };
}

function heardAt({ loss }: VerdictFacts): string | null {
  return loss?.heardAt ?? null;
}

function obstacles({ blockers }: MainLossFacts): MainLossFacts['blockers'] {
  return blockers.filter((blocker) => !isChoice(blocker));
}

/**
 * Returns the facts if main hears no secondary. Without an arbiter, main cannot tell whether the secondaries are dead, or
 * whether one of them becomes a second main.
 */
function cutOff({ role, mainsDatabase, arbiter, self, copies, takeOver, lateAfterMs, checklist }: VerdictFacts) {
  if (role !== 'main' || mainsDatabase !== 'writable' || arbiter !== null) return null;
  if (!takeOver.isOn || takeOver.hold !== null || takeOver.isFlapping) return null;
  // Leave out the old main after a failover: it was lost, so it is silent and does not take over.
  const members = copies.filter(
    ({ joining, nodeId, wasMain, standing, isManualOnly, shutdown }) =>
      joining === null &&
      nodeId !== checklist?.awaitedNodeId &&
      wasMain !== true &&
      shutdown !== 'must_catch_up' &&
      standing !== 'diverged' &&
      isManualOnly !== true,
  );
  const [last] = members.toSorted((one, other) => one.silentMs - other.silentMs);
  if (last === undefined || last.answers || (last.streams !== false && last.silentMs < lateAfterMs)) return null;
  return {
    self,
    other: last.name,
    node_id: last.nodeId,
    takes_over_at: last.takesOverAt,
    is_past: last.silentMs > takeOver.afterMs ? 1 : 0,
    has_witnesses: last.hasWitnesses === true ? 1 : 0,
  };
}
