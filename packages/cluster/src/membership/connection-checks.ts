/**
 * Checks the connection between a server and the main that it wants to join. Each check returns one line for the page: a
 * sentence, and what to do if the check fails (docs/joining.md#test-connection).
 */
import type { ConnectionCheck } from '@proxpanel/contracts/cluster/membership';
import type { PostgresLimits, PreflightReply } from '@proxpanel/contracts/cluster/peer';
import { sentenceOf } from '@proxpanel/contracts/fault';
import { majorVersionOf, TRIED_VERSIONS } from '@proxpanel/failover/versions/postgres-versions';
import { sayLowerSettings } from '@proxpanel/failover/replication/replay';
import { inFields, inTurn, say, type Phrase } from '@proxpanel/contracts/messages/say';
import { findOtherLibrary, type TextOrder } from '@proxpanel/failover/health/collation';
import { areCompatible } from '@proxpanel/failover/versions/panel-versions';
import { sayStepRemedy } from '@proxpanel/failover/health/step-remedy';
import { failedStep } from '../ports/shared/step-watch.ts';
import type { TlsObstacle } from './tls-obstacle.ts';

/**
 * If a round trip to main takes longer than this (ms), users notice that commits wait for a standby, and a clone takes long.
 * The admin's runbook gives the same limit.
 */
const SLOW_ROUND_TRIP_MS = 50;
const SKEW_LIMIT_MS = 60_000;
/**
 * Free space that a clone needs on this server, as a multiple of the size of main's data. The old data are not deleted, so
 * the whole clone must fit into the free space. The clone also needs some more space while it runs.
 */
const DISK_HEADROOM = 1.2;

export function passed(name: ConnectionCheck['name'], detail: Phrase, latencyMs?: number): ConnectionCheck {
  return {
    name,
    ok: true,
    warning: false,
    ...inFields('detail', detail),
    fix: null,
    ...(latencyMs === undefined ? {} : { latency_ms: latencyMs }),
  };
}

export function failed(name: ConnectionCheck['name'], detail: Phrase, fix: Phrase): ConnectionCheck {
  return { name, ok: false, warning: false, ...inFields('detail', detail), ...inFields('fix', fix) };
}

export function warned(
  name: ConnectionCheck['name'],
  detail: Phrase,
  fix: Phrase,
  latencyMs?: number,
): ConnectionCheck {
  const told = { ...inFields('detail', detail), ...inFields('fix', fix) };
  return { name, ok: true, warning: true, ...told, ...(latencyMs === undefined ? {} : { latency_ms: latencyMs }) };
}

export function checkRoundTrip(apiUrl: string, roundTripMs: number): ConnectionCheck {
  const rounded = Math.round(roundTripMs * 10) / 10;
  const detail = say('{api_url} answered in {rounded} ms.', { api_url: apiUrl, rounded });
  if (roundTripMs <= SLOW_ROUND_TRIP_MS) return passed('api', detail, rounded);
  return warned(
    'api',
    detail,
    say('A link under 50 ms is recommended; over it the secondary lags and a clone takes long.'),
    rounded,
  );
}

export function checkPanelVersion(own: string, mains: string): ConnectionCheck {
  if (own === mains) return passed('panel_version', say('Both servers run panel version {own}.', { own }));
  const detail = say('Main runs panel version {mains}, this server {own}.', { mains, own });
  if (!areCompatible(own, mains)) {
    const fix = say('Update the older server first, so that both run the same version.');
    return failed('panel_version', detail, fix);
  }
  return warned('panel_version', inTurn(detail, say('They can work together.')), say('Update the older server soon.'));
}

/** `allowed`: the untried version that the admin accepts (ALLOW_POSTGRES). */
export function checkPostgresVersion(
  ownVersionNum: number | null,
  mainsVersionNum: number,
  allowed: number | null,
): ConnectionCheck {
  const mains = majorVersionOf(mainsVersionNum);
  if (ownVersionNum === null) {
    return failed(
      'postgres_version',
      say("This server's own PostgreSQL does not answer."),
      say('Start it, then test again.'),
    );
  }
  const own = majorVersionOf(ownVersionNum);
  if (own === mains) return checkIfTried(own, allowed);
  const fix = inTurn(
    say("Install PostgreSQL {mains} on this server: a replica needs main's major version.", { mains }),
    say('The manual has the steps: {page}', { page: 'docs/updating.md#a-replacement-server' }),
  );
  return failed('postgres_version', say('Main runs PostgreSQL {mains}, this server {own}.', { mains, own }), fix);
}

function checkIfTried(own: number, allowed: number | null): ConnectionCheck {
  if (TRIED_VERSIONS.includes(own)) {
    return passed('postgres_version', say('Both servers run PostgreSQL {own}.', { own }));
  }
  const detail = say('This panel was not tried with PostgreSQL {own}.', { own });
  const newest = Math.max(...TRIED_VERSIONS);
  // An admin cannot allow an older version. It lacks commands that the generated scripts use.
  const isNewer = own > newest;
  if (isNewer && own === allowed) {
    return warned('postgres_version', detail, say('ALLOW_POSTGRES allows it. Try a switchover soon.'));
  }
  const fix = say(
    isNewer
      ? 'Use PostgreSQL {newest} on both servers. Or set ALLOW_POSTGRES={own} in the environment of this panel, and restart it.'
      : 'Use PostgreSQL {newest} on both servers.',
    { newest, own },
  );
  return failed('postgres_version', detail, fix);
}

/**
 * Adds a warning to `check` if this server's libraries sort text in another way than main's. The servers can replicate, so it
 * forbids nothing. It gets no line of its own: a join copies main's PostgreSQL together with its indexes.
 */
export function withTextOrder(check: ConnectionCheck, own: TextOrder | null, mains: TextOrder): ConnectionCheck {
  const found = findOtherLibrary(mains, own);
  if (found === null || !check.ok || check.warning) return check;
  const detail = say('Main sorts text with {mains}, this server with {others}.', { ...found });
  const fix = say(
    'Install the same version of the operating system on both servers. Otherwise, make the indexes again when this server becomes main.',
  );
  return warned(check.name, detail, fix);
}

/** `aheadMs`: main's clock minus this server's clock, corrected by half the round trip. */
export function checkClock(aheadMs: number): ConnectionCheck {
  if (Math.abs(aheadMs) < 1_000) return passed('clock', say('The clocks agree to within a second.'));
  const detail = say(
    aheadMs > 0
      ? "This server's clock is {duration_ms} behind main's."
      : "This server's clock is {duration_ms} ahead of main's.",
    { duration_ms: Math.abs(aheadMs) },
  );
  const fix = say('Set both clocks by NTP (timedatectl set-ntp true).');
  return Math.abs(aheadMs) > SKEW_LIMIT_MS ? failed('clock', detail, fix) : warned('clock', detail, fix);
}

export async function checkDatabasePort(
  knock: Promise<{ roundTripMs: number; tls: boolean }>,
  where: string,
): Promise<ConnectionCheck> {
  try {
    const answer = await knock;
    const tls = answer.tls ? null : say('Without TLS: the replicated data crosses the link in clear.');
    const detail = inTurn(say('PostgreSQL answers at {where}.', { where }), tls);
    return passed('database_port', detail, Math.round(answer.roundTripMs * 10) / 10);
  } catch (error) {
    const fix = say("Open the port in main's firewall for this server, and set listen_addresses = '*' there.");
    return failed('database_port', sentenceOf(error), sayStepRemedy(failedStep(error), fix));
  }
}

/** A join never switches TLS off, so the admin must decide. */
export function withTlsObstacle(check: ConnectionCheck, obstacle: TlsObstacle | null): ConnectionCheck {
  if (obstacle === null || !check.ok) return check;
  const lead = obstacle.isImpossible
    ? say('The cluster uses TLS, and this server cannot offer it, so the join would fail.')
    : say('The cluster uses TLS, so this server will use it too.');
  const fix = say(
    'Correct this, or first switch TLS off on main: Settings → Cluster → Settings → TLS between the servers.',
  );
  return warned(check.name, inTurn(lead, obstacle.why), fix, check.latency_ms);
}

export async function checkRedisPort(knock: Promise<{ roundTripMs: number }>, where: string): Promise<ConnectionCheck> {
  try {
    const answer = await knock;
    return passed('redis_port', say('Redis answers at {where}.', { where }), Math.round(answer.roundTripMs * 10) / 10);
  } catch (error) {
    const fix = say("Open the port in main's firewall for this server, and let Redis bind to it.");
    return failed('redis_port', sentenceOf(error), sayStepRemedy(failedStep(error), fix));
  }
}

export function checkDiskSpace(freeBytes: number | null, mainsBytes: number): ConnectionCheck {
  const wanted = Math.ceil(mainsBytes * DISK_HEADROOM);
  if (freeBytes === null) {
    const fix = say('Check that PostgreSQL’s disk has space for main’s database beside the old one.');
    return warned(
      'disk_room',
      say("The free space cannot be read from here; main's database takes {mains_bytes}.", { mains_bytes: mainsBytes }),
      fix,
    );
  }
  const detail = say("Main's database takes {mains_bytes}; this server has {free_bytes} free.", {
    mains_bytes: mainsBytes,
    free_bytes: freeBytes,
  });
  if (freeBytes >= wanted) return passed('disk_room', detail);
  return failed(
    'disk_room',
    detail,
    say('Free at least {wanted_bytes}: the old data is kept until you delete it.', { wanted_bytes: wanted }),
  );
}

/** Main's tablespaces need a place on this server too. It gets no line of its own, because few databases have one. */
export function withTablespaces(space: ConnectionCheck, unwritable: readonly string[]): ConnectionCheck {
  if (unwritable.length === 0) return space;
  const directories = unwritable.join(', ');
  return failed(
    'disk_room',
    say('Main has a tablespace in {directories}. PostgreSQL cannot write there on this server.', { directories }),
    say("Make this directory here, and give it to PostgreSQL's user. With docker, it must be in a volume."),
  );
}

export function checkLimits(own: PostgresLimits | null, mains: PostgresLimits): ConnectionCheck {
  if (own === null)
    return failed(
      'database_limits',
      say("This server's own PostgreSQL does not answer."),
      say('Start it, then test again.'),
    );
  const names = Object.keys(mains) as (keyof PostgresLimits)[];
  const low = names.filter((name) => own[name] < mains[name]);
  if (low.length === 0) return passed('database_limits', say("This server's PostgreSQL limits are at least main's."));
  const detail = sayLowerSettings(low.map((name) => ({ name, own: own[name], mains: mains[name] })));
  // If postgresql.conf is in the data directory, the clone replaces it with main's file, which has main's limits. If the
  // file is in /etc, an admin has to raise the limits.
  const fix = say(
    "Raise {names} in this server's postgresql.conf: a standby with lower limits than its main does not start.",
    { names: low.join(', ') },
  );
  return failed('database_limits', detail, fix);
}

/** Runs the checks that only compare main's preflight reply with this server: roles, versions and clocks. */
export function checkPreflight(
  preflight: PreflightReply,
  own: {
    version: string;
    postgresVersionNum: number | null;
    allowedPostgres: number | null;
    textOrder: TextOrder | null;
    nowMs: number;
    roundTripMs: number;
  },
): ConnectionCheck[] {
  return [
    passed('main_role', say('"{name}" is a main server.', { name: preflight.display_name })),
    checkPanelVersion(own.version, preflight.version),
    withTextOrder(
      checkPostgresVersion(own.postgresVersionNum, preflight.postgres_version_num, own.allowedPostgres),
      own.textOrder,
      preflight.text_order,
    ),
    checkClock(Date.parse(preflight.server_time) + own.roundTripMs / 2 - own.nowMs),
  ];
}
