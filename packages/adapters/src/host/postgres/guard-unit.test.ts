import { chmod, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { recordingLog, temporaryDirectory } from '@proxpanel/cluster/testing/node-file';
import { createGuardUnit } from './guard-unit.ts';
import type { ControlMethod } from './postgres-control.ts';

const debian: ControlMethod = { kind: 'pg_ctlcluster', version: '15', name: 'main' };

test("safety.md#guard: its unit is asked for by the cluster's name; a refusal is normal, a failure is logged", async () => {
  await using directory = await temporaryDirectory();
  const agent = join(directory.path, 'ask-agent');
  const log = recordingLog();
  const startUnit = async (script: string, control: ControlMethod | null = debian, limitMs = 30_000) => {
    await writeFile(agent, `#!/bin/sh\n${script}\n`);
    await chmod(agent, 0o755);
    return createGuardUnit({ agent, control: () => control, log })(limitMs);
  };
  expect(await startUnit('[ "$*" = "guard 15 main" ]')).toBe(true);
  // A container, or root's program of a version before: it does not know the word.
  expect(await startUnit('exit 2')).toBe(false);
  expect(await startUnit('exit 0', null)).toBe(false);
  expect(log.lines).toEqual([]);
  expect(await startUnit('echo broken; exit 1')).toBe(false);
  expect(log.lines).toMatchObject([{ level: 'warn', fields: { reason: 'broken' } }]);
  expect(await startUnit('exec sleep 60', debian, 100)).toBe(false);
  expect(log.lines).toHaveLength(2);
});
