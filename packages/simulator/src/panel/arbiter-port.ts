/** How a panel asks the simulated arbiter, over the network. */
import type { ArbiterPort, ArbiterView, LeaseResult, LeaseView } from '@proxpanel/cluster/ports/arbiter-ports';
import { Fault } from '@proxpanel/contracts/fault';
import { checkEndOfSync } from '../check-durability.ts';
import type { Arbiter } from '../world/arbiter.ts';
import { ARBITER } from '../world/network.ts';
import type { Server, World } from '../world/world.ts';
import type { PanelProcess } from './panel-process.ts';

const away = (): Fault => new Fault('ARBITER_AWAY', 'The arbiter does not answer.');

export function createArbiterPort(world: World, server: Server, process: PanelProcess): ArbiterPort {
  const { id, machine } = server;
  const { arbiter, network, config } = world;
  const timeoutMs = Math.min(1_000, Math.floor(config.leaseTtlMs / 5));
  const ask = <Answer>(answer: (arbiter: Arbiter) => Answer): Promise<Answer> => {
    const { promise, resolve, reject } = Promise.withResolvers<Answer>();
    process.after(timeoutMs, () => reject(away()));
    const deliver = (): void => {
      if (arbiter?.isUp !== true) return;
      const answered = answer(arbiter);
      network.send(ARBITER, id, () => process.after(0, () => resolve(answered)));
    };
    process.send(() => network.send(id, ARBITER, deliver));
    return promise;
  };
  // A lease whose transaction had no answer may still have been taken. The next attempt ends it first.
  const unsettled = new Set<string>();
  let count = 0;
  const takeUnder = async (take: (arbiter: Arbiter, leaseId: string) => LeaseView | string): Promise<LeaseResult> => {
    for (const leaseId of unsettled) {
      await ask((it) => it.releaseLease(leaseId));
      unsettled.delete(leaseId);
    }
    count += 1;
    const leaseId = `${String(count)} of server ${String(id)} at ${String(world.time.nowMs)}`;
    unsettled.add(leaseId);
    const startedMs = machine.bootMs();
    const lease = await ask((it) => take(it, leaseId));
    unsettled.delete(leaseId);
    if (typeof lease === 'string') return { taken: false, sentence: lease };
    return { taken: true, leaseId, term: lease.term, startedMs, ttlMs: lease.grantedTtlMs };
  };
  const write = <Key extends 'memberNodeIds' | 'end'>(leaseId: string, key: Key, value: ArbiterView[Key]) => {
    const sentAt = arbiter?.view.revision ?? 0;
    return ask((it) => it.writeUnderLease(leaseId, key, value, sentAt));
  };
  return {
    configured: arbiter !== null,
    read: () => ask(({ view }) => view),
    takeLease: (request) => takeUnder((it, leaseId) => it.takeLease(request, leaseId)),
    async renewLease(_clusterId, leaseId) {
      const startedMs = machine.bootMs();
      const lease = await ask((it) => it.renewLease(leaseId));
      if (lease === null) return { renewed: false, sentence: 'The lease has ended.' };
      return { renewed: true, startedMs, ttlMs: lease.grantedTtlMs };
    },
    replaceLease: (_clusterId, leaseId, ttlMs) =>
      takeUnder((it, nextId) => it.replaceLease(leaseId, ttlMs, nextId) ?? 'The lease has ended.'),
    releaseLease: (leaseId) => ask((it) => it.releaseLease(leaseId)),
    writeMembers: (_clusterId, leaseId, memberNodeIds) => write(leaseId, 'memberNodeIds', memberNodeIds),
    writeEnd: (_clusterId, leaseId, end) => write(leaseId, 'end', end),
    writeDurability(_clusterId, leaseId, record, revision) {
      if (record.state === 'async') checkEndOfSync(world, server);
      return ask((it) => it.writeDurability(leaseId, record, revision));
    },
    async forgetCluster(_clusterId, leaseId) {
      if (await ask((it) => it.forgetCluster(leaseId))) return;
      throw new Fault('LEASE_HELD', 'Another server holds the lease.');
    },
    watchMain: createWatch(world, server, process),
  };
}

function createWatch({ arbiter, network }: World, { id }: Server, process: PanelProcess): ArbiterPort['watchMain'] {
  return (_clusterId, onChange, signal) => {
    const tell = (): void => network.send(ARBITER, id, () => process.after(0, onChange));
    arbiter?.watchers.add(tell);
    const { promise, resolve } = Promise.withResolvers<void>();
    const end = (): void => {
      arbiter?.watchers.delete(tell);
      resolve();
    };
    signal.addEventListener('abort', end, { once: true });
    return promise;
  };
}
