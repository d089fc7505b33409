/** Evaluates the arbiter as one server reaches it (docs/arbiter.md). */
import type { ArbiterEndpointFacts } from '@proxpanel/cluster/ports/arbiter-ports';
import { fault, ok, warning, type Finding } from './finding.ts';

export function evaluateArbiter(endpoints: readonly ArbiterEndpointFacts[], leaseTtlMs: number): Finding[] {
  return endpoints.flatMap((endpoint) => evaluateEndpoint(endpoint, leaseTtlMs));
}

/** @param isLacking null: there is no arbiter, or it does not answer, which another finding reports. */
export function evaluateCompaction(isLacking: boolean | null): Finding[] {
  if (isLacking !== true) return [];
  const sentence = "Nobody compacts the arbiter's history. When its space is full, no server can take over.";
  return [warning('compaction', sentence, 'Turn on its auto-compaction: docs/arbiter.md#compaction')];
}

function evaluateEndpoint(facts: ArbiterEndpointFacts, leaseTtlMs: number): Finding[] {
  const { url, isHere, isOpen, writeMs } = facts;
  const findings: Finding[] = [];
  if (facts.fault === null) {
    const took = `${url} took a write of this server in ${String(Math.round(writeMs))} ms.`;
    // Main renews its lease each time a fifth of it has passed.
    const isSlow = writeMs > leaseTtlMs / 10;
    const fix = 'Use a faster disk or link, or a longer LEASE_TTL_MS on all servers.';
    findings.push(isSlow ? warning('arbiter', took, fix) : ok('arbiter', took));
  } else {
    const fix = 'Check its service and firewall (port 2379), and the ARBITER_ variables here.';
    findings.push(fault('arbiter', `${url}: ${facts.fault}`, fix));
  }
  if (isOpen === true) {
    const sentence = `${url} asks for no login: everybody who reaches it can stop main's writes.`;
    findings.push(fault('login', sentence, 'Give each server a login: docs/arbiter.md'));
  } else if (isOpen === false) findings.push(ok('login', `${url} refuses callers without a login.`));
  if (!url.startsWith('https:')) {
    const sentence = `${url} is not encrypted: anybody who can read the network traffic gets this server's login.`;
    findings.push(warning('encryption', sentence, 'Give it a certificate: docs/arbiter.md'));
  }
  if (isHere) {
    const sentence = `${url} is on this machine: if it is lost, the arbiter is lost with it.`;
    findings.push(fault('place', sentence, 'Move it to a third machine.'));
  }
  return findings;
}
