/**
 * A provider's bad week: main dies and returns, and two split brains are repaired, one each way. Staff and routers go on working, staff
 * enter the same things on both sides, user names are sold again, and the router changes its address. After each repair, both databases,
 * all speeds and all passwords must equal the test's own ledger.
 *
 * @module-tag long
 */
import { expect, test } from 'vitest';
import type { ReplyOf } from '@proxpanel/contracts/api/endpoints';
import { arbiterOf, panelOf, waitUntilSettled } from '@proxpanel/testbed/pair';
import type { Session } from '@proxpanel/testbed/router/strict-router';
import type { TestServer } from '@proxpanel/testbed/server';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { linesOf, waitForList } from '../support/lost-writes.ts';
import { waitForStatus } from '../support/panel-status.ts';
import { promote } from '../support/promotions.ts';
import { storeInterims } from '../support/provider-data.ts';
import { prepareSplit, workOnBothSides } from './double-work.ts';
import { expectClerkInAudit, expectLedger, expectSpeeds, FULL_SPEED } from './expect-ledger.ts';
import { makeProvider, PATIENT, QUOTA_BYTES, SESSIONS, waitForReplay, type Provider } from './provider.ts';
import { addRows, goBack, rejoin, waitUntilRepaired } from './repair.ts';
import type { Desk, Write } from './staff.ts';

const WEEK_LIMIT_MS = 3_600_000;
const INTERIMS_PER_HOUR = 12;
const BYTES_PER_HOUR = INTERIMS_PER_HOUR * 1_000_000;

test.for([
  { seed: 1, durability: 'async' },
  { seed: 2, durability: 'async' },
  { seed: 3, durability: 'sync' },
])(
  'seed $seed, $durability: each write exists once, and conflicts end as chosen',
  { timeout: WEEK_LIMIT_MS },
  async ({ seed, durability }) => {
    await using provider = await makeProvider(seed, durability === 'sync');
    const { pair, staff, deskAt } = provider;
    await waitUntilRepaired(provider);
    for (const name of ['surfer', 'tenant', 'greedy']) await staff.sell(name)(deskAt(pair.one, pair.one));
    for (let count = 0; count < 25; count += 1) await staff.sell()(deskAt(pair.other, pair.one));
    await loseMain(provider);
    await expectLedger(provider);
    for (const goesBack of seed % 2 === 0 ? [true, false] : [false, true]) {
      await splitBrain(provider, goesBack);
      await expectLedger(provider);
    }
  },
);

/** An ordinary day on both servers. Returns a desk for each side of the fork that follows. */
async function workUntilFork({ pair, staff, ledger, deskAt, tower }: Provider) {
  const { main: old, secondary: next } = await waitUntilSettled(pair);
  for (const server of [old, next]) {
    await staff.work(deskAt(server, old), 15);
    await tower.surf(server, 'surfer', staff.next());
    await waitForReplay(old, next);
  }
  const [onOld, onNext] = [deskAt(old, old, new Map(ledger.book)), deskAt(next, next, new Map(ledger.book))];
  const { lists } = await onNext.panel.expectOk(onNext.panel.get<ReplyOf<'lostRowLists'>>('/api/cluster/lost-rows'));
  const waitForNewList = async (): Promise<string> => {
    const list = await waitForList(pair, next, lists.length, PATIENT.deadlineMs);
    expect(list).toMatchObject({ uses_journal: true, gaps: [] });
    return list.id;
  };
  return { old, next, onOld, onNext, waitForNewList };
}

const waitForTakeover = ({ panel }: Desk) =>
  waitForStatus(panel, 'the takeover', ({ server, writes }) => server.role === 'main' && writes.allowed, 300_000);

async function loseMain(provider: Provider): Promise<void> {
  const { staff, ledger, isSync, tower, radiusOf } = provider;
  const { old, next, onOld, onNext, waitForNewList } = await workUntilFork(provider);
  const tenant = await tower.connect(old, 'tenant');
  await tower.use(old, tenant, 0.6 * QUOTA_BYTES);
  const writes: Write[] = [];
  for (let count = 0; count < 6; count += 1) writes.push(staff.pay(), await staff.bill(onOld, 'surfer'));
  process.kill(Number(await linesOf(old, 'SELECT pid FROM pg_stat_replication')), 'SIGSTOP');
  if (!isSync) await Promise.all([staff.work(onOld, 30), tower.surf(old, 'surfer', 1_000_000)]);
  // The secondary forwards every third. Main dies while some are committed, and not answered yet.
  const progress =
    "SELECT (SELECT count(*) FROM idempotency_keys) + (SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'SyncRep')";
  const before = Number(await linesOf(old, progress));
  const answers = Promise.allSettled(
    writes.map((write, index) => write(index % 3 === 0 ? { ...onOld, panel: onNext.panel } : onOld)),
  );
  await waitFor(async () => Number(await linesOf(old, progress)) >= before + 3, {
    describe: 'three commits',
    intervalMs: 1,
  });
  await Promise.all([old.kill(), radiusOf(old).kill()]);
  const outcomes = await answers;
  await waitForTakeover(onNext);
  const unanswered = writes.filter((_, index) => outcomes[index]?.status === 'rejected');
  // Some people give up.
  for (const write of unanswered.filter((_, index) => index % 3 !== 1)) await write(onNext);
  console.log(`${old.name} has died with ${String(unanswered.length)} unanswered writes`);
  await staff.work(onNext, 30);
  await tower.surf(next, 'surfer', staff.next());
  await resell(provider, next, onNext, 'tenant');
  await moveRouter(provider, next);
  await tower.surf(next, 'greedy', QUOTA_BYTES);
  await old.start();
  await radiusOf(old).start();
  const listId = await waitForNewList();
  // The old main has not heard of that traffic.
  await tower.connect(old, 'greedy');
  await expectSpeeds(provider);
  await addRows(provider, next, listId, { base: ledger.book, old: onOld.book, main: onNext.book });
  await rejoin(provider, next, isSync ? null : listId);
}

async function splitBrain(provider: Provider, goesBack: boolean): Promise<void> {
  const { pair, staff, ledger, isSync, deskAt, tower } = provider;
  const named = (role: string): string => `${role}-${goesBack ? 'back' : 'on'}`;
  const { main } = await waitUntilSettled(pair);
  for (const role of ['heavy', 'tenant']) await staff.sell(named(role))(deskAt(main, main));
  await prepareSplit(provider, main, named);
  const { old, next, onOld, onNext, waitForNewList } = await workUntilFork(provider);
  const standing = await tower.connect(old, named('heavy'));
  await tower.connect(old, named('tenant'));
  await waitForReplay(old, next);
  const cutOff = isSync ? [old, arbiterOf(pair)] : [old];
  for (const each of cutOff) await pair.testbed.cutLink(next, each);
  if (isSync) await overrideArbiter(provider, next);
  await waitForTakeover(onNext);

  const [stays, loser, winner] = goesBack ? [old, onNext, onOld] : [next, onOld, onNext];
  const { base, ...expected } = await workOnBothSides(provider, { desks: [onOld, onNext], loser, named });
  // Only both sides together use up the quota.
  for (const server of [old, next]) await tower.surf(server, named('heavy'), 0.6 * QUOTA_BYTES);
  // The other side takes this for the first holder's traffic, and slows that one down.
  const resold = await resell(provider, old, onOld, named('tenant'));
  await tower.use(old, resold, QUOTA_BYTES);
  await moveRouter(provider, next);
  await Promise.all([storeHour(old, 0), storeHour(next, 1)]);
  for (let number = 1; number <= SESSIONS; number += 1) {
    const name = `user${String(number)}`;
    ledger.downloads.set(name, (ledger.downloads.get(name) ?? 0) + 2 * BYTES_PER_HOUR);
  }
  for (const desk of [onOld, onNext]) await staff.work(desk, 40);
  expect(standing.rateLimit).toBe(FULL_SPEED);

  for (const each of cutOff) await pair.testbed.healLink(next, each);
  const oldList = await waitForNewList();
  const listId = goesBack ? await goBack(provider, old, next, oldList) : oldList;
  await addRows(provider, stays, listId, { base, old: loser.book, main: winner.book }, expected);
  await rejoin(provider, stays, listId);
  await expectClerkInAudit(provider, expected.paid);
}

/** Renames a customer who is online, and sells the name again. Returns the session of its next holder. */
async function resell({ staff, tower }: Provider, server: TestServer, desk: Desk, person: string): Promise<Session> {
  await (
    await staff.rename(desk, person)
  )(desk);
  await staff.sell(person, `after ${person}`)(desk);
  return tower.connect(server, `after ${person}`, person);
}

/** The router gets a new address, and each session reports from there. */
async function moveRouter({ staff, tower }: Provider, server: TestServer): Promise<void> {
  await tower.move();
  for (const session of tower.online.keys()) await tower.use(server, session, staff.next());
}

/** With an arbiter, only an admin can make a split brain. */
async function overrideArbiter({ pair }: Provider, server: TestServer): Promise<void> {
  const panel = panelOf(pair, server);
  const { promote: offer } = await waitForStatus(
    panel,
    'main and the arbiter to be silent',
    ({ nodes, arbiter }) => arbiter?.state !== 'ok' && nodes.some((node) => node.is_main && node.status === 'offline'),
    300_000,
  );
  expect(await promote(panel, { confirm: offer.confirm_name, without_arbiter: true })).toMatchObject({
    state: 'completed',
  });
}

/** Each session reports one hour to each server. For half of them, this server gets the second hour. */
async function storeHour(server: TestServer, half: number): Promise<void> {
  await server.postgres.query(
    `UPDATE radacct SET acctsessiontime = acctsessiontime + 3600, acctupdatetime = acctupdatetime + interval '1 hour',
            acctoutputoctets = acctoutputoctets + $1 WHERE username LIKE 'user%' AND radacctid % 2 = $2`,
    [BYTES_PER_HOUR, half],
    { timeoutMs: PATIENT.deadlineMs },
  );
  await storeInterims(server, INTERIMS_PER_HOUR);
}
