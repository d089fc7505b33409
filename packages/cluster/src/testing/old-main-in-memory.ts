/**
 * An old main whose outside world is in memory. Node 1 took over from it, and its arbiter says so. It wrote 5632 bytes after that, and
 * has diverged.
 */
import type { Divergence, Promotion } from '@proxpanel/contracts/cluster/role-change';
import type { BodyOf } from '@proxpanel/contracts/api/endpoints';
import type { FoundRow, LostRow, LostRowList, MainsVersion } from '@proxpanel/contracts/cluster/lost-rows';
import { defaultClusterSettings } from '@proxpanel/contracts/cluster/settings';
import { rememberMainsPromotions } from '../observing/promotions.ts';
import type { FoundRows, MissingRows, ReadRowsOptions } from '../ports/lost-row-ports.ts';
import type { Membership } from '../ports/node-file.ts';
import { bootMs } from '../state/peer-contact.ts';
import { arbiterWith } from './secondary-in-memory.ts';
import { aServerInMemory } from './server-in-memory.ts';

export const AT = '2026-01-01T00:00:00.000Z';
export const promotion: Promotion = {
  promotion_id: 'a3f0c1de-0000-4000-8000-000000000002',
  term: 2,
  timeline: 2,
  fork_lsn: '0/3000000',
  node_id: 1,
  at: AT,
};
export const divergence: Divergence = {
  at: AT,
  code: 'past_fork',
  reason: 'It went on.',
  repair: 'rewind',
  own_term: 1,
  own_timeline: 1,
  own_last_lsn: '0/3001600',
  own_promotion_ids: [],
  main_node_id: 1,
  main_term: 2,
  main_promotion_ids: [promotion.promotion_id],
  fork_lsn: '0/3000000',
  bytes_past_fork: 5_632,
  rows_since_fork: [],
};
export const supersededFence = { kind: 'superseded', at: AT, reason: 'Superseded.', term: 2 } as const;
export const foundRow: FoundRow = {
  table: 'subscribers',
  act: 'created',
  at: null,
  by: null,
  old: { username: 'anna' },
  place: null,
  may_be_new: false,
};
export const nothingMissing: MissingRows = {
  vanished: 0,
  removedTables: 0,
  structure: 0,
  elsewhere: 0,
  leftOut: 0,
  accountingVanished: 0,
  accountingLeftOut: 0,
  shortened: 0,
  mayBeginEarlier: false,
  isStartRemoved: false,
  unreadable: null,
};

/** What the test decides, and what it can look at afterwards. */
function createWorld() {
  return {
    found: [foundRow] as readonly FoundRow[],
    missing: nothingMissing,
    /** Reading the rows fails with it. */
    fault: null as Error | null,
    versionOf: (_: FoundRow): MainsVersion | null => ({ act: 'created', main: null, is_changed_on_main: false }),
    /** What main was sent. */
    sent: [] as BodyOf<'takeLostRows'>[],
    rows: [] as LostRow[],
    lists: [] as LostRowList[],
    scripts: [] as string[],
    endScript: (_: number): void => undefined,
  };
}

/** Creates node 2. Its commits waited for node 1. */
export async function anOldMain(changes: Partial<Membership> = {}) {
  const server = await aServerInMemory({
    node_id: 2,
    term: 2,
    divergence,
    unproved: null,
    fence: supersededFence,
    settings: defaultClusterSettings,
    durability: { state: 'sync', node_ids: [1], since: AT },
    ...changes,
  } as Partial<Membership>);
  const { context, outside } = server;
  outside.arbiter = arbiterWith({}, { main: { nodeId: 1, term: 2, ttlMs: 1, grantedTtlMs: 1, leaseId: '7' } });
  Object.assign(context.memory.arbiter, { view: outside.arbiter, silent: false, heardMs: bootMs(context) });
  const said = { nodeId: 1, term: 2, timeline: 2, forks: [], promotions: [promotion], askedMs: 0 };
  rememberMainsPromotions(context, said);
  const world = createWorld();
  Object.assign(context, portsOf(world), {
    own: {
      ...context.own,
      runScripts: true,
      scriptDirectory: '/scripts',
      localApiUrl: 'http://127.0.0.1',
      postgresControl: { kind: 'pg_ctl', dataDirectory: '/data' },
    },
  });
  Object.assign(context.replication, { databaseBytes: () => Promise.resolve(1) });
  for (const member of server.members.values())
    member.answers['takeLostRows'] = (body: BodyOf<'takeLostRows'>) => {
      world.sent.push(body);
      return { versions: body.rows.flatMap((row) => world.versionOf(row) ?? []) };
    };
  outside.database = { ...outside.database, versionNum: 170_000, dataDirectory: '/data' };
  outside.seeDatabase('recovery');
  return { server, context, world, [Symbol.asyncDispose]: () => server[Symbol.asyncDispose]() };
}

function portsOf(world: ReturnType<typeof createWorld>) {
  return {
    seal: { prove: (_: string, secret: string) => `code of ${secret}, which is long` },
    lostRowFiles: {
      list: () => world.lists,
      begin: () => Promise.resolve(void (world.rows = [])),
      append: (_: string, rows: readonly LostRow[]) => Promise.resolve(void world.rows.push(...rows)),
      finish: (list: LostRowList) => Promise.resolve(void world.lists.push(list)),
    },
    lostRows: {
      read: async ({ take }: ReadRowsOptions): Promise<FoundRows> => {
        if (world.fault !== null) throw world.fault;
        await take(world.found, 7);
        const names = ['nas', ...new Set(world.found.map(({ table }) => table))];
        const tables = names.map((name) => ({ name, sql_name: name, columns: [] }));
        return { tables, forkedAt: null, missing: world.missing };
      },
    },
    host: {
      writeScript: (name: string) => Promise.resolve(`/scripts/${name}`),
      runScript: (path: string) => {
        world.scripts.push(path);
        return new Promise<number>((resolve) => {
          world.endScript = resolve;
        });
      },
    },
  };
}
