import { expect, test } from 'vitest';
import { encodeMain, readKeys } from './keys.ts';

const withKey =
  (name: string, value = 'of a foreign client') =>
  () =>
    readKeys('c1', [{ key: `/proxpanel/c1/${name}`, value, lease: '0', mod_revision: 1 }]);

test('a member that a foreign client wrote is named, with the command that removes it', () => {
  expect(withKey('members/x-9')).toThrow('Remove it: etcdctl del /proxpanel/c1/members/x-9');
});

test('nobody is told to remove the term or the lease: another server could then write beside main', () => {
  for (const name of ['term', 'main']) expect(withKey(name)).toThrow(/no server of this cluster wrote\.$/);
});

test('the name of such a key is never a part of a command if a shell would run it', () => {
  expect(withKey('members/$(reboot)')).toThrow(
    /"\/proxpanel\/c1\/members\/\$\(reboot\)" holds what no server of this cluster wrote\.$/,
  );
});

test.each(['members/a;reboot', 'members/$(reboot)/members/a', 'members/$(reboot)a/members/a'])(
  'no command contains %s',
  (name) => {
    expect(withKey(name)).toThrow(/no server of this cluster wrote\.$/);
  },
);

test('the members are in the order of their numbers, although etcd sorts its keys as text', () => {
  const kvs = ['10', '2', '9'].map((id) => ({
    key: `/proxpanel/c1/members/${id}`,
    value: '',
    lease: '0',
    mod_revision: 1,
  }));
  expect(readKeys('c1', kvs).memberNodeIds).toEqual([2, 9, 10]);
});

const lease = { node_id: 1, term: 4, lease_ttl_ms: 10_000 };

test('a record has its version beside the released fields, and one without a version reads alike', () => {
  const written = Buffer.from(encodeMain(lease), 'base64').toString();
  expect(JSON.parse(written)).toEqual({ format_version: 1, ...lease });
  expect(withKey('main', JSON.stringify(lease))()).toEqual(withKey('main', written)());
});

test.each(['main', 'term', 'durability', 'lsn', 'members/2', 'members/dc2'])(
  'a newer record in %s is refused, and is neither absent nor to be removed',
  (name) => {
    expect(withKey(name, JSON.stringify({ ...lease, format_version: 2 }))).toThrow(
      /^A newer panel wrote .*format 2.* Update this server, and leave the key as it is\.$/,
    );
  },
);
