/** What the page shows and offers for one row (docs/failover.md#decisions). */
import { expect, test } from 'vitest';
import { Fault } from '@proxpanel/contracts/fault';
import { created } from '../../testing/main-with-lists.ts';
import { ANNA, aSplit, MAINS_ANNA, sold } from '../../testing/split-in-memory.ts';
import { readOptions } from './read-options.ts';

const TO_SERVICES = { references: [{ table: 'services', columns: [['service_id', 'id']] as const }] };
const refuse = () => Promise.reject(new Fault('IN_USE', 'A constraint.'));

test('an equal row is shown beside main’s, and may be the same', async () => {
  const split = await aSplit([sold({ note: 'later' }, { earlier: { note: '' } })], {
    subscribers: [{ ...MAINS_ANNA, username: 'anna.k' }],
  });
  split.world.firstValues.set('subscribers 5', { username: 'anna' });
  split.world.secrets.set('subscribers 5', { password_sealed: 'secret' });
  expect(await split.options(0)).toMatchObject({
    ...{ main: { id: '5' }, differs: ['username', 'note'], is_equal: true },
    ...{ suspicion: { code: 'SUSPECTED_DUPLICATE' }, same: { obstacle: null } },
  });
  await split.add(0, { if_duplicate: 'already_there' });
  expect(await readOptions(split.context, split.id, { number: 0 })).toEqual({ conflicts: [], names: {} });
});

test('a row whose id alone is taken has no row of main beside it', async () => {
  const split = await aSplit([sold()], { subscribers: [{ ...ANNA, username: 'omar' }] });
  expect(await split.options(0)).toMatchObject({ main: null, differs: [], same: null, add: { obstacle: null } });
});

test('a taken name gets a suggestion and a taken address may be left out; the namesake is shown', async () => {
  const omar = { ...MAINS_ANNA, id: '6', username: 'omar', fixed_ip: '10.0.0.7' };
  const split = await aSplit([sold({ fixed_ip: '10.0.0.7' }, { sealed: {} })], { subscribers: [omar, MAINS_ANNA] });
  split.world.tableParts['subscribers'] = { uniques: [['fixed_ip'], ['username']] };
  expect(await split.options(0)).toMatchObject({
    main: { id: '5' },
    add: {
      obstacle: null,
      missing_secrets: ['password_sealed'],
      taken: [
        { column: 'fixed_ip', suggestion: null, may_be_none: true },
        { column: 'username', suggestion: 'anna-2', may_be_none: false },
      ],
    },
  });
  await expect(split.add(0, { instead: { fixed_ip: 'no address' } })).rejects.toMatchObject({
    code: 'INVALID_REQUEST',
  });
});

test('an obstacle behind a taken name is found', async () => {
  const split = await aSplit([sold()], { subscribers: [MAINS_ANNA] });
  split.world.tableParts['subscribers'] = { check: refuse };
  expect(await split.options(0)).toMatchObject({ add: { obstacle: { code: 'IN_USE' } } });
});

test('each conflict says whether the old main’s value could be written, and references have names', async () => {
  const before = { ...ANNA, service_id: '1' };
  const row = sold(
    { note: 'old', service_id: '2' },
    { act: 'changed', main: before, earlier: { note: '', service_id: '1' } },
  );
  const services = [
    { id: '1', name: 'Basic' },
    { id: '3', name: 'Fast' },
  ];
  const split = await aSplit([row], { subscribers: [{ ...before, note: 'main', service_id: '3' }], services });
  split.world.tableParts['subscribers'] = {
    ...TO_SERVICES,
    check: async (values) => (values['service_id'] === '2' ? refuse() : undefined),
  };
  const { names, options } = await readOptions(split.context, split.id, { number: 0 });
  expect(names).toEqual({ service_id: { 1: 'Basic', 3: 'Fast' } });
  expect(options).toMatchObject({ main: { note: 'main' }, differs: ['note', 'service_id'] });
  expect(options?.add.conflicts.map(({ obstacle }) => obstacle?.code)).toEqual([undefined, 'IN_USE']);
});

test('a reference to a new row differs until main has that row, and then counts by main’s id', async () => {
  const rows = [
    created('services', { id: '2', name: 'Fast' }),
    sold({ service_id: '2' }, { act: 'changed', earlier: { service_id: '1' } }),
  ];
  const split = await aSplit(rows, {
    subscribers: [{ ...ANNA, service_id: '2' }],
    services: [{ id: '2', name: 'Other' }],
  });
  split.world.tableParts['subscribers'] = TO_SERVICES;
  expect(await split.options(0)).toMatchObject({ differs: ['service_id'] });
  const { new_key: key } = await split.add(1);
  split.world.tables['subscribers'] = [{ ...ANNA, service_id: key?.['id'] ?? '' }];
  expect(await split.options(0)).toMatchObject({ differs: [] });
});

test('a deletion that a constraint forbids is not offered', async () => {
  const split = await aSplit([sold({}, { act: 'deleted', old: null, main: ANNA, earlier: ANNA })], {
    subscribers: [ANNA],
  });
  split.world.tableParts['subscribers'] = { checkRemoval: refuse };
  expect(await split.options(0)).toMatchObject({ main: ANNA, add: { obstacle: { code: 'IN_USE' } } });
});
