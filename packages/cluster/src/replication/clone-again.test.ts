/** "Clone again" removes no row unasked, and never leaves a server unable to take over (docs/safety.md#clone-again). */
import { defaultClusterSettings } from '@proxpanel/contracts/cluster/settings';
import { expect, test } from 'vitest';
import type { JoinScript } from '../ports/node-file.ts';
import { leavesDataIncomplete, withScriptPhase } from '../state/script-progress.ts';
import { aFollower, second, type Given } from '../testing/follower-in-memory.ts';
import { rejoinScriptOf } from '../testing/node-file.ts';
import { AT } from '../testing/old-main-in-memory.ts';
import { cloneAgain, confirmClone } from './clone-again.ts';
import { settleClone } from './settle-clone.ts';

type Follower = Awaited<ReturnType<typeof aFollower>>;
type Phase = JoinScript['phases'][number]['phase'];

const attached = { main_node_id: 1, term: 2 };
const settings = { ...defaultClusterSettings, durability: 'sync' } as const;
const unproved = { since: AT, reason: 'It took writes.', took_writes: true };

async function aCopy(given: Given = {}, main: object = {}): Promise<Follower> {
  const copy = await aFollower({ membership: { attached }, rows: [second], timeline: 2, end: 0x400_0000n, ...given });
  copy.mainAnswers({ write_lsn: '0/4000000', ...main });
  return copy;
}

async function orderClone({ context }: Follower, reported: readonly Phase[] = [], agoMs = 0, term = 2): Promise<void> {
  const at = new Date(context.clock.nowMs() - agoMs).toISOString();
  const script = rejoinScriptOf({
    credential_sha256: 'unused',
    clone_again: { asked_at: at, term, without_list: false, let_commits_wait: false },
    phases: reported.map((phase) => ({ phase, state: 'completed', detail: '', at })),
  });
  await context.nodeFile.update((file) => ({ ...file, join_script: script }));
}

test.each<[string, Given, object, boolean, string]>([
  ['it was promoted by hand', { timeline: 3 }, {}, true, 'unproved'],
  ['it took writes', { membership: { attached, unproved } }, {}, false, 'no_list'],
  ['main has less WAL', {}, { write_lsn: '0/3FFFFFF' }, false, 'no_list'],
  ['commits wait for it', { membership: { attached, settings } }, {}, true, 'commits_wait'],
  ['main has given up its role', {}, { role: 'secondary' }, true, 'main_away'],
  ['main is read-only', {}, { database_state: 'recovery' }, true, 'main_away'],
  ['main has shut its gate', {}, { gate_open: false }, true, 'main_away'],
  ['main is damaged', {}, { damage: { at: AT, message: '' } }, true, 'main_damaged'],
])('refuses the request and a waiting script if %s', async (_, given, main, withoutList, code) => {
  await using copy = await aCopy(given, main);
  const body = { confirm: copy.membership()?.display_name ?? '', without_list: withoutList, let_commits_wait: false };
  const refusal = { details: { reasons: [{ code }] } };
  await expect(cloneAgain(copy.context, body, 'admin')).rejects.toMatchObject(refusal);
  expect(copy.context.nodeFile.get().join_script).toBeNull();
  await orderClone(copy);
  await expect(confirmClone(copy.context)).rejects.toMatchObject(refusal);
});

test("refuses another server's name", async () => {
  await using copy = await aCopy();
  const body = { confirm: 'another', without_list: true, let_commits_wait: true };
  await expect(cloneAgain(copy.context, body, 'admin')).rejects.toMatchObject({ details: { field: 'confirm' } });
});

test('a waiting script is refused when main has died since', async () => {
  await using copy = await aCopy();
  await orderClone(copy);
  await confirmClone(copy.context);
  Object.assign(copy.server.members.get(1) ?? {}, { askMs: Infinity });
  await expect(confirmClone(copy.context)).rejects.toMatchObject({ details: { reasons: [{ code: 'main_away' }] } });
});

test('a script is valid only in its term', async () => {
  await using copy = await aCopy();
  await orderClone(copy);
  await confirmClone(copy.context);
  await orderClone(copy, [], 0, 1);
  await expect(confirmClone(copy.context)).rejects.toThrow('has changed');
});

test.each<[string, Phase[], number, 'old' | 'new' | null, boolean]>([
  ['that waits for its admin', [], 60_000, 'old', false],
  ['that nobody has run', [], 1_000_000, 'old', true],
  ['that has just begun', ['preflight'], 5_000, 'old', false],
  ['that copies for hours', ['stop', 'move_aside', 'base_backup'], 9_000_000, null, false],
  ['that was killed before it moved the data', ['stop'], 1_000_000, 'old', true],
  ['that has put the old data back', ['stop', 'move_aside', 'rolled_back'], 0, null, true],
  ['that could not put them back', ['stop', 'move_aside', 'failed'], 1_000_000, null, false],
  ['whose reports were lost', ['credential'], 5_000, 'new', true],
])('settles a script %s', async (_, reported, agoMs, data, isFinished) => {
  await using copy = await aCopy();
  await orderClone(copy, reported, agoMs);
  const createdAt = new Date(data === 'new' ? copy.context.clock.nowMs() : 0).toISOString();
  await settleClone(copy.context, data === null ? null : { createdAt, checksumFailure: null });
  expect(copy.context.nodeFile.get().join_script?.finished).toBe(isFinished);
});

test('a second run blocks a promotion from its first report on', async () => {
  await using copy = await aCopy();
  const { nodeFile, clock } = copy.context;
  await orderClone(copy, ['rolled_back']);
  await settleClone(copy.context, null);
  const { join_script: script } = withScriptPhase(
    nodeFile.get(),
    { phase: 'preflight', state: 'running', detail: '' },
    clock.nowMs(),
  );
  expect(script !== null && leavesDataIncomplete(script)).toBe(true);
});

test('a server that took writes follows main after its clone', async () => {
  await using copy = await aCopy({ membership: { attached, unproved } });
  const { nodeFile, clock } = copy.context;
  await orderClone(copy, ['start']);
  await nodeFile.update((file) =>
    withScriptPhase(file, { phase: 'done', state: 'completed', detail: '' }, clock.nowMs()),
  );
  expect(await copy.follow()).toBe('attached');
});
