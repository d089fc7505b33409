/** Each role change that asks for a server's name takes it as it looks. */
import { expect, test } from 'vitest';
import { Fault } from '@proxpanel/contracts/fault';
import { changeMembership } from '../state/change-membership.ts';
import { withName } from '../state/member-list.ts';
import { switchOver } from '../switchover/switch-over.ts';
import { afterLossOfMain } from '../testing/lost-main.ts';
import { aServerInMemory } from '../testing/server-in-memory.ts';
import { twoServersInMemory } from '../testing/two-servers.ts';
import { aWaitingMain } from '../testing/waiting-main.ts';
import { demoteMain } from './demote-main.ts';
import { promoteSecondary } from './fail-over.ts';

const STORED = '\u202bبيروت\u00a0DC  1\u202c\u200f';
const confirm = 'بيروت DC 1';

test('an emergency promotion', async () => {
  await using lost = await afterLossOfMain({ hasArbiter: false });
  const silent = () => Promise.reject(new Fault('MAIN_TIMEOUT', 'No answer.'));
  Object.assign(lost.context, { portProbes: { postgresAnswers: silent } });
  await changeMembership(lost.context, (now) => withName(now, 1, STORED));
  const promote = (typed: string) => promoteSecondary(lost.context, { mode: 'emergency', confirm: typed }, 'admin');
  await expect(promote('بيروت DC 2')).rejects.toMatchObject({ code: 'CONFIRMATION_NEEDED' });
  expect(await promote(confirm)).toMatchObject({ state: 'running' });
});

test('a switchover with a warning', async () => {
  await using two = await twoServersInMemory();
  Object.assign(two.second.context.own, { version: '1.4.0' });
  await changeMembership(two.main.context, (now) => withName(now, 2, STORED));
  expect(await switchOver(two.main.context, { mode: 'switchover', confirm }, 'admin')).toMatchObject({ to_node_id: 2 });
});

test('"I am the only main"', async () => {
  await using main = await aWaitingMain({}, { changes: { display_name: STORED } });
  expect(await main.claim('', confirm)).toMatchObject({ kind: 'resume_main' });
});

test('a demotion', async () => {
  const replication = {
    demote: (): void => main.outside.seeDatabase('recovery'),
    checkForShutdown: () => ({ refusals: [] }),
  };
  await using main = await aServerInMemory({ display_name: STORED }, { replication });
  main.outside.seeDatabase('writable');
  await demoteMain(main.context, { confirm }, 'admin');
  expect(main.context.nodeFile.get().membership?.fence).toMatchObject({ kind: 'ordered' });
});
