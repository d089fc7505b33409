import { expect, test } from 'vitest';
import { defaultClusterSettings, type ClusterSettings } from '@proxpanel/contracts/cluster/settings';
import { aServerInMemory } from '../testing/server-in-memory.ts';
import { membershipOf, peerOf } from '../testing/node-file.ts';
import { advanceTls, tlsIdentityOf } from './advance-tls.ts';

/** Returns a main in a cluster of three, whose members 2 and 3 connect by TLS if they are in `secured`. */
async function aMainWith(tls: ClusterSettings['tls'], secured: number[]) {
  const main = await aServerInMemory(
    { settings: { ...defaultClusterSettings, tls } },
    {
      replication: { membersByTls: () => secured, writeHbaBlock: () => undefined },
      rows: { transaction: () => undefined },
    },
  );
  main.outside.seeDatabase('writable');
  const advance = async (): Promise<ClusterSettings['tls'] | undefined> => {
    const { membership } = main.context.nodeFile.get();
    if (membership !== null) await advanceTls(main.context, membership);
    return main.context.nodeFile.get().membership?.settings.tls;
  };
  return { main, advance };
}

test('safety.md#access: TLS is on only when every member uses it: another one could not reach main any more', async () => {
  const secured = [2];
  const { main, advance } = await aMainWith('starting', secured);
  await using _ = main;
  expect(await advance()).toBe('starting');
  expect(main.context.memory.tlsAwaits).toEqual([3]);
  expect(main.calls).not.toContain('replication.writeHbaBlock');
  secured.push(3);
  expect(await advance()).toBe('on');
  expect(main.context.memory.tlsAwaits).toEqual([]);
  // First refuse, then say so.
  expect(main.calls.indexOf('replication.writeHbaBlock')).toBeLessThan(main.calls.indexOf('rows.transaction'));
});

test('TLS is not required while main cannot offer it', async () => {
  const { main, advance } = await aMainWith('starting', [2, 3]);
  await using _ = main;
  main.context.memory.standingFaults.set('tls', 'PostgreSQL does not offer TLS.');
  expect(await advance()).toBe('starting');
  main.context.memory.standingFaults.delete('tls');
  expect(await advance()).toBe('on');
});

test('main offers TLS until no member uses it any more', async () => {
  const secured = [2];
  const { main, advance } = await aMainWith('ending', secured);
  await using _ = main;
  expect(await advance()).toBe('ending');
  expect(main.context.memory.tlsAwaits).toEqual([2]);
  secured.pop();
  expect(await advance()).toBe('off');
});

test('after a disbanding, main keeps its certificate for the members that still copy it', () => {
  const settings = { ...defaultClusterSettings, tls: 'on' } as const;
  const former = membershipOf({ node_id: 1, is_active: false, settings, peers: [peerOf(1), peerOf(2)] });
  expect(tlsIdentityOf(former)).toMatchObject({ nodeId: 1 });
  expect(tlsIdentityOf({ ...former, peers: [peerOf(1)] })).toBeNull();
});
