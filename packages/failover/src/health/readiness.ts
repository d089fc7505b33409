/** Evaluates whether a server has all that a takeover needs (docs/verdict.md#readiness). No decision about main uses the result. */
import type { NodeReadiness } from '@proxpanel/contracts/health/readiness';
import { inTurn, say, type Phrase, type Sentence } from '@proxpanel/contracts/messages/say';
import { sayNoRoom, type DatabaseDisk } from './disk-space.ts';

export type ReadinessCheck = NodeReadiness['checks'][number];
export type SecondaryReadiness = Omit<NodeReadiness, 'name'>;

export interface ReadinessFacts {
  readonly secondaries: readonly SecondaryReadiness[];
  /** Why a new connection to main's PostgreSQL fails. */
  readonly mainConnection: { readonly cause: Sentence; readonly timesOut: boolean } | null;
  /** The disk on which main's commits hang. */
  readonly mainHangingDisk?: string | undefined;
  /** The disk on which main has no room, and why main keeps its role. */
  readonly mainFullDisk?: { readonly name: string; readonly why: Sentence } | undefined;
  /** This server's PostgreSQL runs, and its full disk lets no session begin. */
  readonly isOutOfRoom?: boolean | undefined;
  /** Why main's PostgreSQL or Redis refuses writes. */
  readonly mainWriteFaults?: readonly Sentence[] | undefined;
  /** Why this server's takeover keeps failing. */
  readonly takeoverFailure: Sentence | null;
  /** null: no certificate of the arbiter is due for renewal. */
  readonly arbiterCertificateLeftMs: number | null;
}

/** A measurement that could not be made. */
export interface ProbeFailure {
  readonly error: Phrase;
  readonly isTimeout: boolean;
}

export interface PostgresNeeds {
  /** Errors that make PostgreSQL ignore a reload, each with its file and line. */
  readonly fileErrors: readonly string[];
  /** Settings that ALTER SYSTEM cannot change, or that forbid it. */
  readonly lockedSettings: readonly string[];
  readonly unwritablePaths: readonly string[];
  readonly missingPrograms: readonly string[];
  /** The number of members for which no slot can be made, and for which no WAL sender is free. */
  readonly missingSlots: number;
  readonly missingSenders: number;
  readonly isReadOnlyByDefault: boolean;
  readonly unwritableGuardPaths: readonly string[];
  readonly sharesBootClock: boolean;
}

export interface PostgresProbe {
  readonly panelLoginError: Phrase | null;
  /** null: the login is no superuser, and cannot find out. */
  readonly needs: PostgresNeeds | null;
}

export interface RedisProbe {
  readonly deniedCommands: readonly string[];
  /** Settings by which this Redis would refuse writes after its promotion. */
  readonly refusingSettings: readonly string[];
}

/** null: not measured, because that service is known to be away. */
export interface ReadinessProbes {
  readonly postgres: PostgresProbe | ProbeFailure | null;
  readonly fullDisk?: DatabaseDisk | undefined;
  readonly redis: RedisProbe | ProbeFailure;
  readonly stateDirectory: 'writable' | ProbeFailure;
  readonly arbiter: 'none' | 'writable' | 'full' | ProbeFailure | null;
}

/** The checks without which a step of the plan fails. Without the others, the new main serves only in part. */
const ESSENTIAL: ReadonlySet<string> = new Set([
  'privileges',
  'configuration',
  'files',
  'slots',
  'guard',
  'state_directory',
  'arbiter',
]);

export function stopsTakeover({ name, ok }: ReadinessCheck): boolean {
  return ok === false && ESSENTIAL.has(name);
}

/** Leaves out the checks that depend on a failed or unknown one. */
export function evaluateReadiness({
  postgres,
  fullDisk,
  redis,
  stateDirectory,
  arbiter,
}: ReadinessProbes): ReadinessCheck[] {
  return [
    ...checkPostgres(postgres, arbiter !== 'none', fullDisk),
    check('state_directory', say('The panel can write its own files.'), [
      stateDirectory !== 'writable' &&
        inTurn(say('The panel cannot write to STATE_DIR. Check its disk and its permissions.'), stateDirectory.error),
    ]),
    checkRedis(redis),
    ...(arbiter === 'none' ? [] : [checkArbiter(arbiter)]),
  ];
}

function check(name: string, passed: Sentence, faults: readonly (Sentence | false)[]): ReadinessCheck {
  const found = faults.filter((fault) => fault !== false);
  return found.length === 0 ? { name, ok: true, ...passed } : failed(name, ...found);
}

function failed(name: string, ...why: readonly Phrase[]): ReadinessCheck {
  return { name, ok: false, ...inTurn(...why) };
}

function checkPostgres(
  probe: ReadinessProbes['postgres'],
  hasArbiter: boolean,
  fullDisk?: DatabaseDisk,
): ReadinessCheck[] {
  if (probe === null) return [{ name: 'connection', ok: null, ...say('PostgreSQL cannot be checked now.') }];
  if ('error' in probe) return [failed('connection', say('A new connection to PostgreSQL fails.'), probe.error)];
  const { panelLoginError, needs } = probe;
  return [
    check('connection', say('PostgreSQL accepts new connections.'), [
      panelLoginError !== null && inTurn(say('A new connection to PostgreSQL fails.'), panelLoginError),
    ]),
    check('privileges', say('The panel may promote PostgreSQL.'), [
      needs === null && say('The role in DATABASE_URL is no superuser. Give it SUPERUSER on main.'),
    ]),
    ...(needs === null ? [] : checkNeeds(needs, fullDisk)),
    ...(needs === null || !hasArbiter ? [] : [checkGuard(needs)]),
  ];
}

function checkNeeds(needs: PostgresNeeds, fullDisk?: DatabaseDisk): ReadinessCheck[] {
  const { fileErrors: errors, lockedSettings: names, missingPrograms: tools } = needs;
  return [
    check('configuration', say("PostgreSQL's configuration can be changed and reloaded."), [
      errors.length > 0 && say('PostgreSQL cannot reload its configuration. Correct {errors}.', { errors }),
      names.length > 0 &&
        say("The panel cannot change PostgreSQL's settings. Remove {names} from its start options or files.", {
          names,
        }),
    ]),
    check('files', say('PostgreSQL can write its files.'), [
      fullDisk === undefined ? sayUnwritable(needs.unwritablePaths) : sayNoRoom(fullDisk),
      tools.length > 0 && say('PostgreSQL cannot run {tools}. Check its PATH.', { tools }),
    ]),
    check('slots', say('A replication slot is free for each member.'), [
      needs.missingSlots > 0 &&
        say('No replication slot is free. Drop an unused one, or raise max_replication_slots and restart PostgreSQL.'),
    ]),
    check('senders', say('A WAL sender is free for each member.'), [
      needs.missingSenders > 0 && say('No WAL sender is free. Raise max_wal_senders and restart PostgreSQL.'),
    ]),
    check('writes', say('Clients may write after a promotion.'), [
      needs.isReadOnlyByDefault &&
        say('default_transaction_read_only is on, so other clients than the panel could not write. Turn it off.'),
    ]),
  ];
}

function sayUnwritable(paths: readonly string[]): Sentence | false {
  return paths.length > 0 && say('PostgreSQL cannot write {paths}. Check owner, permissions and disk.', { paths });
}

function checkGuard({ unwritableGuardPaths, sharesBootClock }: PostgresNeeds): ReadinessCheck {
  const unwritable = sayUnwritable(unwritableGuardPaths);
  return check('guard', say('The guard can start.'), [
    unwritable !== false && inTurn(say('The guard cannot start.'), unwritable),
    !sharesBootClock && say("The guard needs the panel's boot clock. Run the panel on PostgreSQL's machine."),
  ]);
}

function checkRedis(probe: ReadinessProbes['redis']): ReadinessCheck {
  if ('error' in probe) return failed('redis', say('The panel cannot use Redis. Check it and REDIS_URL.'), probe.error);
  const { deniedCommands: commands, refusingSettings: names } = probe;
  return check('redis', say('Redis can be promoted.'), [
    commands.length > 0 && say('Redis refuses {commands}. Check its ACL and rename-command.', { commands }),
    names.length > 0 && say('Redis would refuse writes because of {names}. Check its settings and its log.', { names }),
  ]);
}

function checkArbiter(probe: Exclude<ReadinessProbes['arbiter'], 'none'>): ReadinessCheck {
  if (probe === null) return { name: 'arbiter', ok: null, ...say('The arbiter cannot be checked now.') };
  return check('arbiter', say('The arbiter accepts writes.'), [
    probe === 'full' &&
      say('The arbiter is out of space (NOSPACE). Compact and defragment etcd, then run etcdctl alarm disarm.'),
    typeof probe === 'object' &&
      inTurn(say('A write to the arbiter fails. Check etcd, and the rights of this login.'), probe.error),
  ]);
}

/** Rounds in a row after which a check counts as failed, and as passed again. */
export const ROUNDS_TO_FAIL = 3;
const ROUNDS_TO_PASS = 2;

export interface DebouncedCheck {
  readonly shown: ReadinessCheck;
  /** Rounds in a row that contradicted `shown`. */
  readonly contradictions: number;
}

/** Keeps a single slow or lucky round from beginning or ending a condition. */
export function debounceChecks(before: readonly DebouncedCheck[], round: readonly ReadinessCheck[]): DebouncedCheck[] {
  const next = round.map((now): DebouncedCheck => {
    const last = before.find(({ shown }) => shown.name === now.name);
    const shown = last?.shown ?? { ...now, ok: null };
    const contradictions = (last?.contradictions ?? 0) + 1;
    const isChange = (shown.ok === false) !== (now.ok === false);
    const isEarly = isChange && contradictions < (now.ok === false ? ROUNDS_TO_FAIL : ROUNDS_TO_PASS);
    return isEarly ? { shown, contradictions } : { shown: now, contradictions: 0 };
  });
  // A failed connection leaves checks out. They keep their result until that failure counts.
  const omitted = before.filter(({ shown }) => !round.some(({ name }) => name === shown.name));
  return next.some(({ contradictions }) => contradictions > 0) ? [...next, ...omitted] : next;
}
