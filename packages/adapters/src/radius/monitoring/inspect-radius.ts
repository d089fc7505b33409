/** Makes the report about this server's FreeRADIUS (docs/radius.md#monitoring). */
import type { Logger } from 'pino';
import type { ClockPort } from '@proxpanel/cluster/ports/ports';
import { untilAborted } from '@proxpanel/cluster/ports/shared/until-aborted';
import { logIfDefect } from '@proxpanel/contracts/defect';
import { messageOf } from '@proxpanel/contracts/fault';
import type { BlockingLock, RadiusReport, RadiusState } from '@proxpanel/contracts/radius/status';
import { readRadiusInstallation, type RadiusInstallation } from '../setup/installation.ts';
import { probeRadius } from './probe-radius.ts';
import { readHeardRouters, readSpool } from './read-spool.ts';

/** A router's third send comes this late, so it does not notice a shorter restart of PostgreSQL, as in a switchover. */
const RECONNECT_MS = 2_200;

/** After a start, FreeRADIUS has this time for its first answer. Until then, its silence is no fault. */
const MAX_START_MS = 60_000;

export interface InspectParts {
  readonly clock: ClockPort;
  readonly log: Logger;
  readonly stateDir: string;
  readonly findLock: () => Promise<BlockingLock | undefined>;
}

interface Memory {
  readonly createdMs: number;
  /** The `startedMs` of the last start after which FreeRADIUS has answered. */
  answeredStartMs: number | null;
}

export function createRadiusInspector(parts: InspectParts): (signal: AbortSignal) => Promise<RadiusReport> {
  const memory: Memory = { createdMs: parts.clock.nowMs(), answeredStartMs: null };
  return (signal) => inspectRadius(parts, memory, signal);
}

async function inspectRadius(
  { clock, log, stateDir, findLock }: InspectParts,
  memory: Memory,
  signal: AbortSignal,
): Promise<RadiusReport> {
  const unlessFailed = <Result>(work: Promise<Result>): Promise<Result | undefined> =>
    untilAborted(signal, work).catch((error: unknown) => {
      logIfDefect(log, error, 'the inspection of RADIUS failed');
      log.debug({ reason: messageOf(error) }, 'reading a part of the RADIUS status failed');
      return undefined;
    });
  const installation = await unlessFailed(readRadiusInstallation(stateDir));
  if (installation == null) {
    return { state: installation === null ? 'not_set_up' : 'unknown', ports: null, spool: null, heard_routers: [] };
  }
  const { spoolDirectory, authenticationPort, accountingPort, problem } = installation;
  const state = (await unlessFailed(readState(installation, memory, clock, signal))) ?? 'unknown';
  return {
    state,
    ports: { authentication: authenticationPort, accounting: accountingPort },
    spool: (await unlessFailed(readSpool(spoolDirectory, clock.nowMs()))) ?? null,
    heard_routers: (await unlessFailed(readHeardRouters(spoolDirectory))) ?? [],
    configuration_problem: problem ?? undefined,
    blocking_lock: state === 'silent' || state === 'no_database' ? await unlessFailed(findLock()) : undefined,
  };
}

async function readState(
  installation: RadiusInstallation,
  memory: Memory,
  clock: ClockPort,
  signal: AbortSignal,
): Promise<RadiusState> {
  if (!installation.isOn) return 'off';
  let result = await probeRadius(installation.authenticationPort, signal);
  if (result === 'no_database') {
    await clock.sleep(RECONNECT_MS, signal);
    result = await probeRadius(installation.authenticationPort, signal);
  }
  const { startedMs } = installation;
  if (result === 'answering') memory.answeredStartMs = startedMs;
  const isRecent = startedMs !== null && Math.abs(clock.nowMs() - startedMs) < MAX_START_MS;
  // A process that came later, such as `doctor`, may have missed the first answer. It exempts only silence.
  const isExempt = isRecent && (result !== 'no_database' || memory.createdMs <= startedMs);
  if (isExempt && memory.answeredStartMs !== startedMs) return 'unknown';
  // An earlier configuration ignores the probe, but may answer routers.
  if (result === 'silent' && installation.problem !== null) return 'unknown';
  return result === 'closed' ? 'silent' : result;
}
