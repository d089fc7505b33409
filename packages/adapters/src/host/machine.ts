/** The machine under this server: its load, and the scripts that it runs. */
import type { PageCertificate } from '@proxpanel/cluster/ports/https-listener';
import type { HostPort, LogPort } from '@proxpanel/cluster/ports/ports';
import { readBackupSchedule } from './backup-schedule.ts';
import { createClock } from './clock.ts';
import { isSelfSigned } from './https/parse-certificate.ts';
import { isRebootPending } from './pending-reboot.ts';
import { createCpuMeter, diskUsage, memoryPercent } from './machine-metrics.ts';
import { readScript, runScript, writeScript } from './script-runner.ts';
import { lifeOf } from '@proxpanel/contracts/health/certificate-age';
import { Fault } from '@proxpanel/contracts/fault';
import { runChecked } from './run-program.ts';
import { X509Certificate } from 'node:crypto';
import { readFile } from 'node:fs/promises';

export interface HostOptions {
  readonly scriptDir: string;
  readonly stateDir: string;
  /** SCRIPT_RUNNER. Default: bash. */
  readonly scriptRunner?: string;
  /** POSTGRES_AGENT. Default: none. */
  readonly agent?: string | null;
  readonly log: LogPort;
}

export function createHost({ scriptDir, stateDir, scriptRunner = 'bash', agent = null, log }: HostOptions): HostPort {
  const { nowMs } = createClock();
  return {
    cpuPercent: createCpuMeter(),
    memoryPercent,
    diskUsage,
    certificateLife,
    backupSchedule: () => readBackupSchedule(stateDir, nowMs()),
    isRebootPending,
    writeScript: (name, text) => writeScript(scriptDir, name, text),
    readScript,
    ...createVersions(agent),
    runScript: (path, args, signal) => runScript(path, { runner: scriptRunner, args, signal, log }),
  };
}

/**
 * Returns the life of this server's TLS certificate. The page shows it where it compares the servers. null: the file
 * does not exist or contains no certificate. This is possible only if somebody changed the file after the start, because the
 * panel does not start with such a file.
 */
export async function certificateLife(path: string): Promise<PageCertificate | null> {
  try {
    const certificate = new X509Certificate(await readFile(path));
    return { ...lifeOf(certificate), isSelfSigned: isSelfSigned(certificate) };
  } catch {
    // The file cannot be read, or it is not a certificate. In both cases the end date is unknown.
    return null;
  }
}

const AGENT_LIMIT_MS = 25_000;

/**
 * Asks root's program (packaging/debian/root-agent.sh) for the newest version of the panel, or to install one.
 * `agent` is POSTGRES_AGENT. null: this panel is not from the Debian package, so nothing can be installed here.
 */
function createVersions(agent: string | null): Pick<HostPort, 'newestVersion' | 'installVersion'> {
  const ask = (...words: readonly string[]) =>
    runChecked([agent ?? '', ...words], { timeoutMs: AGENT_LIMIT_MS, signal: new AbortController().signal });
  return {
    newestVersion: async () =>
      agent === null ? null : (await ask('newest-version')).trim().split('\n').at(-1) || null,
    async installVersion(version) {
      if (agent === null) throw new Fault('NOT_AVAILABLE', 'This server has no Debian package of the panel.');
      await ask('update', version);
    },
  };
}
