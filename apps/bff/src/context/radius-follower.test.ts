import { expect, test } from 'vitest';
import { peersOf } from '@proxpanel/cli/radius-setup/membership';
import { membershipOf, peerOf, recordingLog, temporaryNodeFile } from '@proxpanel/cluster/testing/node-file';
import { createRadiusFollower } from './radius-follower.ts';

const withPeerAt = (address: string) => membershipOf({ node_id: 1, peers: [peerOf(1), peerOf(2, { address })] });

test('writes the configuration again if an address changed back and forth while the command ran', async () => {
  await using state = await temporaryNodeFile(withPeerAt('192.0.2.52'));
  const move = (address: string) => state.file.update((file) => ({ ...file, membership: withPeerAt(address) }));
  const written: unknown[] = [];
  const follower = createRadiusFollower({} as never, { log: recordingLog(), nodeFile: state.file }, async () => {
    if (written.length === 0) await move('192.0.2.12');
    written.push(peersOf(state.file.get())[0]?.host);
    await move('192.0.2.52');
    return '';
  });
  for (let tick = 0; tick < 3; tick += 1) await follower.tick(new AbortController().signal);
  expect(written).toEqual(['192.0.2.12', '192.0.2.52']);
});
