import { expect, test } from 'vitest';
import { asMain, candidateView, kinds, NOW_MS, type Changes } from '../testing/test-observation.ts';
import { survivedBackendCrash } from './backend-crash.ts';

function afterCrash({ database, peer, self, ...rest }: Changes = {}) {
  return kinds(
    asMain({
      arbiter: null,
      ...rest,
      self: { lease: null, ...self },
      peer: { apiSilent: true, confirmsMain: null, ...peer },
      database: { state: 'recovery', wasWritableMs: NOW_MS - 30_000, ...database },
    }),
  );
}

test('safety.md#backend-crash: main resumes although nobody answers', () => {
  expect(afterCrash()).toEqual(['resume_main']);
  expect(afterCrash({ self: { handover: { side: 'main', state: 'rolled_back' } } })).toEqual(['resume_main']);
});

test.each<[string, Changes]>([
  ['after more than 30 s', { database: { wasWritableMs: NOW_MS - 30_001 } }],
  ['under another postmaster or panel', { database: { wasWritableMs: null } }],
  ['after a grant', { self: { handover: { side: 'main', state: 'granted' } } }],
  ['after a fence', { self: { fenced: true } }],
  ['after a denial', { peer: { confirmsMain: false } }],
  ['after a higher term', { peer: { term: 6 } }],
  ['with an arbiter, which alone knows the lease', { arbiter: { silent: true } }],
])('safety.md#backend-crash: main does not resume %s', (_, changes) => {
  expect(afterCrash(changes)).not.toContain('resume_main');
});

test.each<[string, Changes, boolean]>([
  ['nobody answers', {}, true],
  ['there is an arbiter', { arbiter: {} }, false],
  ['one of two secondaries denies that it is main', { otherPeer: { confirmsMain: false } }, false],
  ['main has taken no write since its boot', { database: { wasWritableMs: null } }, false],
])('safety.md#backend-crash: whether main may go on 20 s after its boot if %s', (_, changes, mayGoOn) => {
  const view = candidateView({ arbiter: null, database: { wasWritableMs: 19_000 }, ...changes });
  expect(survivedBackendCrash({ ...view, nowMs: 20_000 })).toBe(mayGoOn);
});
