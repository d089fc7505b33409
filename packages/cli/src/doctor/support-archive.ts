/** Puts together what somebody who helps from outside needs to know of this server. */
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import type { Files } from '../archive.ts';
import { formatEnvFile } from '../env-file.ts';
import { openVariables, type Variables } from '../variables.ts';
import { describeFindings, type Finding } from './finding.ts';
import { hideSecrets, secretsOf, withoutPasswordLines } from './redact.ts';

export interface SupportFacts {
  readonly findings: readonly Finding[];
  /** null: the panel does not answer. */
  readonly status: ClusterStatus | null;
  readonly variables: Variables;
  /** The content of node.json, which is not in the archive. Its secrets are removed from all other texts. */
  readonly nodeFile: unknown;
  /** The last lines of the panel's log. */
  readonly log: string;
  /** What the operating system says about itself. */
  readonly system: string;
}

/** Returns the files of the archive, without a secret of this server. */
export function supportFiles(facts: SupportFacts): Files {
  const secrets = secretsOf(facts.nodeFile, facts.variables);
  const texts = {
    'doctor.txt': `${describeFindings(facts.findings)}\n`,
    'status.json': `${JSON.stringify(facts.status, null, 2)}\n`,
    'variables.txt': formatEnvFile(openVariables(facts.variables)),
    'panel.log': withoutPasswordLines(facts.log),
    'system.txt': facts.system,
  };
  return new Map(Object.entries(texts).map(([name, text]) => [name, Buffer.from(hideSecrets(text, secrets))]));
}
