/** A new endpoint, loop or command needs an act in `complete-lists.pg.test.ts`, or an exemption. */
import { expect, test } from 'vitest';
import { program } from '@proxpanel/cli/program';
import { LOOPS } from '@proxpanel/cluster/loops/loop-table';
import { endpoints } from '@proxpanel/contracts/api/endpoints';
import { ENDPOINT_ACTS } from './endpoint-acts.ts';
import { EXEMPT_COMMANDS, EXEMPT_ENDPOINTS, EXEMPT_LOOPS } from './exemptions.ts';
import { COMMAND_ACTS, LOOP_ACTS } from './host-acts.ts';

const writing = Object.entries(endpoints).flatMap(([name, { method }]) => (method === 'GET' ? [] : [name]));

test.for([
  { kind: 'writing endpoint', all: writing, acts: ENDPOINT_ACTS, exempt: EXEMPT_ENDPOINTS },
  { kind: 'loop', all: LOOPS.map(({ name }) => name), acts: LOOP_ACTS, exempt: EXEMPT_LOOPS },
  { kind: 'command', all: program.commands.map((each) => each.name()), acts: COMMAND_ACTS, exempt: EXEMPT_COMMANDS },
])('each $kind has either an act or an exemption', ({ all, acts, exempt }) => {
  expect([...Object.keys(acts), ...Object.values(exempt).flat()].toSorted()).toEqual(all.toSorted());
});
