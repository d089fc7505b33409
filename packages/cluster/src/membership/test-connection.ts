/**
 * Tests whether this server can join a main: whether it reaches main, and whether both servers fulfil the conditions.
 * Changes nothing (docs/joining.md#test-connection).
 */
import {
  connectionCheckNames,
  type ConnectionCheck,
  type ConnectionCheckName,
  type TestConnectionReply,
} from '@proxpanel/contracts/cluster/membership';
import type { PreflightReply } from '@proxpanel/contracts/cluster/peer';
import { errorFields } from '@proxpanel/contracts/defect';
import { Fault, sentenceOf, type ErrorCode } from '@proxpanel/contracts/fault';
import { majorVersionOf } from '@proxpanel/failover/versions/postgres-versions';
import { say, type Sentence } from '@proxpanel/contracts/messages/say';
import { ARBITER_IS_AWAY } from './answer-preflight.ts';
import type { MembershipContext } from './context.ts';
import {
  checkDatabasePort,
  checkDiskSpace,
  checkLimits,
  checkPreflight,
  checkRedisPort,
  checkRoundTrip,
  failed,
  passed,
  withTablespaces,
  withTlsObstacle,
} from './connection-checks.ts';
import { checkCloneNeeds, checkRecoverySettings } from './standby-checks.ts';
import { findTlsObstacle } from './tls-obstacle.ts';
import { ownDiskUsage } from '../observing/measure-resources.ts';
import { sayStepRemedy } from '@proxpanel/failover/health/step-remedy';
import { failedStep } from '../ports/shared/step-watch.ts';

/** Time limit for each of main's answers, so that the test never hangs. */
export const CONNECT_TIMEOUT_MS = 5_000;

export interface ConnectionTest {
  readonly reply: TestConnectionReply;
  readonly apiUrl: string | null;
  readonly preflight: PreflightReply | null;
  /** The fault that a join throws if a check fails; null if all checks passed. */
  readonly fault: Fault | null;
}

interface TestInput {
  readonly main_address: string;
  readonly cluster_secret: string;
  /** Run only this check, and the checks that must come before it. */
  readonly only?: ConnectionCheckName | undefined;
}

/**
 * Tests the connection to main. If it finds a problem, returns a failed check and does not throw.
 *
 * @throws Fault INVALID_REQUEST for an address of the wrong form.
 */
export async function testConnection(context: MembershipContext, input: TestInput): Promise<ConnectionTest> {
  const steps = testStepByStep(context, input);
  for (;;) {
    const step = await steps.next();
    if (step.done === true) return step.value;
  }
}

/** Like `testConnection`, but each time a check ends, yields all results so far. */
export async function* testStepByStep(
  context: MembershipContext,
  input: TestInput,
): AsyncGenerator<TestConnectionReply, ConnectionTest> {
  const candidates = context.peers.candidateUrls(input.main_address);
  const ownSubscribers = await ownSubscriberCount(context);
  const checks: ConnectionCheck[] = [];
  const ended = (fault: Fault, apiUrl: string | null): ConnectionTest => ({
    reply: { ok: false, checks, main: null, own_subscriber_count: ownSubscribers },
    apiUrl,
    preflight: null,
    fault,
  });
  const soFar = (preflight: PreflightReply | null = null): TestConnectionReply => ({
    ok: false,
    checks: inFixedOrder(checks),
    main: preflight === null ? null : mainOf(preflight),
    own_subscriber_count: ownSubscribers,
  });

  let found: { apiUrl: string; roundTripMs: number };
  try {
    found = await context.peers.findServer(candidates, CONNECT_TIMEOUT_MS);
  } catch (error) {
    const fault = asFault(error);
    checks.push(failed('api', sentenceOf(fault), fixOfUnreachable(fault)));
    return ended(fault, null);
  }
  checks.push(checkRoundTrip(found.apiUrl, found.roundTripMs));
  yield soFar();

  let preflight: PreflightReply;
  let roundTripMs: number;
  try {
    ({ body: preflight, roundTripMs } = await askPreflight(context, found.apiUrl, input.cluster_secret));
  } catch (error) {
    const fault = asFault(error);
    checks.push(checkOfRefusal(fault));
    return ended(fault, found.apiUrl);
  }
  checks.push(passed('secret', say('Main knows this secret.')));
  if (preflight.server_id === context.nodeFile.get().server_id) {
    const fault = new Fault(
      'SAME_SERVER',
      say('The address leads back to this same server; give the address of the other one.'),
    );
    checks.push(failed('main_role', sentenceOf(fault), say("Enter the main server's address, not this one's.")));
    return ended(fault, found.apiUrl);
  }
  const rest = await startTheRest(
    context,
    { preflight, roundTripMs, host: new URL(found.apiUrl).hostname },
    input.only,
  );
  for await (const check of asTheyEnd(rest)) {
    checks.push(check);
    yield soFar(preflight);
  }
  const ok = checks.every((check) => check.ok);
  const reply = { ...soFar(preflight), ok };
  const { versionNum } = context.database.view();
  const isSamePostgres =
    versionNum !== null && majorVersionOf(versionNum) === majorVersionOf(preflight.postgres_version_num);
  return { reply, apiUrl: found.apiUrl, preflight, fault: ok ? null : faultOfChecks(reply.checks, isSamePostgres) };
}

function mainOf({ display_name, subscriber_count }: PreflightReply): TestConnectionReply['main'] {
  return { display_name, subscriber_count };
}

function inFixedOrder(checks: readonly ConnectionCheck[]): ConnectionCheck[] {
  return checks.toSorted(
    (one, other) => connectionCheckNames.indexOf(one.name) - connectionCheckNames.indexOf(other.name),
  );
}

/** Yields each result as soon as it is there. */
async function* asTheyEnd<Result>(works: readonly Promise<Result>[]): AsyncGenerator<Result> {
  const running = new Map(works.map((work, index) => [index, work.then((result) => ({ index, result }))]));
  while (running.size > 0) {
    const { index, result } = await Promise.race(running.values());
    running.delete(index);
    yield result;
  }
}

async function askPreflight(context: MembershipContext, apiUrl: string, secret: string) {
  const file = context.nodeFile.get();
  const target = { apiUrl, nodeId: null, clusterId: null, secret, issuer: `server:${file.server_id}` };
  const body = {
    server_id: file.server_id,
    version: context.own.version,
    postgres_version_num: context.database.view().versionNum,
  };
  return context.peers.call('preflight', target, body, { timeoutMs: CONNECT_TIMEOUT_MS });
}

interface MainsAnswer {
  readonly preflight: PreflightReply;
  readonly roundTripMs: number;
  readonly host: string;
}

/** Starts all checks that need main's reply to the preflight request. They run at the same time. */
async function startTheRest(
  context: MembershipContext,
  { preflight, roundTripMs, host }: MainsAnswer,
  only: ConnectionCheckName | undefined,
): Promise<Promise<ConnectionCheck>[]> {
  const { address, postgres_port: postgresPort, redis_port: redisPort } = preflight;
  const view = await context.database.look();
  const own = {
    version: context.own.version,
    postgresVersionNum: view.versionNum,
    allowedPostgres: context.own.allowedPostgres,
    textOrder: (await orNull(context, context.replication.textOrder()))?.installed ?? null,
    nowMs: context.clock.nowMs(),
    roundTripMs,
  };
  const atOnce = [...checkPreflight(preflight, own), checkControl(context, host)];
  const slow = {
    database_port: async () => {
      const knock = context.portProbes.postgresAnswers(address, postgresPort);
      const check = await checkDatabasePort(knock, `${address}:${String(postgresPort)}`);
      const usesTls = preflight.tls === 'on' || preflight.tls === 'starting';
      return usesTls ? withTlsObstacle(check, await orNull(context, findTlsObstacle(context))) : check;
    },
    redis_port: () =>
      checkRedisPort(context.portProbes.redisAnswers(address, redisPort), `${address}:${String(redisPort)}`),
    disk_room: async () => {
      const unwritable = await orNull(context, context.replication.findUnwritable(preflight.tablespace_homes));
      const space = checkDiskSpace((await ownDiskUsage(context))?.freeBytes ?? null, preflight.database_bytes);
      return withTablespaces(space, unwritable ?? []);
    },
    database_limits: () => checkConfiguration(context, preflight),
  };
  const isAsked = (name: string): boolean => only === undefined || name === only;
  return [
    ...atOnce.filter(({ name }) => isAsked(name)).map((check) => Promise.resolve(check)),
    ...Object.entries(slow).flatMap(([name, start]) => (isAsked(name) ? [start()] : [])),
  ];
}

/** Returns the first reason why either server could not run as a standby, or the check of the limits. */
async function checkConfiguration(context: MembershipContext, preflight: PreflightReply): Promise<ConnectionCheck> {
  const { replication, own } = context;
  const { clone_needs: needs, recovery_settings: mains = [] } = preflight;
  const [limits, settings, unmet] = await Promise.all([
    orNull(context, replication.limits()),
    orNull(context, replication.recoverySettings({ beforeClone: true })),
    needs === undefined ? null : orNull(context, replication.findUnmetNeeds(needs)),
  ]);
  // The script sets the timeline itself.
  const kept = settings?.filter(({ name }) => name !== 'recovery_target_timeline') ?? [];
  const [failure] = [
    ...checkRecoverySettings(say('On main:'), mains),
    ...checkRecoverySettings(say('On this server:'), kept),
    ...(unmet === null ? [] : checkCloneNeeds(unmet, own.commands)),
  ];
  return failure ?? checkLimits(limits, preflight.limits);
}

/** Returns null if this server's PostgreSQL does not answer: then there is nothing to compare. A failed check says so. */
async function orNull<Facts>(context: MembershipContext, reading: Promise<Facts>): Promise<Facts | null> {
  try {
    return await reading;
  } catch (error) {
    context.log.warn(errorFields(error), "this server's PostgreSQL could not be compared with main's");
    return null;
  }
}

/**
 * Checks whether the panel knows how to stop and start this server's PostgreSQL. The join script has to do this, so the
 * panel cannot make the script without it.
 */
function checkControl(context: MembershipContext, host: string): ConnectionCheck {
  const control = context.own.postgresControl;
  if (control !== null && control.kind !== 'supervised') {
    return passed(
      'postgres_control',
      say('The script will stop and start PostgreSQL by {kind} on this server.', { kind: control.kind }),
    );
  }
  const fix = say(
    'Set POSTGRES_CONTROL (docker:<container>, pg_ctlcluster:15/main or pg_ctl:<data directory>) and restart the panel.',
  );
  return failed(
    'postgres_control',
    say('This server does not know how to stop its own PostgreSQL before cloning {host}.', { host }),
    fix,
  );
}

async function ownSubscriberCount(context: MembershipContext): Promise<number | null> {
  if ((await context.database.look()).state !== 'writable') return null;
  return context.panelFacts.subscriberCount();
}

function asFault(error: unknown): Fault {
  if (error instanceof Fault) return error;
  throw error;
}

function fixOfUnreachable(fault: Fault): Sentence {
  const fix = say(
    "Check the address, that main's panel runs, and that its firewall lets this server in on port 80 or 443.",
  );
  return sayStepRemedy(failedStep(fault), fix);
}

function checkOfRefusal(fault: Fault): ConnectionCheck {
  switch (fault.code) {
    case 'SECRET_MISMATCH':
      return failed(
        'secret',
        sentenceOf(fault),
        say(
          'Enter the 64 hexadecimal characters that you saved. If they are lost, make a new secret on main: Settings → Cluster → Settings → Rotate secret.',
        ),
      );
    case 'CLOCK_SKEW':
      return failed('clock', sentenceOf(fault), say('Set both clocks by NTP (timedatectl set-ntp true).'));
    case 'SAME_SERVER':
      return failed('main_role', sentenceOf(fault), say("Enter the main server's address, not this one's."));
    case 'MAIN_IS_SECONDARY':
      return failed('main_role', sentenceOf(fault), say("Enter the main server's address."));
    case 'ARBITER_AWAY':
      return failed('main_role', ARBITER_IS_AWAY, say('Start the arbiter, or repair the way to it.'));
    case 'NOT_CONFIGURED':
      return failed(
        'main_role',
        say('The server there is not configured as a main server.'),
        say('Configure it first: Settings → Cluster → Configure as Main Server.'),
      );
    default:
      return failed('secret', sentenceOf(fault), say('See the sentence; then test again.'));
  }
}

/** Returns the fault that a join throws after a failed check. Its code depends on the first failed check. */
function faultOfChecks(checks: readonly ConnectionCheck[], isSamePostgres: boolean): Fault {
  const bad = checks.filter((check) => !check.ok);
  const reasons = bad.map(({ name, detail, detail_said: said }) => ({ code: name, sentence: detail, said }));
  const first = bad[0];
  // A caller that joins without a test needs the remedy too.
  const sentence = first === undefined ? 'A check did not pass.' : [first.detail, first.fix].join(' ');
  return new Fault(codeOfCheck(first?.name, isSamePostgres), sentence, { reasons });
}

function codeOfCheck(name: ConnectionCheckName | undefined, isSamePostgres: boolean): ErrorCode {
  switch (name) {
    case 'panel_version':
      return 'VERSION_MISMATCH';
    case 'postgres_version':
      return isSamePostgres ? 'POSTGRES_UNTRIED' : 'POSTGRES_MISMATCH';
    case 'clock':
      return 'CLOCK_SKEW';
    default:
      return 'PREFLIGHT_FAILED';
  }
}
