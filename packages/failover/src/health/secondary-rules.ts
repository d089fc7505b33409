/**
 * Rows of the verdict about the copies of main's data. They say whether one of the copies could become main, and how much
 * data would be missing there.
 */
import { checkOther, sayCheck, sayStartPostgres, seeDetails } from './briefs.ts';
import { LAG_LIMIT_SECONDS } from './indicators.ts';
import { nextToUpdate } from '../versions/next-update.ts';
import { inTurn, say, type Sentence } from '@proxpanel/contracts/messages/say';
import { sayNoRoom } from './disk-space.ts';
import { sayStart } from './start-database.ts';
import type { CopyFacts, VerdictFacts } from './facts.ts';
import { explainFailedRejoin, sayRejoinFailed } from './failed-rejoin.ts';
import { sayLag, sayLossByLag, saySalesSafe, sayTrend, sayUnknownLoss } from './lag-messages.ts';
import { sayDivergence, sayRepair, sayRows, totalOf } from './missing-rows.ts';
import { consequenceOf, row, type VerdictRow } from './rule.ts';
import type { ServerNames, ShortWords } from './traits.ts';
import { areCompatible } from '../versions/panel-versions.ts';

const DAY_MS = 86_400_000;
const HOUR_MS = 3_600_000;
/** An admin updates all servers within this time. */
const UPDATE_MS = 1_800_000;

type Trouble = 'joining' | 'diverged' | 'silent' | 'no_wal' | 'behind' | 'unknown';

/** Returns what keeps this copy from being a good replacement for main. null: nothing. */
function troubleOf(copy: CopyFacts, { offlineAfterMs }: VerdictFacts): Trouble | null {
  if (copy.joining !== null || copy.isRejoining) return 'joining';
  if (copy.standing === 'diverged') return 'diverged';
  if (copy.silentMs >= offlineAfterMs || (copy.shutdown !== undefined && copy.silentMs > 0)) return 'silent';
  if (copy.streams === false && copy.answers && copy.isInDoubt !== true) return 'no_wal';
  // Equivalent mutant (ConditionalExpression 3): In a comparison null counts as 0, which is below the limit.
  if (copy.lagSeconds !== null && copy.lagSeconds > LAG_LIMIT_SECONDS) return 'behind';
  return copy.streams !== true || copy.lagSeconds === null ? 'unknown' : null;
}

/** Returns a copy that could replace main now and lacks almost nothing. */
export function goodCopy(facts: VerdictFacts): CopyFacts | undefined {
  const good = facts.copies.filter((copy) => troubleOf(copy, facts) === null);
  return good.find((copy) => copy.isManualOnly !== true) ?? good[0];
}

/** Returns the first copy with this trouble, if no other copy is good. */
function onlyCopyThatIs(facts: VerdictFacts, trouble: Trouble): CopyFacts | undefined {
  if (goodCopy(facts) !== undefined) return undefined;
  return facts.copies.find((copy) => troubleOf(copy, facts) === trouble);
}

/**
 * Only on main: if every copy is silent or has diverged, returns the first copy with this trouble. A secondary cannot evaluate
 * this, because it knows only its own copy.
 */
export function awayForAll(facts: VerdictFacts, trouble: 'diverged' | 'silent'): CopyFacts | undefined {
  const away: ReadonlySet<Trouble | null> = new Set(['diverged', 'silent']);
  const all = facts.copies.every((copy) => away.has(troubleOf(copy, facts)));
  return facts.role === 'main' && all ? onlyCopyThatIs(facts, trouble) : undefined;
}

/** The params of a pause. `other`: the server that could take over after it. */
export function pauseOf(facts: VerdictFacts): { main: string; other: string | null; resumes_at: string | null } {
  return { main: facts.main, other: goodCopy(facts)?.name ?? null, resumes_at: facts.takeOver.resumesAt ?? null };
}

/** Returns 1 if no secondary would take over by itself, otherwise 0. */
function isByHand({ takeOver }: VerdictFacts): 0 | 1 {
  return takeOver.blockers.length === 0 ? 0 : 1;
}

const away: readonly VerdictRow[] = [
  row({
    code: 'no_candidate_diverged',
    stage: 'rows_differ',
    rank: 'no_spare',
    urgentRank: 'missing_data',
    incident: 'availability',
    ignoresPause: true,
    isRisk: true,
    level: 'at_risk',
    topic: 'copy',
    act: 'compare',
    when: (facts) => {
      const copy = awayForAll(facts, 'diverged');
      if (copy === undefined) return null;
      const { name: other, nodeId, missing } = copy;
      const finding = sayDivergence(missing, { other, main: facts.main });
      return {
        main: facts.main,
        other,
        node_id: nodeId,
        missing_rows: missing === undefined ? null : totalOf(missing),
        added_rows: missing?.added ?? 0,
        finding,
      };
    },
    isUrgent: ({ missing_rows: count }) => (count ?? 0) > 0,
    words: (params) => {
      if (params.missing_rows === null)
        return [say('Nobody can take over until {other} rejoins.', params), say('Compare the data, and rejoin it.')];
      return [params.finding, sayRepair(params.missing_rows, params.added_rows, params)];
    },
    brief: seeDetails,
  }),
  row({
    code: 'rows_missing',
    rank: 'missing_data',
    incident: 'availability',
    ignoresPause: true,
    level: 'at_risk',
    topic: 'rest',
    act: 'compare',
    when: ({ openLists = [], main, self, role }) =>
      [...new Set(openLists.map(({ missing }) => missing.node_id))].map((nodeId) => {
        const lists = openLists.filter(({ missing }) => missing.node_id === nodeId);
        const rows = lists.map(({ missing }) => missing);
        return {
          main,
          other: lists[0]?.name ?? '',
          node_id: nodeId,
          missing_rows: rows.reduce((sum, each) => sum + totalOf(each), 0),
          kept_on: role === 'main' ? null : self,
          finding: say('Missing on {main} since the failover: {rows}.', { main, rows: sayRows(...rows) }),
        };
      }),
    words: ({ finding, main, other, kept_on: keptOn }) => [
      finding,
      keptOn === null
        ? say('They were saved from {other}. Add them, or give them up.', { other })
        : say('{main} does not have their list. Switch over to {name}, and then add them or give them up.', {
            main,
            name: keptOn,
          }),
    ],
    brief: seeDetails,
  }),
  row({
    code: 'nobody_can_take_over',
    stage: 'spare_away',
    rank: 'no_spare',
    incident: 'availability',
    alertKey: 'secondary_lost',
    level: 'at_risk',
    topic: 'copy',
    act: 'look_at_server',
    when: (facts) => {
      const copy = awayForAll(facts, 'silent');
      if (copy === undefined) return null;
      const { name: other, nodeId, silentMs, diskFullInMs } = copy;
      // If the disk is full within a day, the finding `wal_fills_disk` says so.
      // Equivalent mutant (ConditionalExpression 3): In a comparison null counts as 0, which is below the limit.
      const lastsMs = diskFullInMs === null || diskFullInMs < DAY_MS ? null : diskFullInMs;
      return {
        main: facts.main,
        other,
        node_id: nodeId,
        silent_ms: silentMs,
        full_in_ms: lastsMs,
        slot_released: Number(copy.isSlotReleased === true),
        was_shut_down: Number(copy.shutdown !== undefined),
      };
    },
    words: ({
      main,
      other,
      silent_ms: silentMs,
      full_in_ms: fullInMs,
      slot_released: released,
      was_shut_down: wasShutDown,
    }) => [
      wasShutDown === 1
        ? say('Nobody can take over: {other} was shut down, and is not back yet.', { other })
        : say('Nobody can take over: {other} has been silent for at least {silent_ms}.', {
            other,
            silent_ms: silentMs,
          }),
      inTurn(
        released === 1
          ? say('{main} goes on.', { main })
          : say('{main} goes on, and keeps the WAL that {other} misses.', { main, other }),
        fullInMs === null
          ? null
          : say('Its disk has free space for about {full_in_ms} of it.', { full_in_ms: fullInMs }),
      ),
    ],
    brief: checkOther,
  }),
  row({
    code: 'copy_away',
    rank: 'no_spare',
    incident: 'availability',
    alertKey: 'secondary_lost',
    level: 'at_risk',
    topic: 'rest',
    act: 'look_at_server',
    when: (facts) => {
      const good = goodCopy(facts);
      const lost: ReadonlySet<Trouble | null> = new Set(['diverged', 'silent', 'no_wal']);
      const copy = facts.copies.find((each) => lost.has(troubleOf(each, facts)));
      if (good === undefined || copy === undefined) return null;
      return { other: copy.name, node_id: copy.nodeId, good: good.name };
    },
    words: (params) => [say('{other} cannot take over now. {good} still can.', params)],
    brief: checkOther,
  }),
];

const behind: readonly VerdictRow[] = [
  row({
    code: 'no_wal',
    rank: 'no_spare',
    incident: 'availability',
    level: 'at_risk',
    topic: 'copy',
    act: 'look_at_server',
    when: (facts) => {
      const copy = onlyCopyThatIs(facts, 'no_wal');
      if (copy === undefined) return null;
      return { main: facts.main, other: copy.name, node_id: copy.nodeId, is_by_hand: isByHand(facts) };
    },
    words: (params, since) => [
      say('{other} receives nothing of what {main} writes, so how far it is behind is unknown.', params),
      sayUnknownLoss(params, since),
    ],
    brief: briefLag,
  }),
  row({
    code: 'behind',
    rank: 'no_spare',
    incident: 'availability',
    level: 'at_risk',
    topic: 'copy',
    act: 'look_at_server',
    when: (facts) => {
      const copy = onlyCopyThatIs(facts, 'behind');
      if (copy === undefined) return null;
      const { name: other, nodeId, lagSeconds, lagBytes, lagTrend = null, notArrivedSeconds } = copy;
      const lag = { lag_seconds: lagSeconds ?? 0, lag_bytes: lagBytes, lag_trend: lagTrend };
      const lost = {
        lost_seconds: notArrivedSeconds ?? lagSeconds ?? 0,
        sales_safe: Number(facts.areSalesSafe === true),
      };
      return { main: facts.main, other, node_id: nodeId, ...lag, ...lost, is_by_hand: isByHand(facts) };
    },
    words: (params) => {
      const values = { ...params, lag_ms: params.lag_seconds * 1_000 };
      return [sayLag(values), inTurn(sayTrend(values), sayLossByLag(params), saySalesSafe(params))];
    },
    brief: briefLag,
  }),
  row({
    code: 'copy_down',
    rank: 'no_spare',
    incident: 'availability',
    hidesFacts: true,
    doctorTopic: 'postgresql',
    node: 'self',
    notice: 'database_down',
    level: 'at_risk',
    topic: 'copy',
    act: null,
    when: (facts) => {
      const { role, databaseState, copies, self, main } = facts;
      if (role !== 'secondary' || databaseState !== 'down' || copies[0]?.joining !== null) return null;
      const isFull = facts.readiness?.isOutOfRoom === true;
      return { self, main, fault: facts.databaseFault ?? null, start: sayStart(facts), is_full: Number(isFull) };
    },
    words: ({ self, main, fault, start, is_full: isFull }) => {
      if (isFull === 1)
        return [
          say("{self}'s disk is full, so it receives nothing of what {main} writes.", { self, main }),
          sayNoRoom('data'),
        ];
      if (fault !== null)
        return [say("{self}'s panel cannot use its PostgreSQL, so it cannot take over.", { self }), fault];
      return [
        say("{self}'s PostgreSQL does not run, so it receives nothing of what {main} writes.", { self, main }),
        inTurn(say('Start it again; its log says why it ended.'), start),
      ];
    },
    brief: ({ self }, { params }) => {
      const repair = params['fault'] == null ? sayStartPostgres(self) : sayCheck(self);
      return {
        effect: say('{name} cannot take over.', { name: self }),
        action: params['is_full'] === 1 ? say('Free some space.') : repair,
      };
    },
  }),
  row({
    code: 'wal_fills_disk',
    rank: 'paperwork',
    incident: 'kept_wal',
    ignoresPause: true,
    isRisk: true,
    level: 'at_risk',
    topic: 'rest',
    act: 'look_at_server',
    when: ({ copies, main }) => {
      const [copy] = copies.toSorted((one, other) => (one.diskFullInMs ?? DAY_MS) - (other.diskFullInMs ?? DAY_MS));
      if (copy?.diskFullInMs == null || copy.diskFullInMs >= DAY_MS) return null;
      return { main, other: copy.name, node_id: copy.nodeId, full_in_ms: copy.diskFullInMs };
    },
    isUrgent: ({ full_in_ms: fullInMs }) => fullInMs < HOUR_MS,
    words: (params) => [
      say("WAL kept for {other} fills {main}'s disk in about {full_in_ms}.", params),
      say('Bring {other} back soon. Otherwise {main} gives this WAL up, and {other} needs a new copy.', params),
    ],
    brief: checkOther,
  }),
  row({
    code: 'versions_differ',
    rank: 'no_spare',
    alertAfterMs: UPDATE_MS,
    doctorTopic: 'versions',
    level: 'at_risk',
    topic: 'rest',
    act: 'look_at_updates',
    when: ({ copies, main }) => {
      const copy = copies.find(
        ({ version, mainsVersion }) =>
          version !== null && mainsVersion !== null && !areCompatible(version, mainsVersion),
      );
      if (copy === undefined) return null;
      // Equivalent mutant (BooleanLiteral 1): Main is the last one in this list, so it comes last anyway.
      const servers = copies.map(({ name, version }) => ({ name, version, isMain: false }));
      // Equivalent mutant (BooleanLiteral 1): Main is the last one in this list, so it comes last anyway.
      const next = nextToUpdate([...servers, { name: main, version: copy.mainsVersion, isMain: true }]);
      return { main, other: copy.name, mains_version: copy.mainsVersion, others_version: copy.version, next };
    },
    words: ({ main, other, mains_version: mains, others_version: others, next }) => [
      say('{main} runs version {mains}, {other} {others}: nobody takes over by itself until both are equal.', {
        main,
        other,
        mains: mains ?? '',
        others: others ?? '',
      }),
      // Equivalent mutant (ConditionalExpression 2): Versions that are not compatible differ, so one server is older.
      next === null ? null : say('Update {next} now: its version is older.', { next }),
    ],
    brief: (_names, condition) => ({
      effect: say('Nobody takes over by itself.'),
      action: consequenceOf(condition),
      text: inTurn(condition),
    }),
  }),
];

export const ROWS_OF_COPIES: readonly VerdictRow[] = [...away, ...behind];

/** Rows about a new copy that is not ready yet. They come after all rows about problems. */
export const ROWS_OF_JOINING: readonly VerdictRow[] = [
  row({
    code: 'cloning',
    rank: 'no_spare',
    incident: 'availability',
    notice: ({ role, copies }) => (role === 'secondary' && copies[0]?.standing === 'diverged' ? 'diverged' : null),
    level: 'changing',
    topic: 'copy',
    act: null,
    when: (facts) => {
      const copy = facts.copies.find(({ joining, isRejoining }) => joining === 'copying' || isRejoining);
      if (copy === undefined) return null;
      const { name: other, percentCopied: percent, copyLeftMs, isRejoining } = copy;
      const progress = {
        percent,
        left_ms: copyLeftMs,
        comes_back: isRejoining ? 1 : 0,
        is_copying: Number(copy.joining === 'copying'),
      };
      return { main: facts.main, other, node_id: copy.nodeId, ...progress, good: goodCopy(facts)?.name ?? null };
    },
    words: (params) => [
      sayProgress(params),
      inTurn(
        say('{main} goes on.', params),
        params.good === null
          ? say('It is not protected until this ends.')
          : say('{good} still is a good copy.', { good: params.good }),
      ),
    ],
  }),
  row({
    code: 'script_waits',
    rank: 'no_spare',
    incident: 'availability',
    notice: ({ role }) => (role === 'secondary' ? 'not_cloned' : null),
    level: 'changing',
    topic: 'copy',
    act: ({ copies }) => (copies.some(({ scriptCommand }) => scriptCommand !== null) ? 'copy_command' : null),
    when: ({ copies }) => {
      const copy = copies.find(({ joining }) => joining === 'script');
      if (copy === undefined) return null;
      return {
        other: copy.name,
        node_id: copy.nodeId,
        command: copy.scriptCommand,
        failure: explainFailedRejoin(copy),
      };
    },
    words: ({ other, failure }) =>
      failure === null
        ? [say('One step left: run the script on {other}.', { other }), say("It copies main's database.")]
        : [sayRejoinFailed(other), failure],
  }),
  row({
    code: 'catching_up',
    rank: 'no_spare',
    incident: 'availability',
    level: 'changing',
    topic: 'copy',
    act: null,
    when: (facts) => {
      // Equivalent mutant (ConditionalExpression 3): While a server joins, an earlier row of the same topic is true,
      // and hides this one.
      const copy = facts.copies.find(({ isCatchingUp, joining }) => isCatchingUp && joining === null);
      if (copy === undefined || goodCopy(facts) !== undefined) return null;
      return { main: facts.main, other: copy.name, node_id: copy.nodeId, lag_bytes: copy.lagBytes };
    },
    words: ({ main, other, lag_bytes: bytes }) => [
      bytes === null
        ? say('{other} is catching up.', { other })
        : say('{other} is catching up: {bytes} left.', { other, bytes }),
      say('Until then, the newest writes are on {main} alone.', { main }),
    ],
  }),
];

interface Progress {
  readonly main: string;
  readonly other: string;
  readonly percent: number | null;
  readonly left_ms: number | null;
  /** 1: an old main that has diverged repairs itself. */
  readonly comes_back: number;
  readonly is_copying: number;
}

function sayProgress(progress: Progress): Sentence {
  const { main, other, percent: exact, left_ms: leftMs } = progress;
  if (progress.comes_back === 1) {
    // Until its rows are listed, nobody knows whether it may rejoin.
    return progress.is_copying === 1
      ? say('{other} is rejoining {main} by itself.', { main, other })
      : say('{other} is back, and its data are being compared with those of {main}.', { main, other });
  }
  if (exact === null) return say("Copying {main}'s database to {other}.", { main, other });
  const values = { main, other, percent: exact.toFixed(0) };
  return leftMs === null
    ? say("Copying {main}'s database to {other}: {percent} %.", values)
    : say("Copying {main}'s database to {other}: {percent} %, about {left_ms} left.", { ...values, left_ms: leftMs });
}

function briefLag({ other }: ServerNames): ShortWords {
  return { effect: say('A failover now could lose data.'), action: sayCheck(other) };
}
