/** The endpoints, loops and commands that have no act of their own, each under its reason. A GET needs none. */
import type { EndpointName } from '@proxpanel/contracts/api/endpoints';

type ByReason<Name> = Readonly<Record<string, readonly Name[]>>;

const PART_OF_AN_ACT = 'It runs as a part of another act.';
const WRITES_NO_ROW = 'It writes nothing to the database.';
const OF_THE_CLUSTER = "It changes roles or the cluster's own tables, which are in no list.";
const CHANGES_LOGINS =
  'It changes the members or their logins in PostgreSQL. Going back would lose that, so it is a real gap.';
const THE_REPAIR = 'It makes a list, or settles its rows.';

export const EXEMPT_ENDPOINTS: ByReason<EndpointName> = {
  [PART_OF_AN_ACT]: ['turnOffSecondFactor', 'takeRevocations', 'spendCode', 'takeSignIns'],
  [WRITES_NO_ROW]: [
    'refresh',
    'testConnection',
    'connectionChecks',
    'preflight',
    'scriptCredential',
    'listRevocations',
    'searchRejectLog',
  ],
  [OF_THE_CLUSTER]: [
    ...(['promote', 'claimMain', 'demote', 'endDemotion', 'acknowledgeFailover', 'confirmMainOff'] as const),
    ...([
      'hold',
      'endHold',
      'allowAsync',
      'awaitCopy',
      'sellAnyway',
      'rehearse',
      'changePlacement',
      'renameNode',
      'changeAddress',
    ] as const),
    ...(['settleLines', 'namePanel', 'findDamage', 'dismissDamage', 'renewScript', 'scriptPhase'] as const),
    ...(['heartbeat', 'prepare', 'grant', 'discard', 'promise', 'confirmMain', 'announce'] as const),
    ...(['noteServing', 'noteHold', 'noteChange'] as const),
  ],
  [CHANGES_LOGINS]: [
    ...(['setupMain', 'setupSecondary', 'join', 'leave', 'farewell', 'removeNode', 'disband'] as const),
    ...(['rotateSecret', 'takeRotation', 'renewLogins'] as const),
  ],
  [THE_REPAIR]: [
    ...(['compareSides', 'listOwnRows', 'compareJournals', 'takeLostRows', 'takeComparedRows'] as const),
    ...([
      'addLostRow',
      'addAllRows',
      'answerDuplicates',
      'giveUpRows',
      'mergeLostRows',
      'goBack',
      'prepareGoBack',
    ] as const),
  ],
  'It replaces the whole database.': ['rejoin', 'rejoinMember', 'takeRejoin', 'cloneAgain'],
  'Its migrations are real changes of the schema.': ['installUpdate', 'takeUpdate'],
};

/** Takes names with commas between them. */
const names = (text: string): string[] => text.split(',').map((name) => name.trim());

export const EXEMPT_LOOPS: ByReason<string> = {
  [PART_OF_AN_ACT]: names('prepare, api-tokens, revocations, sign-ins, coa'),
  [THE_REPAIR]: ['old main'],
  [CHANGES_LOGINS]: names('rotation, hand-out, disbanding'),
  'It writes no record, account or setting.': names(`
    database watch, fence, resume, main's end, own end, who left, observe, redis, measure, disks, room, heartbeat, probe, exchange,
    evaluate, address, assert, follow, health-facts, missing rows, verdict, figures, journal, parity, database files, uploads, checklist,
    receiver, witnesses, other paths, database since, decide, urgent probe, silent main, durability, arbiter, arbiter watch, guard,
    notification targets, accounts, notifications, promotion messages, heartbeat URL, radius, radius reports, router watch, readiness,
    disk probe, readiness reports, ways back, placement, RADIUS configuration, hooks, https, copy wait, cut off`),
};

export const EXEMPT_COMMANDS: ByReason<string> = {
  'It writes only through endpoints.': names(`
    promote, demote, hold, resume, confirm-off, claim-main, sell-anyway, rename, tls, forward-writes, hand-over, setup-main, join, leave, rejoin,
    clone-again, dismiss-damage, set-address, install-on-all, backup-done, backup-failed, backup-report,
    find-damage, prefer, schedule, auto-promote`),
  [WRITES_NO_ROW]: names(`
    status, doctor, arbiter-check, backup, restore-notes, old-data, radius, https, undelete-script, setup-list, backup-turn,
    backup-choice, accept-redis`),
  'FreeRADIUS stores its records, like any others.': ['radius-replay'],
  'It makes a server that is in no cluster.': ['restore'],
};
