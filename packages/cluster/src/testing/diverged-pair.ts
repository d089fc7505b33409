/** Main (node 1) and a diverged old main (node 2), both in memory. Each has rows that the other lacks. */
import type { LostRowList, StoredRow } from '@proxpanel/contracts/cluster/lost-rows';
import { memberAnswers } from '../member-api/answer-member.ts';
import { observeReplication } from '../observing/observe-replication.ts';
import { probePeers } from '../peers/probe-peers.ts';
import type { LostRowFilesPort, MissingRows, ReadRowsOptions } from '../ports/lost-row-ports.ts';
import type { Membership } from '../ports/node-file.ts';
import { keepLostRows } from '../replication/lost-rows/keep-lost-rows.ts';
import { changeMembership } from '../state/change-membership.ts';
import { goBack } from '../switchover/go-back/go-back.ts';
import { divergence, foundRow, nothingMissing, promotion, supersededFence } from './old-main-in-memory.ts';
import { lastOperation, twoServersInMemory, type Server } from './two-servers.ts';

const ROUTES = ['prepareGoBack', 'takeComparedRows', 'takeLostRows', 'noteHold'] as const;

type Listing = Partial<MissingRows> & { readonly usesJournal?: boolean };

export type DivergedPair = Awaited<ReturnType<typeof aDivergedPair>>;

export async function aDivergedPair() {
  const pair = await twoServersInMemory({
    membership: { term: 2 },
    main: { countRowsSince: () => [], receivedHistory: () => historyOf(2, '0/3000000') },
    second: { timelineHistory: () => historyOf(2, '0/3000028') },
  });
  const { main, second: old } = pair;
  const world = {
    /** The rows in the old main's table of members. */
    nodes: [1, 2].map((id) => ({ id, removed_at: null as string | null })),
    /** The lists of which main has added a row. */
    addedFrom: [] as string[],
    /** What happens while main reads its rows: in the trial, and then for the last list. */
    whileListing: [] as (((signal: AbortSignal) => Promise<Listing | undefined>) | undefined)[],
  };
  const addPorts = listPorts(world.addedFrom, async (signal) => world.whileListing.shift()?.(signal));
  const addOldPorts = listPorts([], async () => undefined);
  const equip = (): void => {
    addPorts(main);
    addOldPorts(old);
    // No WAL flows, so main does not see the row of the old main's promotion.
    Object.assign(main.context.rows, { listPromotions: async () => [promotion] });
    Object.assign(old.context.rows, { listNodes: async () => world.nodes });
  };
  equip();
  addRoutes(main, old, [1, 2]);
  addRoutes(old, main, [2, 1]);
  await patchMembership(main, { promotions: [promotion] });
  await patchMembership(old, {
    divergence: { ...divergence, own_last_lsn: '0/3000028' },
    fence: supersededFence,
    attached: null,
  });
  old.outside.positions = { ...old.outside.positions, receiver: null };
  await observeReplication(old.context);
  await probePeers(old.context, old.context.ending);
  const list = (await keepLostRows(old.context, old.context.ending)) as LostRowList;
  const begin = (confirm = 'Node 2', acceptGap?: string) =>
    goBack(main.context, list.id, { confirm, accept_gap: acceptGap }, 'rania');
  /** Returns main's operation when it has ended on both servers. */
  const finish = async () => {
    while ([main, old].some(({ context }) => context.lock.running() !== null)) await main.clock.runFor(500);
    return lastOperation(main);
  };
  return Object.assign(pair, { old, world, list, equip, begin, finish, goBack: () => begin().then(finish) });
}

export async function patchMembership({ context }: Server, changes: Partial<Membership>): Promise<void> {
  await changeMembership(context, (now) => ({ ...now, ...changes }) as Membership);
}

function historyOf(timeline: number, forkLsn: string) {
  return { timeline, forks: [{ timeline: 1, left_at_lsn: forkLsn }] };
}

function addRoutes(from: Server, to: Server, [nodeId, toId]: readonly [number, number]): void {
  const answers = from.members.get(toId)?.answers ?? {};
  for (const name of ROUTES) {
    answers[name] = (body: never) => memberAnswers[name](to.context, { body, peer: { nodeId } } as never);
  }
}

/** Returns a function that gives these ports to a server, also after its restart. */
function listPorts(addedFrom: readonly string[], onRead: (signal: AbortSignal) => Promise<Listing | undefined>) {
  const ports = {
    lostRowFiles: listFiles(),
    comparedRowFiles: listFiles(),
    addedRows: { list: (id: string) => addedFrom.filter((each) => each === id) },
    lostRows: {
      compare: async () => [{ act: 'created', main: null, is_changed_on_main: false }],
      async read({ take, signal }: ReadRowsOptions) {
        const { usesJournal, ...missing } = { ...nothingMissing, ...(await onRead(signal)) };
        await take([foundRow], 7);
        return {
          tables: [{ name: foundRow.table, sql_name: foundRow.table, columns: [] }],
          forkedAt: null,
          missing,
          usesJournal,
        };
      },
    },
  };
  return ({ context }: Server): void => void Object.assign(context, ports);
}

function listFiles(): LostRowFilesPort {
  const lists = new Map<string, LostRowList>();
  const rows = new Map<string, StoredRow[]>();
  return {
    list: () => [...lists.values()].reverse(),
    begin: async (id) => void rows.set(id, []),
    append: async (id, more) => void rows.get(id)?.push(...more),
    finish: async (list) => void lists.set(list.id, list),
    remove: async (id) => void lists.delete(id),
    async *rows(id) {
      yield rows.get(id) ?? [];
    },
  };
}
