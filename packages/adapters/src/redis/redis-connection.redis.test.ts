import { expect, test, vi } from 'vitest';
import { recordingLog } from '@proxpanel/cluster/testing/node-file';
import { startRedis } from '@proxpanel/testbed/redis-server';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { connectToRedis } from './redis-connection.ts';

const nextTurn = (): Promise<string> => new Promise((resolve) => setImmediate(resolve, 'waits'));

test('after one time-out, commands fail at once until Redis answers again', async () => {
  await using redis = await startRedis();
  const pid = Number(/^process_id:(\d+)/m.exec(String(await redis.command('INFO', 'server')))?.[1]);
  const log = { ...recordingLog(), warn: vi.fn() };
  const connection = connectToRedis(redis.url(), log, { timeoutMs: 1_000 });
  await connection.send('PING');
  process.kill(pid, 'SIGSTOP');
  try {
    await expect(connection.send('PING')).rejects.toThrow('timed out');
    const outcomes = new Set<unknown>();
    const hasFailedAgain = async (): Promise<boolean> => {
      outcomes.add(await Promise.race([connection.send('PING').catch(() => 'refused'), nextTurn()]));
      return log.warn.mock.calls.length > 0;
    };
    await waitFor(hasFailedAgain, { describe: 'a new connection to time out' });
    expect([...outcomes]).toEqual(['refused']);
  } finally {
    process.kill(pid, 'SIGCONT');
  }
  await waitFor(() => connection.send('PING'), { describe: 'an answer' });
  connection.close();
});
