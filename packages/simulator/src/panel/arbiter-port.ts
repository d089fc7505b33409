/** How a panel asks the simulated arbiter, over the network. */
import type { ArbiterPort, ArbiterView, LeaseResult, LeaseView } from '@proxpanel/cluster/ports/arbiter-ports';
import { Fault } from '@proxpanel/contracts/fault';
import { checkEndOfSync } from '../check-durability.ts';
import { noteRenewal } from '../sales/sale.ts';
import { ARBITER } from '../world/network.ts';
import type { Server, World } from '../world/world.ts';
import type { PanelProcess } from './panel-process.ts';

const away = (): Fault => new Fault('ARBITER_AWAY', 'The arbiter does not answer.');

export function createArbiterPort(world: World, server: Server, process: PanelProcess): ArbiterPort {
  const { id, machine } = server;
  const { etcd, network, config } = world;
  const timeoutMs = Math.min(1_000, Math.floor(config.leaseTtlMs / 5));
  const ask = <Answer>(answer: () => Answer): Promise<Answer> => {
    const { promise, resolve, reject } = Promise.withResolvers<Answer>();
    process.after(timeoutMs, () => reject(away()));
    const deliver = (): void => {
      if (!etcd.isUp) return;
      const answered = answer();
      network.send(ARBITER, id, () => process.after(0, () => resolve(answered)));
    };
    process.send(() => network.send(id, ARBITER, deliver));
    return promise;
  };
  // A lease whose transaction had no answer may still have been taken. The next attempt ends it first.
  const unsettled = new Set<string>();
  let count = 0;
  const takeUnder = async (take: (leaseId: string) => LeaseView | string): Promise<LeaseResult> => {
    for (const leaseId of unsettled) {
      await ask(() => etcd.releaseLease(leaseId));
      unsettled.delete(leaseId);
    }
    count += 1;
    const leaseId = `${String(count)} of server ${String(id)} at ${String(world.time.nowMs)}`;
    unsettled.add(leaseId);
    const [startedMs, askedMs] = [machine.bootMs(), world.time.nowMs];
    const lease = await ask(() => take(leaseId));
    unsettled.delete(leaseId);
    if (typeof lease === 'string') return { taken: false, sentence: lease };
    noteRenewal(process, askedMs);
    return { taken: true, leaseId, term: lease.term, startedMs, ttlMs: lease.grantedTtlMs };
  };
  const write = <Key extends 'memberNodeIds' | 'end'>(
    clusterId: string,
    leaseId: string,
    key: Key,
    value: ArbiterView[Key],
  ) => {
    const sentAt = etcd.keysOf(clusterId).view.revision;
    return ask(() => etcd.keysOf(clusterId).writeUnderLease(leaseId, key, value, sentAt));
  };
  return {
    configured: server.hasArbiterUrl,
    read: (clusterId) => ask(() => etcd.keysOf(clusterId).view),
    takeLease: (request) =>
      takeUnder((leaseId) => {
        const lease = etcd.keysOf(request.clusterId).takeLease(request, leaseId);
        // The answer may be lost, and then no node.json has this term.
        if (typeof lease !== 'string') server.claimedTerms.set(request.clusterId, lease.term);
        return lease;
      }),
    async renewLease(clusterId, leaseId) {
      const [startedMs, askedMs] = [machine.bootMs(), world.time.nowMs];
      const lease = await ask(() => etcd.keysOf(clusterId).renewLease(leaseId));
      if (lease === null) return { renewed: false, sentence: 'The lease has ended.' };
      noteRenewal(process, askedMs);
      return { renewed: true, startedMs, ttlMs: lease.grantedTtlMs };
    },
    replaceLease: (clusterId, leaseId, ttlMs) =>
      takeUnder((nextId) => etcd.keysOf(clusterId).replaceLease(leaseId, ttlMs, nextId) ?? 'The lease has ended.'),
    releaseLease: (leaseId) => ask(() => etcd.releaseLease(leaseId)),
    writeMembers: (clusterId, leaseId, memberNodeIds) => write(clusterId, leaseId, 'memberNodeIds', memberNodeIds),
    writeEnd: (clusterId, leaseId, end) => write(clusterId, leaseId, 'end', end),
    writeDurability(clusterId, leaseId, record, revision) {
      if (record.state === 'async') checkEndOfSync(world, server);
      return ask(() => etcd.keysOf(clusterId).writeDurability(leaseId, record, revision));
    },
    async forgetCluster(clusterId, leaseId) {
      if (await ask(() => etcd.keysOf(clusterId).forgetCluster(leaseId))) return;
      throw new Fault('LEASE_HELD', 'Another server holds the lease.');
    },
    watchMain: createWatch(world, server, process),
  };
}

function createWatch({ etcd, network }: World, { id }: Server, process: PanelProcess): ArbiterPort['watchMain'] {
  return (clusterId, onChange, signal) => {
    const tell = (): void => network.send(ARBITER, id, () => process.after(0, onChange));
    etcd.keysOf(clusterId).watchers.add(tell);
    const { promise, resolve } = Promise.withResolvers<void>();
    const end = (): void => {
      etcd.keysOf(clusterId).watchers.delete(tell);
      resolve();
    };
    signal.addEventListener('abort', end, { once: true });
    return promise;
  };
}
