/** `proxpanel-cluster arbiter-check`: whether this server can use the arbiter, and whether strangers can (docs/arbiter.md). */
import { describeFindings, exitCodeOf } from '@proxpanel/care/doctor/finding';
import { judgeArbiter, judgeCompaction } from '@proxpanel/care/doctor/judge-arbiter';
import type { Terminal } from '@proxpanel/commands/terminal';
import { Fault } from '@proxpanel/contracts/fault';
import { checkEndpoints, lacksCompaction } from '@proxpanel/arbiter/check-endpoints';
import type { Environment } from '../../environment/environment.ts';
import { isThisMachine } from '../../environment/own-server.ts';
import { clock } from '../clock.ts';

/** Resolves with the exit code, as `doctor` does. Throws NOT_AVAILABLE if this server has no arbiter. */
export async function runArbiterCheck({ arbiter, leaseTtlMs }: Environment, terminal: Terminal): Promise<number> {
  if (arbiter === null) throw new Fault('NOT_AVAILABLE', 'ARBITER_URL is not set on this server: it has no arbiter.');
  const findings = judgeArbiter(await checkEndpoints(arbiter, clock, isThisMachine), leaseTtlMs);
  findings.push(...judgeCompaction(await lacksCompaction(arbiter)));
  terminal.say(describeFindings(findings));
  return exitCodeOf(findings);
}
