import { expect, test } from 'vitest';
import { refuseForeignDatabase, refuseMember, refuseWhileClusterLives } from './refuse-restore.ts';

test('one living member is enough to refuse, and the refusal names it', async () => {
  const members = ['http://dc1', 'http://dc2'].map((apiUrl) => ({ name: apiUrl.slice(-3), apiUrl }));
  await refuseWhileClusterLives(members, async () => false);
  await expect(refuseWhileClusterLives(members, async (url) => url === 'http://dc2')).rejects.toThrow(/^"dc2" answers/);
});

test('the database of another machine is refused, unless this server has named it itself', () => {
  expect(() => refuseForeignDatabase('PORT=80\n', '/etc/panel.env', false)).toThrow(/leads to another machine/);
  refuseForeignDatabase('DATABASE_URL=postgres://db/panel\n', '/etc/panel.env', false);
  refuseForeignDatabase('', '/etc/panel.env', true);
});

test('a member is refused, and not a server that has left or was never there', () => {
  expect(() => refuseMember('{"membership":{"is_active":true}}')).toThrow(/First leave it/);
  for (const text of ['', '{"membership":null}', '{"membership":{"is_active":false}}']) refuseMember(text);
});
