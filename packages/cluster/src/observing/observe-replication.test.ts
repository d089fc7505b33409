import { expect, test } from 'vitest';
import type { WalPositions } from '../ports/postgres-ports.ts';
import { cloneOf, measureClones } from './observe-replication.ts';
import { membershipOf, peerOf } from '../testing/node-file.ts';
import { mainsPositions } from '../testing/seen-cluster.ts';
import type { CloneSample } from './context.ts';

function clone(streamed: number, total: number | null = 1_000): WalPositions['clones'][number] {
  return {
    applicationName: 'pg_basebackup',
    clientAddress: '10.0.0.2',
    phase: 'streaming database files',
    streamed_bytes: streamed,
    total_bytes: total,
    percent: null,
    bytes_per_s: null,
    left_s: null,
  };
}

/** Measures the same client at each of these times. Returns the last result. */
function measureAt(...reads: readonly (readonly [atMs: number, streamed: number, total?: number | null])[]) {
  let samples: readonly CloneSample[] = [];
  let clones: WalPositions['clones'] = [];
  for (const [askedMs, streamed, total] of reads) {
    ({ clones, samples } = measureClones({ clones: [clone(streamed, total)], askedMs }, samples));
  }
  return { ...clones[0], samples: samples.length };
}

test('the speed is unknown at first, and then that of the last seconds', () => {
  expect(measureAt([0, 0], [1_000, 100])).toMatchObject({ bytes_per_s: null, left_s: null });
  expect(measureAt([0, 0], [4_000, 400])).toMatchObject({ bytes_per_s: 100, left_s: 6 });
  // The link has become slower: the first seconds do not count any more.
  expect(measureAt([0, 0], [5_000, 500], [25_000, 700])).toMatchObject({ bytes_per_s: 10, left_s: 30, samples: 2 });
});

test('without an estimate of the size, or while nothing arrives, the time left is unknown', () => {
  expect(measureAt([0, 0, null], [4_000, 400, null])).toMatchObject({ bytes_per_s: 100, left_s: null });
  expect(measureAt([0, 0], [4_000, 0])).toMatchObject({ bytes_per_s: 0, left_s: null });
});

test('a second base backup of the same client begins anew', () => {
  expect(measureAt([0, 0], [4_000, 400], [5_000, 20])).toMatchObject({ bytes_per_s: null, samples: 1 });
});

test('two clients at once are told apart, and a finished one is forgotten', () => {
  const other = { ...clone(0), clientAddress: '10.0.0.3' };
  const first = measureClones({ clones: [clone(0), other], askedMs: 0 }, []);
  const second = measureClones(
    { clones: [clone(400), { ...other, streamed_bytes: 800 }], askedMs: 4_000 },
    first.samples,
  );
  expect(second.clones.map((one) => one.bytes_per_s)).toEqual([100, 200]);
  expect(measureClones({ clones: [], askedMs: 5_000 }, second.samples).samples).toEqual([]);
});

test.each([
  ['behind a proxy, PostgreSQL sees the address that the member says', '127.0.0.1', '10.0.0.2'],
  ['behind NAT, it sees the one that the panel sees', '198.51.100.7', '198.51.100.7'],
])('a clone belongs to its member: %s', (_case, seen, clientAddress) => {
  const peer = peerOf(2, { address: '10.0.0.2', seen_address: seen, status: 'syncing' });
  const membership = membershipOf({ node_id: 1, peers: [peerOf(1), peer] });
  const { clones } = measureClones({ clones: [{ ...clone(400), clientAddress }], askedMs: 0 }, []);
  expect(cloneOf(mainsPositions({ clones }), peer, membership)).toMatchObject({ streamed_bytes: 400 });
});
