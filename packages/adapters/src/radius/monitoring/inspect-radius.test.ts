import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pino } from 'pino';
import { expect, onTestFinished, test } from 'vitest';
import { createClock } from '../../host/clock.ts';
import { writeRadiusRecord } from '../setup/installation.ts';
import { createRadiusInspector } from './inspect-radius.ts';

/** Returns the state of a FreeRADIUS that was started this long ago, and answers nothing. */
async function stateAfter(agoMs: number | null): Promise<string> {
  const stateDir = await mkdtemp(join(tmpdir(), 'radius-'));
  onTestFinished(() => rm(stateDir, { recursive: true }));
  await using socket = createSocket('udp4').bind(0, '127.0.0.1');
  await once(socket, 'listening');
  const { port } = socket.address();
  await writeRadiusRecord(stateDir, {
    format: 1,
    directory: stateDir,
    spool_directory: stateDir,
    authentication_port: port,
    accounting_port: port,
    is_on: true,
    membership: 'none',
    problem: null,
    started_ms: agoMs === null ? undefined : Date.now() - agoMs,
  });
  const inspect = createRadiusInspector({
    clock: createClock(),
    log: pino({ enabled: false }),
    stateDir,
    findLock: () => Promise.resolve(undefined),
  });
  return (await inspect(new AbortController().signal)).state;
}

test('a FreeRADIUS that is being started is not silent, but only for a minute', async () => {
  expect(await Promise.all([0, 60_000, -600_000, null].map(stateAfter))).toEqual([
    'unknown',
    'silent',
    'silent',
    'silent',
  ]);
});
