/** Tries PANEL_ENCRYPTION_KEY on the secrets in the database, for `doctor` and `proxpanel-setup`. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { describeFindings } from '@proxpanel/care/doctor/finding';
import { judgeKey } from '@proxpanel/care/doctor/judge-key';
import type { KeyFacts } from '@proxpanel/care/ports';
import { firstFile } from '@proxpanel/cluster/ports/shared-node-file';
import { Fault } from '@proxpanel/contracts/fault';
import { readEnvironment, type Environment } from '../environment/environment.ts';
import { random } from '../host/clock.ts';
import { createColumnSeal } from '../panel/seal-column.ts';
import { sampleSecrets } from '../panel/store/sample-secrets.ts';
import { clock } from './clock.ts';
import { withSuperuser } from './with-superuser.ts';

/** The container of PostgreSQL may still be starting. */
const DATABASE_LIMIT_MS = 60_000;

/** Also works before the panel's first start. Faults: DATABASE_DOWN, HOST_FAULT. */
export async function tryKey(environment: Environment): Promise<KeyFacts> {
  const logins = existsSync(join(environment.stateDir, 'node.json')) ? undefined : firstFile(random.uuid());
  const samples = await withSuperuser(environment, sampleSecrets, logins);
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

/** Prints what is wrong with the key in these variables. Returns false if it opens none of the stored secrets. */
export async function checkKey(variables: NodeJS.Dict<string>): Promise<boolean> {
  const environment = readEnvironment(variables);
  const deadlineMs = clock.steadyMs() + DATABASE_LIMIT_MS;
  for (;;) {
    try {
      const finding = judgeKey(await tryKey(environment));
      if (finding.state !== 'ok') process.stderr.write(`${describeFindings([finding])}\n`);
      return finding.state !== 'fault';
    } catch (error) {
      if (!(error instanceof Fault) || error.code !== 'DATABASE_DOWN' || clock.steadyMs() > deadlineMs) throw error;
      await clock.sleep(500);
    }
  }
}
