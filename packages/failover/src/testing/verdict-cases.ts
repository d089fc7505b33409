/** For each code of the verdict: the facts that make it the headline, its level, its next act, and what it says. */
import type { VerdictLevel } from '@proxpanel/contracts/health/verdict-levels';
import type { VerdictAct } from '@proxpanel/contracts/health/verdict';
import type { StandingFacts, TakeOverFacts, VerdictFacts } from '../health/facts.ts';
import {
  AT,
  checklistFacts,
  copyFacts,
  lossFacts,
  mainFacts,
  operationFacts,
  secondaryFacts,
} from './test-verdict-facts.ts';

const standing = (changes: Partial<StandingFacts>) => ({ standing: { ...mainFacts().standing, ...changes } });
const takeOver = (changes: Partial<TakeOverFacts>) => ({ takeOver: { ...mainFacts().takeOver, ...changes } });
const copy = (changes: Parameters<typeof copyFacts>[0]) => ({ copies: [copyFacts(changes)] });
const fence = (kind: 'equal_term' | 'ordered' | 'superseded') =>
  standing({ fence: { at: AT, kind, reason: 'karim shut the writes of this main (UPS).' } });

const because = (code: string, sentence: string) => ({ code, sentence });
const held = because('hold', 'karim holds automatic failover for another 27 min: new disks');
const stale = because('stale', '70 MB that main wrote are missing here.');
const arbiter = { state: 'ok', guardAlive: true, beside: null } as const;
const ended = { endedAgoMs: 60_000, outcome: 'Nobody could write for 25 s.' };
const away = { silentMs: 200_000, answers: false, streams: false, lagSeconds: null } as const;

interface Case {
  readonly facts: VerdictFacts;
  readonly level: VerdictLevel;
  readonly act?: VerdictAct;
  readonly says: RegExp;
}

const ABOUT_MAIN: Readonly<Record<string, Case>> = {
  split_brain: {
    facts: secondaryFacts(fence('equal_term')),
    level: 'act_now',
    act: 'compare',
    says: /^Tripoli DC2 and Beirut DC1 have both been main/,
  },
  diverged_here: {
    facts: secondaryFacts(standing({ divergence: { at: AT, bytes: 4_200_000, waits: null } })),
    level: 'act_now',
    act: 'compare',
    says: /^Tripoli DC2 has data that Beirut DC1 does not have/,
  },
  promoted_outside: {
    facts: secondaryFacts({ ...standing({ promotedOutside: true }), databaseState: 'writable' }),
    level: 'at_risk',
    says: /^Somebody promoted Tripoli DC2's PostgreSQL by hand/,
  },
  commits_wait: {
    facts: mainFacts({ durability: 'stalled' }),
    level: 'act_now',
    act: 'allow_async',
    says: /Tripoli DC2 does not confirm them.*nobody can save/,
  },
  main_lost_counting: {
    facts: secondaryFacts({ loss: lossFacts({ takesOverAt: AT }) }),
    level: 'act_now',
    act: 'pause',
    says: /^Is Beirut DC1 still serving customers\?.*by itself at .*pause failover now/,
  },
  main_lost_blocked: {
    facts: secondaryFacts({ loss: lossFacts({ blockers: [held, stale] }) }),
    level: 'act_now',
    act: 'promote',
    says: /Tripoli DC2 does not take over\. 70 MB that main wrote are missing/,
  },
  main_lost_by_hand: {
    facts: secondaryFacts({ loss: lossFacts({ blockers: [held] }) }),
    level: 'act_now',
    act: 'end_hold',
    says: /nobody takes over by itself\. karim holds/,
  },
  main_lost_arbiter: {
    facts: secondaryFacts({ loss: lossFacts({ silentMs: 8_000 }), arbiter, ...takeOver({ afterMs: 10_000 }) }),
    level: 'act_now',
    says: /^Beirut DC1 does not answer\. Tripoli DC2 takes over when .* at most 10 s after/,
  },
  link_cut: {
    facts: mainFacts({
      ...copy(away),
      cutLink: {
        secondary: { nodeId: 2, name: 'Tripoli DC2' },
        peer: 'Tripoli DC2',
        address: '10.0.0.2',
        otherAddress: '203.0.113.11',
      },
    }),
    level: 'at_risk',
    act: 'look_at_server',
    says: /^The link between Beirut DC1 and Tripoli DC2 is cut.*10\.0\.0\.2.*203\.0\.113\.11.*does not take over/,
  },
  rebooting: {
    facts: mainFacts({ ...copy({ ...away, wasMain: true, shutdown: 'must_catch_up' }), rebootingNodeId: 2 }),
    level: 'changing',
    says: /^Tripoli DC2 has handed over to Beirut DC1 for its shutdown/,
  },
  main_alone_cut_off: {
    facts: mainFacts(copy(away)),
    level: 'at_risk',
    act: 'look_at_server',
    says: /^Tripoli DC2 is silent, and may have taken over at.*both may take writes/,
  },
  main_cut_off: {
    facts: mainFacts({ ...copy(away), isCutOff: true }),
    level: 'act_now',
    act: 'sell_anyway',
    says: /^Beirut DC1 has lost its network, and has stopped selling\./,
  },
  main_waiting: {
    facts: mainFacts({ databaseState: 'recovery', mainsDatabase: 'recovery', decision: 'It asks the others.' }),
    level: 'act_now',
    act: 'claim_main',
    says: /^Beirut DC1 is read-only since its restart.*It asks the others\.$/,
  },
  fenced: {
    facts: secondaryFacts(fence('superseded')),
    level: 'at_risk',
    says: /^Beirut DC1 has replaced Tripoli DC2 as main, so Tripoli DC2 is read-only/,
  },
  not_compared: {
    facts: secondaryFacts(standing({ unproved: { at: AT, reason: 'It took writes.' } })),
    level: 'at_risk',
    says: /^Tripoli DC2 may hold other rows than Beirut DC1.*It took writes\.$/,
  },
  demoted_by_admin: {
    facts: mainFacts({ ...fence('ordered'), databaseState: 'recovery', mainsDatabase: 'recovery' }),
    level: 'act_now',
    act: 'claim_main',
    says: /^Beirut DC1's writes are shut by an admin.*karim.*UPS/,
  },
  database_down: {
    facts: mainFacts({ databaseState: 'down', mainsDatabase: 'down', startCommand: 'systemctl restart postgresql' }),
    level: 'act_now',
    act: 'copy_command',
    says: /does not run: nobody can save.*promote Tripoli DC2 on its page/,
  },
};

const OF_CHANGES: Readonly<Record<string, Case>> = {
  switching: {
    facts: mainFacts({ operation: operationFacts({ waitedMs: 210 }) }),
    level: 'changing',
    says: /^Tripoli DC2 is becoming main\. Writes wait, and so far have waited 0\.2 s/,
  },
  switching_granted: {
    facts: mainFacts({ operation: operationFacts({ granted: true }) }),
    level: 'changing',
    says: /the point of no return has passed/,
  },
  taking_over: {
    facts: secondaryFacts({ loss: lossFacts(), operation: operationFacts({ kind: 'automatic_failover' }) }),
    level: 'changing',
    says: /^Tripoli DC2 is taking over as main\. This server has everything/,
  },
  resuming: {
    facts: mainFacts({ mainsDatabase: 'recovery', operation: operationFacts({ kind: 'resume_main' }) }),
    level: 'changing',
    says: /^Beirut DC1 is becoming main again/,
  },
  change_taken_back: {
    facts: mainFacts({ operation: operationFacts({ state: 'rolled_back', ...ended }) }),
    level: 'at_risk',
    act: 'promote',
    says: /was rolled back\. Nobody could write for 25 s/,
  },
  change_failed: {
    facts: mainFacts({ operation: operationFacts({ state: 'failed', ...ended }) }),
    level: 'at_risk',
    act: 'promote',
    says: /^The last role change failed/,
  },
  took_over: {
    facts: mainFacts({ checklist: checklistFacts({ awaitedNodeId: 2 }), ...copy(away) }),
    level: 'at_risk',
    act: 'go_on_with_list',
    says: /^Tripoli DC2 took over from Beirut DC1 at .*; any outage lasted about 2 min 2 s\. Recovery is not finished\./,
  },
  failover_unseen: {
    facts: mainFacts(takeOver({ isFlapping: true, blockers: [because('flapping', 'There was one.')] })),
    level: 'at_risk',
    act: 'acknowledge_failover',
    says: /is paused after the last failover/,
  },
};

const OF_COPIES: Readonly<Record<string, Case>> = {
  no_candidate_diverged: {
    facts: mainFacts(copy({ standing: 'diverged', streams: false })),
    level: 'at_risk',
    act: 'compare',
    says: /^Nobody can take over until Tripoli DC2 rejoins/,
  },
  nobody_can_take_over: {
    facts: mainFacts({ ...copy({ ...away, diskFullInMs: 9 * 86_400_000 }), ...takeOver({ isOn: false }) }),
    level: 'at_risk',
    act: 'look_at_server',
    says: /^Nobody can take over: .* silent for at least 3 min 20 s.*free space for about 9 days of it\.$/,
  },
  copy_away: {
    facts: mainFacts({ copies: [copyFacts(away), copyFacts({ nodeId: 3, name: 'Sidon' })] }),
    level: 'at_risk',
    act: 'look_at_server',
    says: /^Tripoli DC2 cannot take over now\. Sidon still can/,
  },
  no_wal: {
    facts: mainFacts({ ...copy({ streams: false, lagSeconds: null }), ...takeOver({ blockers: [stale] }) }),
    level: 'at_risk',
    act: 'look_at_server',
    says: /^Tripoli DC2 receives nothing.*nobody takes over by itself\.$/,
  },
  behind: {
    facts: secondaryFacts({ ...copy({ lagSeconds: 42, lagBytes: 3_100_000, lagTrend: -0.5 }), areSalesSafe: true }),
    level: 'at_risk',
    act: 'look_at_server',
    says: /^Tripoli DC2 is far behind: 42 s \(3\.1 MB\).*catching up, about 84 s left.*42 s of writes/,
  },
  copy_down: {
    facts: secondaryFacts({ databaseState: 'down', ...copy({ streams: null, lagSeconds: null }) }),
    level: 'at_risk',
    says: /^Tripoli DC2's PostgreSQL does not run/,
  },
  wal_fills_disk: {
    facts: mainFacts(copy({ diskFullInMs: 3 * 3_600_000 })),
    level: 'at_risk',
    act: 'look_at_server',
    says: /^WAL kept for Tripoli DC2 fills Beirut DC1's disk in about 3 h/,
  },
  versions_differ: {
    facts: mainFacts({ ...copy({ version: '3.0.0' }), ...takeOver({ blockers: [because('versions_differ', 'x')] }) }),
    level: 'at_risk',
    act: 'look_at_updates',
    says: /^Beirut DC1 runs version 2\.4\.1, Tripoli DC2 3\.0\.0.*Update Beirut DC1 now/,
  },
  cloning: {
    facts: mainFacts({
      ...copy({ joining: 'copying', percentCopied: 41.6, copyLeftMs: 180_000 }),
      ...takeOver({ blockers: [stale] }),
    }),
    level: 'changing',
    says: /^Copying Beirut DC1's database to Tripoli DC2: 42 %, about 3 min left/,
  },
  script_waits: {
    facts: secondaryFacts(copy({ joining: 'script', scriptCommand: 'bash /tmp/setup_replica.sh' })),
    level: 'changing',
    act: 'copy_command',
    says: /^One step left: run the script on Tripoli DC2/,
  },
  catching_up: {
    facts: mainFacts(copy({ isCatchingUp: true, lagSeconds: null, lagBytes: 310_000_000 })),
    level: 'changing',
    says: /^Tripoli DC2 is catching up: 310 MB left.*newest writes are on Beirut DC1 alone/,
  },
};

const OF_SERVICES: Readonly<Record<string, Case>> = {
  arbiter_away: {
    facts: mainFacts({ arbiter: { ...arbiter, state: 'away' } }),
    level: 'at_risk',
    act: 'look_at_arbiter',
    says: /^The arbiter does not answer.*Tripoli DC2 promises to wait/,
  },
  arbiter_forgot: {
    facts: mainFacts({ arbiter: { ...arbiter, state: 'forgetful' } }),
    level: 'at_risk',
    act: 'look_at_arbiter',
    says: /has lost what it knew/,
  },
  guard_dead: {
    facts: mainFacts({ arbiter: { ...arbiter, guardAlive: false } }),
    level: 'at_risk',
    act: 'look_at_arbiter',
    says: /^The guard beside Beirut DC1's PostgreSQL does not run/,
  },
  arbiter_beside: {
    facts: mainFacts({ arbiter: { ...arbiter, beside: 'Tripoli DC2' } }),
    level: 'at_risk',
    act: 'look_at_arbiter',
    says: /runs on the machine of Tripoli DC2/,
  },
  redis_alert: {
    facts: mainFacts({ redis: { isDown: false, alert: 'Redis came up empty.' } }),
    level: 'at_risk',
    says: /^Redis came up empty/,
  },
  redis_down: {
    facts: mainFacts({ redis: { isDown: true, alert: null, start: 'systemctl restart redis-server' } }),
    level: 'at_risk',
    act: 'copy_command',
    says: /^Beirut DC1's Redis does not run.*starts it again/,
  },
  sync_degraded: {
    facts: mainFacts({ durability: 'degraded' }),
    level: 'at_risk',
    says: /If Beirut DC1 is lost, the newest ones may be lost/,
  },
};

const OF_OUTLOOK: Readonly<Record<string, Case>> = {
  restart_needed: {
    facts: mainFacts({ copies: [], restart: { command: 'systemctl restart postgresql' } }),
    level: 'unprotected',
    act: 'copy_command',
    says: /restarted once before a second server can join/,
  },
  not_armed: {
    facts: secondaryFacts(takeOver({ blockers: [stale] })),
    level: 'at_risk',
    act: 'look_at_server',
    says: /nobody takes over by itself\. 70 MB that main wrote/,
  },
  held: {
    facts: mainFacts(takeOver({ hold: { actor: 'karim', reason: 'new disks', leftMs: 1_620_000 }, blockers: [held] })),
    level: 'by_hand',
    act: 'end_hold',
    says: /^karim paused automatic failover for another 27 min: “new disks”/,
  },
  auto_off: {
    facts: mainFacts(takeOver({ isOn: false, blockers: [because('switched_off', 'It is off.')] })),
    level: 'by_hand',
    act: 'switch_on',
    says: /writes stop until somebody makes Tripoli DC2 main/,
  },
  manual_only: {
    facts: mainFacts({ copies: [copyFacts({ isManualOnly: true })] }),
    level: 'by_hand',
    act: 'promote',
    says: /Tripoli DC2 does not take over by itself/,
  },
  protected: {
    facts: mainFacts({ areSalesSafe: true }),
    level: 'protected',
    act: 'promote',
    says: /^If Beirut DC1 is lost, Tripoli DC2 takes over in about 2 min 30 s with all confirmed sales\. Automatic failover is armed\.$/,
  },
  protected_sync: {
    facts: secondaryFacts({ durability: 'sync' }),
    level: 'protected',
    act: 'promote',
    says: /and nothing that was saved is lost\./,
  },
  protected_arbiter: {
    facts: mainFacts({ arbiter, ...takeOver({ afterMs: 10_000 }) }),
    level: 'protected',
    act: 'promote',
    says: /in about 10 s, and the arbiter gives the right to write to one server at a time/,
  },
  main_without_second: {
    facts: mainFacts({ copies: [] }),
    level: 'unprotected',
    act: 'show_join',
    says: /^Beirut DC1 has no second server/,
  },
  membership_ended: {
    facts: mainFacts({
      role: 'standalone',
      copies: [],
      ended: { at: AT, sentence: 'It was disbanded.', mayLeave: true },
    }),
    level: 'unprotected',
    act: 'leave',
    says: /^It was disbanded/,
  },
  standalone: {
    facts: mainFacts({ role: 'standalone', copies: [] }),
    level: 'unprotected',
    act: 'set_up',
    says: /^This server stands alone/,
  },
  starting: {
    facts: secondaryFacts({ isStarting: true, ...takeOver({ blockers: [because('just_started', 'x')] }) }),
    level: 'no_news',
    says: /^Tripoli DC2 has just started/,
  },
};

export const CASES = { ...ABOUT_MAIN, ...OF_CHANGES, ...OF_COPIES, ...OF_SERVICES, ...OF_OUTLOOK };
