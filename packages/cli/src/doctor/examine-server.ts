/** Examines one server: asks its panel, its database and its host, and evaluates what they say. */
import type { NodeFile } from '@proxpanel/cluster/ports/node-file';
import type { PostgresControl } from '@proxpanel/cluster/ports/postgres-control';
import { Fault } from '@proxpanel/contracts/fault';
import type { HostCommands } from '@proxpanel/contracts/messages/host-commands';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import type { DatabaseFacts, KeyFacts } from '@proxpanel/cluster/ports/diagnostics-ports';
import { fault, type Finding } from './finding.ts';
import { evaluateCompaction } from './arbiter-checks.ts';
import { evaluateDatabaseFacts } from './database-checks.ts';
import { evaluateHost } from './host-checks.ts';
import { evaluateKey } from './key-checks.ts';
import { evaluateStatus } from './status-checks.ts';
import type { HostFacts } from './inspect-host.ts';

export interface PanelsAnswer {
  readonly status: ClusterStatus;
  /** False: the panel is stopped, and the command has made the status itself. */
  readonly runs: boolean;
}

export interface Questions {
  askPanel(): Promise<PanelsAnswer>;
  askDatabase(): Promise<DatabaseFacts>;
  tryKey(): Promise<KeyFacts>;
  /** null: there is no arbiter, or it does not answer. */
  lacksCompaction(): Promise<boolean | null>;
  readNodeFile(): Promise<NodeFile>;
  /** What an admin can run on this server. The panel knows it better, and may not answer. */
  readonly commands: HostCommands;
  /** Says how the PostgreSQL in this data directory is stopped and started. null: that is not known. */
  detectControl(dataDirectory: string | null): PostgresControl | null;
}

export interface Examination {
  readonly findings: readonly Finding[];
  /** null: the panel does not answer. */
  readonly status: ClusterStatus | null;
}

/** Asks one question after another. A question that ends with a Fault is a finding, and does not stop the others. */
export async function examineServer(questions: Questions, host: HostFacts): Promise<Examination> {
  const findings: Finding[] = [];
  const orFault = async <Result>(topic: string, work: Promise<Result>): Promise<Result | null> => {
    try {
      return await work;
    } catch (error) {
      if (!(error instanceof Fault)) throw error;
      findings.push(fault(topic, error.message, null));
      return null;
    }
  };
  const panel = await orFault('panel', questions.askPanel());
  if (panel !== null) findings.push(...evaluateStatus(panel.status, panel.runs));
  const commands = panel?.status.server.commands ?? questions.commands;
  const database = await orFault('postgresql', questions.askDatabase());
  if (database !== null) findings.push(...evaluateDatabaseFacts(database, commands));
  const key = database === null ? null : await orFault('key', questions.tryKey());
  if (key !== null) findings.push(evaluateKey(key));
  findings.push(...evaluateCompaction(await orFault('arbiter', questions.lacksCompaction())));
  const directory = (await orFault('node.json', questions.readNodeFile()))?.postgres_data_directory ?? null;
  const control = host.control ?? questions.detectControl(directory)?.kind ?? null;
  findings.push(...evaluateHost({ ...host, control }, commands));
  return { findings, status: panel?.status ?? null };
}
