/**
 * Words a condition for people: the effect, the action, then the details (docs/notifications.md#wording). An effect claims only
 * what this server knows, and an action is never bolder than the page's advice.
 */
import type { Brief } from '@proxpanel/contracts/cluster/notification-ledger';
import type { Condition, ConditionCode } from '@proxpanel/contracts/health/conditions';
import { headlineAndRest, inTurn, say, type Sentence } from '@proxpanel/contracts/messages/say';
import { consequenceOf } from '../health/rule.ts';

/** A row may use only those that its condition has as params. */
type Names = Readonly<Record<'main' | 'self' | 'other', string>>;
/** Without an `effect`, the condition's own sentence is the effect. */
type Wording = (names: Names, condition: Condition) => Partial<Brief>;

/** A server that is cut off cannot know whether another one has taken over. */
const sayNoWrites = (name: string): Sentence => say('Nobody can save on {name}.', { name });
const sayMainSilent = (names: Names): Sentence => say('Perhaps nobody can save: {main} is silent.', names);
const sayCheck = (name: string): Sentence => say('Check {name}.', { name });
const sayStart = (name: string): Sentence => say('Start PostgreSQL on {name}.', { name });
const sayNoSpare = (name: string): Sentence => say('{name} cannot take over.', { name });

const AT_RISK = say('Failover is at risk.');
const REPAIR = say('Press “Repair”.');

const mainLost: Wording = (names, condition) => ({
  effect: sayMainSilent(names),
  action: actionAfterLoss(names, condition),
  text: inTurn(
    say('{self} does not take over by itself.', names),
    headlineAndRest(condition)[1],
    consequenceOf(condition),
  ),
});

function actionAfterLoss(names: Names, { code, act }: Condition): Sentence {
  if (act?.code === 'acknowledge_failover' || act?.code === 'end_hold')
    return say('If {main} is off, press “Resume” on {self}.', names);
  // Other obstacles mean that a promotion may lose data, or that another server should go first.
  if (code !== 'main_lost_by_hand') return sayCheck(names.main);
  return say('If {main} is off, press “Promote to Main” on {self}.', names);
}

const countdown: Wording = (names, condition) => {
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
};

const cutOff: Wording = (names, condition) => ({
  effect: say('{self} has no spare: {other} is silent.', names),
  takeover: { name: names.other, at: String(condition.params['takes_over_at']), is_certain: false },
  action: sayCheck(names.other),
  text: consequenceOf(condition),
});

const twoWriters: Wording = () => ({ effect: say('Two servers may be taking writes.') });
const atRisk: Wording = () => ({ effect: AT_RISK });
const checkOther: Wording = ({ other }) => ({ action: sayCheck(other) });
const arbiterFails: Wording = () => ({ effect: AT_RISK, action: say('Check the arbiter.') });
const lagging: Wording = ({ other }) => ({ effect: say('A failover now could lose data.'), action: sayCheck(other) });
const radiusFails: Wording = (names, condition) => ({
  effect: say('Subscribers may be unable to sign in.'),
  ...('locked_table' in condition.params ? ownRemedy(names, condition) : { action: say('Check RADIUS.') }),
});

/** For a consequence that begins with what to do. */
const ownRemedy: Wording = (_names, condition) => {
  const [action, text] = headlineAndRest(consequenceOf(condition));
  return { action, text };
};

const WORDINGS: Readonly<Partial<Record<ConditionCode, Wording>>> = {
  main_lost_counting: countdown,
  main_lost_blocked: mainLost,
  main_lost_by_hand: mainLost,
  main_lost_arbiter: (names, { level }) => ({
    effect: level === 'act_now' ? sayMainSilent(names) : AT_RISK,
    action: sayCheck(names.main),
  }),
  main_alone_cut_off: cutOff,
  promote_offered: () => ({ effect: say('Perhaps nobody can save.') }),
  takeover_failing: ({ self }) => ({ effect: say('Perhaps nobody can save.'), action: sayCheck(self) }),
  split_brain: () => ({ effect: say('Nobody can save.'), action: REPAIR }),
  database_down: ({ main }) => ({ effect: sayNoWrites(main), action: sayStart(main) }),
  commits_hang: ({ main }) => ({ effect: sayNoWrites(main), action: say('Check its disk.') }),
  cannot_save: () => ({ action: say('Free some space.') }),
  commits_wait: ({ main }) => ({ effect: sayNoWrites(main), action: say('Bring a secondary back.') }),
  commits_held: () => ({ effect: say('Nobody can save.') }),
  demoted_by_admin: ({ self }) => ({ effect: sayNoWrites(self), action: say('Check which server is main.') }),
  main_waiting: ({ main }, { params }) => ({
    effect: sayNoWrites(main),
    action: params['has_panel'] === 0 ? say('Start its panel.') : say('Check which server is main.'),
  }),
  main_not_connectable: ({ main }) => ({
    effect: say('Some writes on {main} may fail.', { main }),
    action: sayCheck(main),
  }),
  main_refuses_writes: ({ main }) => ({ action: sayCheck(main) }),
  promoted_outside: twoWriters,
  fence: twoWriters,
  fenced: ({ main }, { act }) =>
    act?.code === 'promote' ? { effect: say('Perhaps nobody can save.'), action: sayCheck(main) } : {},
  link_cut: (names) => ({
    effect: say('{other} gets no new data.', names),
    action: say('Check the link between {main} and {other}.', names),
  }),
  no_wal: lagging,
  behind: lagging,
  sync_degraded: () => ({ effect: say('A failover now could lose data.') }),
  nobody_can_take_over: checkOther,
  copy_away: checkOther,
  not_ready: checkOther,
  wal_fills_disk: checkOther,
  copy_down: ({ self }, { params }) => ({
    effect: sayNoSpare(self),
    action: params['is_full'] === 1 ? say('Free some space.') : sayStart(self),
  }),
  not_compared: ({ main }) => ({ effect: AT_RISK, action: sayCheck(main) }),
  versions_differ: (_names, condition) => ({
    effect: say('Nobody takes over by itself.'),
    action: consequenceOf(condition),
    text: inTurn(condition),
  }),
  arbiter_away: arbiterFails,
  arbiter_forgot: arbiterFails,
  arbiter_beside: arbiterFails,
  guard_dead: ({ self }) => ({ effect: AT_RISK, action: sayCheck(self) }),
  copy_not_starting: atRisk,
  replay_stopped: atRisk,
  receiver_error: atRisk,
  main_silent: atRisk,
  indicator_failed: atRisk,
  setting_lowered: atRisk,
  radius_silent: radiusFails,
  radius_no_database: radiusFails,
  radius_off: radiusFails,
  disk_full: () => ({ effect: say('A disk is filling up.'), action: say('Free some space.') }),
  backup_failed: (_names, condition) => {
    const [action, lastRestore] = headlineAndRest(consequenceOf(condition));
    return { effect: say('There is no new backup.'), action, text: inTurn(condition, lastRestore) };
  },
  backup_overdue: ownRemedy,
  arbiter_certificate_expires: ownRemedy,
  path_down: ownRemedy,
  way_back_closed: (names) => ({ action: say('Check the link between {main} and {other}.', names) }),
  postgres_orphans: ownRemedy,
  manual_only_ignored: ownRemedy,
};

export function briefCondition(condition: Condition): Brief {
  const { main, self, other } = condition.params;
  const wording = WORDINGS[condition.code]?.(
    { main: String(main), self: String(self), other: String(other) },
    condition,
  );
  const [headline, rest] = headlineAndRest(condition);
  return {
    effect: headline,
    action: condition.act?.code === 'compare' ? REPAIR : say('See the details.'),
    text: inTurn(wording?.effect === undefined ? rest : condition, consequenceOf(condition)),
    ...wording,
  };
}
