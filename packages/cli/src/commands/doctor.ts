/** `proxpanel-cluster doctor`: examines this server, and writes an archive for somebody who helps. */
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { lacksCompaction } from '@proxpanel/adapters/etcd/check-endpoints';
import { packArchive } from '../archive.ts';
import { examineServer, type PanelsAnswer } from '../doctor/examine-server.ts';
import { describeFindings, exitCodeOf, type Finding } from '../doctor/finding.ts';
import { lookAtHost, type Ask } from '../doctor/inspect-host.ts';
import { supportFiles } from '../doctor/support-archive.ts';
import type { Terminal } from '../terminal.ts';
import { readEnvironment, type Environment } from '@proxpanel/adapters/environment/environment';
import { commandsOfHost, detectPostgresControl, givenControl } from '@proxpanel/adapters/environment/own-server';
import { diskUsage } from '@proxpanel/adapters/host/machine-metrics';
import { minimalEnvironment } from '@proxpanel/adapters/host/run-program';
import { readNodeFile } from '@proxpanel/adapters/host/state/node-file-store';
import { readDatabaseFacts } from '@proxpanel/adapters/postgres/server/diagnostics';
import { findEnvFile, readCliVariables } from '../cli-environment.ts';
import { clock } from '../clock.ts';
import { withNewFile } from '../new-file.ts';
import { tryKey } from '../try-key.ts';
import { withSuperuser } from '../with-superuser.ts';

export interface DoctorOptions {
  readonly json?: boolean;
  readonly bundle?: string;
}

const ASK_LIMIT_MS = 10_000;
const LOG_LINES = '5000';

/**
 * Resolves with the exit code. 0: all is well. 1: there are warnings. 2: there is a fault.
 *
 * @param askPanel asks for the status. After that, this process is no longer root. So everything that needs root happens
 *   before.
 */
export async function runDoctor(
  askPanel: () => Promise<PanelsAnswer>,
  terminal: Terminal,
  { envFile, bundle, json }: DoctorOptions & { readonly envFile: string | undefined },
): Promise<number> {
  const variables = readCliVariables(envFile);
  const environment = readEnvironment(variables);
  const host = await lookAtHost(placesOf(environment, findEnvFile(envFile)), { ask, diskUsage });
  const questions = {
    askPanel,
    askDatabase: () => withSuperuser(environment, readDatabaseFacts),
    tryKey: () => tryKey(environment),
    lacksCompaction: async () => (environment.arbiter === null ? null : lacksCompaction(environment.arbiter, clock)),
    readNodeFile: () => readNodeFile(environment.stateDir),
    detectControl: detectPostgresControl,
    commands: commandsOfHost(environment),
  };
  const examine = () => examineServer(questions, host);
  if (bundle === undefined) return report(terminal, (await examine()).findings, json);

  const log = await ask(['journalctl', '--unit=proxpanel', `--lines=${LOG_LINES}`, '--output=cat', '--no-pager']);
  const system = `${(await ask(['uname', '-a'])) ?? ''}${(await ask(['cat', '/etc/os-release'])) ?? ''}`;
  return withNewFile(bundle, async (file) => {
    const { findings, status } = await examine();
    // Print the report first. If node.json cannot be read, its secrets are not known, and there is no archive.
    const code = report(terminal, findings, json);
    const nodeFile = await readNodeFile(environment.stateDir);
    const files = supportFiles({ findings, status, variables, nodeFile, log: log ?? '', system });
    await file.writeFile(await packArchive(files, clock.nowMs()));
    if (json !== true) terminal.say(`\n${bundle} is for the person who helps you. It contains no password and no key.`);
    return code;
  });
}

function report(terminal: Terminal, findings: readonly Finding[], json: boolean | undefined): number {
  if (json === true) terminal.print(JSON.stringify(findings, null, 2));
  else terminal.say(describeFindings(findings));
  return exitCodeOf(findings);
}

/** Returns what a program prints; null if it is missing, fails or hangs. */
const ask: Ask = async ([program = '', ...words]) => {
  const options = { timeout: ASK_LIMIT_MS, maxBuffer: 20_000_000, cwd: '/', env: minimalEnvironment };
  try {
    return (await promisify(execFile)(program, words, options)).stdout;
  } catch {
    // Not every machine has systemd or docker.
    return null;
  }
};

function placesOf(environment: Environment, envFile: string | null) {
  const { stateDir, tls, runScripts } = environment;
  const files = [`${stateDir}/node.json`, envFile, tls?.keyPath];
  return {
    stateDir,
    runScripts,
    secretFiles: files.filter((path) => path != null),
    control: givenControl(environment),
  };
}
