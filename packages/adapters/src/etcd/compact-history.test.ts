/** A refused compaction. `lease.etcd.test.ts` has a real etcd. */
import { expect, test } from 'vitest';
import { recordingLog } from '@proxpanel/cluster/testing/node-file';
import { createCompaction, isUncompacted } from './compact-history.ts';
import { EtcdRefusal, OUT_OF_RANGE, type EtcdClient } from './etcd-client.ts';

const PERMISSION_DENIED = 7;
const KEPT = 5;
const denied = new EtcdRefusal('permission denied', PERMISSION_DENIED);
const compacted = new EtcdRefusal('revision has been compacted', OUT_OF_RANGE);

/** Creates an etcd at `revision` that has its history from `oldest` on. */
function anEtcd(revision: number, oldest: number, refusal: Error = denied): EtcdClient {
  const call = async (path: string, body: { revision?: string }) => {
    if (path === '/v3/kv/compaction') throw refusal;
    if (Number(body.revision ?? revision) < oldest) throw compacted;
    return { header: { revision } };
  };
  return { call } as unknown as EtcdClient;
}

test.each([
  [50, 1, false],
  [51, 1, true],
  [51, 2, false],
])('whether nobody compacts an etcd at revision %i whose history begins at %i', async (revision, oldest, expected) => {
  expect(await isUncompacted(anEtcd(revision, oldest), KEPT)).toBe(expected);
});

test.each([
  ['nobody else compacts', anEtcd(100, 1), 1],
  ['somebody else compacts', anEtcd(100, 90), 0],
  ['this revision is compacted already', anEtcd(100, 1, compacted), 0],
])('the warnings about a refused compaction if %s', async (_, etcd, count) => {
  const warnings: unknown[] = [];
  await createCompaction(etcd, { ...recordingLog(), warn: (fields) => void warnings.push(fields) }, KEPT)(100);
  expect(warnings).toHaveLength(count);
});

test('a compaction that does not reach etcd fails', async () => {
  const compact = createCompaction(anEtcd(100, 1, new Error('No answer.')), recordingLog(), KEPT);
  await expect(compact(100)).rejects.toThrow('No answer.');
});
