/** Implements ArbiterPort with etcd 3.4 or later, over etcd's JSON API (version 3). */
import { X509Certificate } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import type { ArbiterPort } from '@proxpanel/cluster/ports/arbiter-ports';
import type { ClockPort, LogPort } from '@proxpanel/cluster/ports/ports';
import { Fault, messageOf } from '@proxpanel/contracts/fault';
import { createCompaction } from './compact-history.ts';
import { createEtcdClient, createLogin, EtcdRefusal, type EtcdAccess } from './etcd-client.ts';
import { createEtcdHttp } from './etcd-http.ts';
import type { EtcdLogin } from './etcd-login.ts';
import {
  forgetCluster,
  renewLease,
  replaceLease,
  writeDurability,
  writeEnd,
  writeMembers,
} from './write-under-lease.ts';
import { readCluster, revokeLease } from './lease-calls.ts';
import { takeLease, type LeaseTools } from './take-lease.ts';
import { watchMain } from './watch-main.ts';

export interface ArbiterOptions {
  /**
   * null when ARBITER_URL is not set. `caPath` names the certificate of the authority that has signed etcd's certificates.
   * null means the authorities that this machine trusts.
   */
  readonly access: (EtcdAccess & { readonly caPath: string | null }) | null;
  /**
   * Time limit for one call to one endpoint (one address of etcd). It is a fifth of the lease, so that a renewal ends before
   * the next one begins.
   */
  readonly timeoutMs: number;
  readonly clock: Pick<ClockPort, 'bootSeconds' | 'sleep' | 'steadyMs'>;
  readonly log: LogPort;
  /** If a watch brings no data for this time, it is opened again. Default 5 000 ms. */
  readonly watchIdleMs?: number;
}

export interface Arbiter extends ArbiterPort {
  /** For the other etcd clients of this process. null: there is no account. */
  readonly login: EtcdLogin | null;
  close(): Promise<void>;
}

/**
 * Creates the arbiter's port. Does not connect yet.
 *
 * @throws Fault HOST_FAULT when the file in ARBITER_CA_PATH contains no certificate.
 */
export async function createArbiter(options: ArbiterOptions): Promise<Arbiter> {
  const { access, timeoutMs, clock, log, watchIdleMs = 5_000 } = options;
  if (access === null) return noArbiter;
  const http = createEtcdHttp(access.caPath === null ? null : await readAuthority(access.caPath));
  const login = createLogin({ access, http, timeoutMs }, () => clock.steadyMs());
  const client = createEtcdClient({ access, http, timeoutMs, login }, log);
  const tools: LeaseTools = { client, bootMs: () => clock.bootSeconds() * 1000, unsettled: new Set() };
  const compact = createCompaction(client, log);
  return {
    configured: true,
    login,
    read: (clusterId, signal) =>
      settle(async () => {
        const { mainModRevision: _, ...view } = await readCluster(client, clusterId, signal);
        return view;
      }),
    takeLease: (request) => settle(() => takeLease(tools, request)),
    renewLease: (clusterId, leaseId) => settle(() => renewLease(tools, clusterId, leaseId)),
    replaceLease: (clusterId, leaseId, ttlMs) => settle(() => replaceLease(tools, clusterId, leaseId, ttlMs)),
    releaseLease: (leaseId) => settle(() => revokeLease(client, leaseId)),
    writeMembers: (clusterId, leaseId, nodeIds) => settle(() => writeMembers(tools, clusterId, leaseId, nodeIds)),
    writeDurability: (clusterId, leaseId, record, durabilityRevision) =>
      settle(() => writeDurability(tools, clusterId, leaseId, record, durabilityRevision)),
    writeEnd: (clusterId, leaseId, record) =>
      settle(async () => {
        const revision = await writeEnd(tools, clusterId, leaseId, record);
        // Equivalent mutant (ConditionalExpression 1): No revision counts as 0, which is never enough for a compaction.
        if (revision !== null) await compact(revision);
        return revision !== null;
      }),
    forgetCluster: (clusterId, leaseId) => settle(() => forgetCluster(tools, clusterId, leaseId)),
    watchMain: (clusterId, onChange, signal) =>
      watchMain({ client, clock, log, idleMs: watchIdleMs, timeoutMs }, clusterId, onChange, signal),
    close: () => http.close(),
  };
}

/**
 * If etcd refuses a call (wrong password, no permission, no space), throws ARBITER_AWAY. For the cluster, a refusal is the
 * same as no answer.
 */
async function settle<Result>(call: () => Promise<Result>): Promise<Result> {
  try {
    return await call();
  } catch (error) {
    if (!(error instanceof EtcdRefusal)) throw error;
    throw new Fault('ARBITER_AWAY', sentenceOf(error), { cause: error });
  }
}

/** Returns what etcd's refusal means, for an admin. */
export function sentenceOf({ message }: EtcdRefusal): string {
  if (message.includes('user name is empty')) {
    return 'The arbiter asks for an account: set ARBITER_USERNAME and ARBITER_PASSWORD.';
  }
  if (message.includes('authentication failed')) {
    return 'The arbiter does not accept the account of ARBITER_USERNAME and ARBITER_PASSWORD.';
  }
  if (message.includes('authentication is not enabled')) {
    return "ARBITER_USERNAME is set, but the arbiter's authentication is off: it may have lost its data.";
  }
  return `The arbiter refuses: ${message.replace(/^etcdserver: /, '')}.`;
}

/** Returns the certificate in ARBITER_CA_PATH. Throws Fault HOST_FAULT if there is none. */
export async function readAuthority(caPath: string): Promise<string> {
  try {
    const pem = await readFile(caPath, 'utf8');
    // Check the certificate here. TLS would accept a file without a certificate, and then trust no server at all.
    new X509Certificate(pem);
    return pem;
  } catch (error) {
    throw new Fault('HOST_FAULT', `ARBITER_CA_PATH names no readable certificate (${messageOf(error)}).`);
  }
}

const notConfigured = () =>
  Promise.reject(new Fault('ARBITER_AWAY', 'There is no arbiter: ARBITER_URL is not set on this server.'));

const noArbiter: Arbiter = {
  configured: false,
  login: null,
  read: notConfigured,
  takeLease: notConfigured,
  renewLease: notConfigured,
  replaceLease: notConfigured,
  releaseLease: notConfigured,
  writeMembers: notConfigured,
  writeDurability: notConfigured,
  writeEnd: notConfigured,
  forgetCluster: notConfigured,
  watchMain: notConfigured,
  close: () => Promise.resolve(),
};
