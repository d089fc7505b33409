/** The machine under this server: its load, and the scripts that it runs. */
import type { HostPort, LogPort } from '@proxpanel/cluster/ports/ports';
import { createCpuMeter, diskUsage, memoryPercent } from './machine-figures.ts';
import { readScript, runScript, writeScript } from './script-runner.ts';
import { createVersions } from './versions.ts';
import { X509Certificate } from 'node:crypto';
import { readFile } from 'node:fs/promises';

export interface HostOptions {
  readonly scriptDir: string;
  /** SCRIPT_RUNNER. Default: bash. */
  readonly scriptRunner?: string;
  /** POSTGRES_AGENT. Default: none. */
  readonly agent?: string | null;
  readonly log: LogPort;
}

export function createHost({ scriptDir, scriptRunner = 'bash', agent = null, log }: HostOptions): HostPort {
  return {
    cpuPercent: createCpuMeter(),
    memoryPercent,
    diskUsage,
    certificateEndsAt,
    writeScript: (name, text) => writeScript(scriptDir, name, text),
    readScript,
    ...createVersions(agent),
    runScript: (path, args, signal) => runScript(path, { runner: scriptRunner, args, signal, log }),
  };
}

/**
 * Returns the end date of this server's TLS certificate. The page shows it where it compares the servers. null: the file
 * does not exist or contains no certificate. This is possible only if somebody changed the file after the start, because the
 * panel does not start with such a file.
 */
export async function certificateEndsAt(path: string): Promise<Date | null> {
  try {
    return new X509Certificate(await readFile(path)).validToDate;
  } catch {
    // The file cannot be read, or it is not a certificate. In both cases the end date is unknown.
    return null;
  }
}
