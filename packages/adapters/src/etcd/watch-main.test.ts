/** Tests how a watch of the arbiter is kept up, and how seldom its history is compacted. */
import { recordingLog } from '@proxpanel/cluster/testing/node-file';
import { movingClock } from '@proxpanel/cluster/testing/moving-clock';
import { expect, test } from 'vitest';
import { createCompaction } from './compact-history.ts';
import { EtcdRefusal, type EtcdClient } from './etcd-client.ts';
import { watchMain } from './watch-main.ts';

const silent = new DOMException('It has been silent.', 'TimeoutError');
const refused = new Error('Connection refused.');

/** Watches an arbiter whose watches end like this. The last one ends by the caller. */
async function watchThrough(ends: readonly { readonly stood: boolean; readonly fault: Error }[]) {
  const clock = movingClock({ bootId: 'boot', bootMs: 0, wallMs: 0 });
  const log = recordingLog();
  const stop = new AbortController();
  const startsMs: number[] = [];
  let changes = 0;
  const watch = async (_key: string, _idleMs: number, onLine: () => void): Promise<never> => {
    const end = ends[startsMs.length];
    startsMs.push(clock.steadyMs());
    if (end === undefined) stop.abort(new Error('It ends.'));
    else if (end.stood) {
      // It opens, and tells of one change.
      onLine();
      onLine();
    }
    throw end?.fault ?? refused;
  };
  const client = { watch } as unknown as EtcdClient;
  await watchMain({ client, clock, log, idleMs: 1, timeoutMs: 1 }, 'c1', () => (changes += 1), stop.signal);
  return { startsMs, changes, levels: log.lines.map(({ level }) => level) };
}

test('a watch that only was quiet is opened again at once, and any other after a pause', async () => {
  const ends = [silent, refused, silent].map((fault, index) => ({ stood: index < 2, fault }));
  expect(await watchThrough(ends)).toMatchObject({ startsMs: [0, 0, 500, 1_000], changes: 4 });
});

test('an arbiter that is away for a whole night is logged once, and once when it is back', async () => {
  const away = { stood: false, fault: refused };
  const back = { stood: true, fault: refused };
  expect((await watchThrough([back, away, away, away, back, back])).levels).toEqual(['warn', 'info']);
  expect((await watchThrough([])).levels).toEqual([]);
});

test('the history of the arbiter is compacted after enough writes, and after it lost its data', async () => {
  const compacted: unknown[] = [];
  let fault: Error | null = null;
  const call = async (_path: string, { revision }: { revision: string }) => {
    compacted.push(revision);
    if (fault !== null) throw fault;
  };
  const compact = createCompaction({ call } as unknown as EtcdClient, recordingLog(), 10);
  for (const revision of [19, 20, 29, 30, 20, 5, 19, 20]) await compact(revision);
  expect(compacted).toEqual(['10', '20', '10']);
  // Another client has compacted more.
  fault = new EtcdRefusal('required revision has been compacted', 11);
  await compact(40);
  fault = refused;
  await expect(compact(60)).rejects.toThrow('Connection refused.');
});
