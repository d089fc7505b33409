/** Tries PANEL_ENCRYPTION_KEY on the secrets in the database, for `doctor`, `proxpanel-setup` and `proxpanel-backup`. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { readBackup } from './backup/read-backup.ts';
import { describeFindings } from './doctor/finding.ts';
import { evaluateKey } from './doctor/key-checks.ts';
import { parseEnvFile } from './env-file.ts';
import type { KeyFacts } from '@proxpanel/cluster/ports/diagnostics-ports';
import { firstFile } from '@proxpanel/cluster/ports/shared-node-file';
import { Fault } from '@proxpanel/contracts/fault';
import { readEnvironment, type Environment } from '@proxpanel/adapters/environment/environment';
import { random } from '@proxpanel/adapters/host/clock';
import { createColumnSeal } from '@proxpanel/panel/seal-column';
import { sampleSecrets } from '@proxpanel/adapters/postgres/panel-store/sample-secrets';
import { clock } from './clock.ts';
import { withSuperuser } from './with-superuser.ts';

/** The container of PostgreSQL may still be starting. */
const DATABASE_LIMIT_MS = 60_000;

/** Also works before the panel's first start. Faults: DATABASE_DOWN, HOST_FAULT. */
export async function tryKey(environment: Environment): Promise<KeyFacts> {
  const logins = existsSync(join(environment.stateDir, 'node.json')) ? undefined : firstFile(random.uuid());
  return tryKeyOn(await withSuperuser(environment, sampleSecrets, logins), environment);
}

function tryKeyOn(samples: readonly Buffer[], environment: Environment): KeyFacts {
  const seal = createColumnSeal(environment.panelEncryptionKey);
  const opened = samples.filter((sealed) => {
    try {
      seal.open(sealed);
      return true;
    } catch {
      // There is no key, or another one.
      return false;
    }
  });
  return { hasKey: seal.available, tried: samples.length, opened: opened.length };
}

/**
 * Says how many of these secrets the key in a backup opens. Faults: HOST_FAULT if it opens none.
 *
 * @param secrets one encrypted value per line, in hex.
 */
export async function trySavedKey(path: string, secrets: string): Promise<string> {
  const samples = (secrets.match(/\S+/g) ?? []).map((hex) => Buffer.from(hex, 'hex'));
  const { variables } = await readBackup(path);
  const { state, sentence } = evaluateKey(tryKeyOn(samples, readEnvironment(parseEnvFile(variables))));
  if (state === 'fault') throw new Fault('HOST_FAULT', `The saved key is wrong. ${sentence}`);
  return sentence;
}

/** Prints what is wrong with the key in these variables. Returns false if it opens none of the stored secrets. */
export async function checkKey(variables: NodeJS.Dict<string>): Promise<boolean> {
  const environment = readEnvironment(variables);
  const deadlineMs = clock.steadyMs() + DATABASE_LIMIT_MS;
  for (;;) {
    try {
      const finding = evaluateKey(await tryKey(environment));
      if (finding.state !== 'ok') process.stderr.write(`${describeFindings([finding])}\n`);
      return finding.state !== 'fault';
    } catch (error) {
      if (!(error instanceof Fault) || error.code !== 'DATABASE_DOWN' || clock.steadyMs() > deadlineMs) throw error;
      await clock.sleep(500);
    }
  }
}
