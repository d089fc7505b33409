import { SESSION_LIFETIME_MS } from '@proxpanel/contracts/accounts/session-lifetimes';
import type { SignIn } from '@proxpanel/contracts/accounts/sessions';
import { Fault } from '@proxpanel/contracts/fault';
import { expect, test } from 'vitest';
import { signInStore } from '../testing/test-ports.ts';
import { createLogger } from '@proxpanel/adapters/log';
import { createSignIns } from '@proxpanel/panel/accounts/sign-ins';

const NOW = Date.UTC(2026, 10, 1);
const place = { begun_by: 'key', address: '10.0.0.9', browser: 'Firefox', system: 'Linux' };
const signInOf = (jti: string, username = 'ann'): SignIn => ({
  jti,
  username,
  ...place,
  expires_at: new Date(NOW + SESSION_LIFETIME_MS).toISOString(),
});
const otherUser = { username: 'boss', jti: 'other', sessionEndsAtMs: NOW + SESSION_LIFETIME_MS };

/** A server whose database and file outlive its process. `copy` is what replication has brought to a secondary. */
function serverWith() {
  const state = { isMain: true, fault: null as Fault | null, ended: new Set<string>(), nowMs: NOW };
  const store = signInStore();
  const toMain: string[][] = [];
  const warnings: string[] = [];
  let onDisk: readonly SignIn[] = [];
  const start = () =>
    createSignIns({
      store: {
        ...store,
        async add(signIns) {
          if (state.fault !== null) throw state.fault;
          await store.add(signIns);
        },
      },
      file: {
        found: onDisk,
        save: async (all) => {
          onDisk = all;
        },
      },
      mayStore: () => state.isMain,
      tellMain: async (signIns) => void toMain.push(signIns.map(({ jti }) => jti)),
      isOpen: ({ jti }) => !state.ended.has(jti),
      nowMs: () => state.nowMs,
      log: createLogger('warn', { write: (line: string) => void warnings.push(line) }),
    });
  const listed = async (signIns = start()) => (await signIns.list('ann', otherUser)).sessions.map(({ id }) => id);
  return { state, store, toMain, warnings, start, listed, onDisk: () => onDisk.map(({ jti }) => jti) };
}

test('on main, the database has a new session before the person is signed in, and no file is written', async () => {
  const { start, store, listed, onDisk } = serverWith();
  await start().note(signInOf('a'));
  expect([...(await store.known(['a']))]).toEqual(['a']);
  expect([await listed(), onDisk()]).toEqual([['a'], []]);
});

test('a session that could not be stored is listed all the same, survives a restart, and is stored later', async () => {
  const { state, start, store, listed, onDisk, warnings } = serverWith();
  state.fault = new Fault('DATABASE_DOWN', 'away');
  await start().note(signInOf('a'));
  expect([await listed(), onDisk()]).toEqual([['a'], ['a']]);
  const restarted = start();
  for (let turn = 0; turn < 3; turn += 1) await restarted.synchronize(true);
  // Once for each process, not for each attempt.
  expect(warnings).toHaveLength(2);
  state.fault = null;
  await restarted.synchronize(true);
  expect([...(await store.known(['a']))]).toEqual(['a']);
  expect(onDisk()).toEqual([]);
});

test('a secondary sends a new session to main until its own copy of the database has it', async () => {
  const { state, start, store, toMain, onDisk } = serverWith();
  state.isMain = false;
  const signIns = start();
  await signIns.note(signInOf('a'));
  await signIns.synchronize(true);
  // Main has answered. But it may be lost before it has replicated the session.
  expect([toMain, onDisk()]).toEqual([[['a'], ['a']], ['a']]);
  await store.add([signInOf('a')]);
  await signIns.synchronize(true);
  await signIns.synchronize(true);
  expect([toMain.length, onDisk()]).toEqual([3, []]);
});

test('a secondary that becomes main stores what the lost main never got', async () => {
  const { state, start, store } = serverWith();
  state.isMain = false;
  const signIns = start();
  await signIns.note(signInOf('a'));
  state.isMain = true;
  await signIns.synchronize(true);
  expect([...(await store.known(['a']))]).toEqual(['a']);
});

test('an ended session is neither listed nor found, nor is one of another person', async () => {
  const { state, start, listed } = serverWith();
  const signIns = start();
  for (const signIn of [signInOf('a'), signInOf('b'), signInOf('c', 'bob')]) await signIns.note(signIn);
  state.ended.add('a');
  expect(await listed(signIns)).toEqual(['b']);
  expect(await signIns.find('ann', 'b')).toEqual({ jti: 'b', sessionEndsAtMs: NOW + SESSION_LIFETIME_MS });
  for (const id of ['a', 'c']) await expect(signIns.find('ann', id)).rejects.toMatchObject({ code: 'NOT_FOUND' });
});

test('the own session is always listed, also if an older version began it', async () => {
  const signIns = serverWith().start();
  const own = { username: 'ann', jti: 'mine', sessionEndsAtMs: NOW + SESSION_LIFETIME_MS };
  await signIns.note(signInOf('b'));
  const { sessions } = await signIns.list('ann', own);
  expect(sessions.map(({ id, is_current: isCurrent }) => [id, isCurrent])).toEqual([
    ['mine', true],
    ['b', false],
  ]);
  expect(sessions[0]).toMatchObject({ began_at: new Date(NOW).toISOString(), address: null });
});

test('what has ended by itself is no longer kept', async () => {
  const { state, start, onDisk } = serverWith();
  state.isMain = false;
  await start().note(signInOf('a'));
  state.nowMs += SESSION_LIFETIME_MS;
  await start().synchronize(false);
  expect(onDisk()).toEqual([]);
});
