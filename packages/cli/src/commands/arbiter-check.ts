/**
 * `proxpanel-cluster arbiter-check`: whether this server can use the arbiter, and whether unauthenticated clients can
 * (docs/arbiter.md).
 */
import { describeFindings, exitCodeOf } from '../doctor/finding.ts';
import { evaluateArbiter, evaluateCompaction } from '../doctor/arbiter-checks.ts';
import type { Terminal } from '../terminal.ts';
import { Fault } from '@proxpanel/contracts/fault';
import { checkEndpoints, lacksCompaction } from '@proxpanel/adapters/etcd/check-endpoints';
import type { Environment } from '@proxpanel/adapters/environment/environment';
import { isThisMachine } from '@proxpanel/adapters/environment/own-server';
import { clock } from '../clock.ts';

/** Resolves with the exit code, as `doctor` does. Throws NOT_AVAILABLE if this server has no arbiter. */
export async function runArbiterCheck({ arbiter, leaseTtlMs }: Environment, terminal: Terminal): Promise<number> {
  if (arbiter === null) throw new Fault('NOT_AVAILABLE', 'ARBITER_URL is not set on this server: it has no arbiter.');
  const findings = evaluateArbiter(await checkEndpoints(arbiter, clock, isThisMachine), leaseTtlMs);
  findings.push(...evaluateCompaction(await lacksCompaction(arbiter, clock)));
  terminal.say(describeFindings(findings));
  return exitCodeOf(findings);
}
