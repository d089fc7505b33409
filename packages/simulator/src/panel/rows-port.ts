/** The cluster's tables in the simulated PostgreSQL. A write is a record of the WAL, so the standbys get it with everything else. */
import type { ClusterRows, ClusterRowsPort } from '@proxpanel/cluster/ports/ports';
import { Fault } from '@proxpanel/contracts/fault';
import type { ClusterTables } from '../postgres/cluster-tables.ts';
import type { Postgres } from '../postgres/postgres.ts';
import { localCallMs, NODE_ID_STEP, type Server, type World } from '../world/world.ts';
import type { PanelProcess } from './panel-process.ts';
import { requireUp } from './replication-port.ts';

type Change = (tables: ClusterTables) => ClusterTables;

const NO_CLUSTER = { config: null, nodes: [], members: [], promotions: [], rotations: [], checklists: [] };

/** Where the rows are read and changed: in the database, or in a transaction that has not ended. */
interface Store {
  read<Answer>(look: (tables: ClusterTables) => Answer): Promise<Answer>;
  change(change: Change): Promise<void>;
}

export function createRowsPort(world: World, { postgres, machine }: Server, process: PanelProcess): ClusterRowsPort {
  const ask = <Answer>(answer: () => Answer): Promise<Answer> =>
    process.ask(localCallMs(world), () => {
      requireUp(postgres);
      return answer();
    });
  const nowText = (): string => new Date(machine.wallMs()).toISOString();
  const database: Store = {
    read: (look) => ask(() => look(postgres.replayed.tables)),
    change: (change) => ask(() => commit(postgres, [change])),
  };
  return {
    ...rowsOf(database, nowText),
    async transaction(work) {
      const begun = await ask(() => ({ tables: postgres.replayed.tables, incarnation: postgres.incarnation }));
      const changes: Change[] = [];
      let draft = begun.tables;
      const result = await work(
        rowsOf(
          {
            read: (look) => ask(() => look(draft)),
            change: (change) =>
              ask(() => {
                requireWritable(postgres);
                draft = change(draft);
                changes.push(change);
              }),
          },
          nowText,
        ),
      );
      await ask(() => {
        if (postgres.incarnation !== begun.incarnation) throw new Fault('DATABASE_DOWN', 'The connection was lost.');
        if (changes.length > 0) commit(postgres, changes);
      });
      return result;
    },
    skipInvoiceNumbers: () => Promise.reject(new Error('Only the news read events here, so no failover is found.')),
    listEvents: () => Promise.resolve({ events: [], next_before: null }),
  };
}

export function listStoredEvents(
  postgres: Postgres,
  { type, node, from = '', limit }: Parameters<ClusterRowsPort['listEvents']>[0],
): Awaited<ReturnType<ClusterRowsPort['listEvents']>> {
  requireUp(postgres);
  const found = (postgres.replayed.tables.events ?? []).filter(
    (event) => event.type === type && (node === undefined || event.node_id === node) && event.at >= from,
  );
  return { events: found.toReversed().slice(0, limit), next_before: null };
}

export function requireWritable({ isInRecovery }: Postgres): void {
  if (isInRecovery) throw new Fault('READ_ONLY', 'The database is read-only.');
}

function commit(postgres: Postgres, changes: readonly Change[]): void {
  requireWritable(postgres);
  postgres.write(changes.reduce((tables, change) => change(tables), postgres.end.tables));
}

/** Returns the rows in which `next` replaces the row with the same key, or is added. */
function upsert<Row>(rows: readonly Row[], next: Row, keyOf: (row: Row) => unknown): Row[] {
  return [...rows.filter((row) => keyOf(row) !== keyOf(next)), next];
}

function rowsOf({ read, change }: Store, nowText: () => string): ClusterRows {
  return {
    readConfig: () => read(({ config }) => config),
    listNodes: () => read(({ nodes }) => [...nodes]),
    writeConfig: (config) => change((tables) => ({ ...tables, config })),
    patchConfig: (patch) =>
      change((tables) => {
        if (tables.config === null) throw new Fault('NOT_CONFIGURED', 'The database holds no cluster.');
        return { ...tables, config: { ...tables.config, ...patch } };
      }),
    async insertNode(node) {
      const lastId = await read(({ lastNodeId }) => lastNodeId);
      const id = Math.ceil(lastId / NODE_ID_STEP) * NODE_ID_STEP + Number(node.address.at(-1));
      const row = { ...node, id, last_heartbeat_at: null, slot_name: null, removed_at: null, joined_at: nowText() };
      await change((tables) => ({ ...tables, nodes: [...tables.nodes, row], lastNodeId: id }));
      return row;
    },
    patchNode: (id, patch) =>
      change((tables) => {
        if (!tables.nodes.some((node) => node.id === id))
          throw new Fault('NODE_UNKNOWN', `There is no node ${String(id)}.`);
        return { ...tables, nodes: tables.nodes.map((node) => (node.id === id ? { ...node, ...patch } : node)) };
      }),
    clearCluster: () => change((tables) => ({ ...tables, ...NO_CLUSTER })),
    moveHeartbeatUrl: () => change((tables) => tables),
    appendEvents: (events) => change((tables) => ({ ...tables, events: [...(tables.events ?? []), ...events] })),
    insertPromotion: (promotion) =>
      change((tables) => {
        const isThere = tables.promotions.some(({ promotion_id: id }) => id === promotion.promotion_id);
        return isThere ? tables : { ...tables, promotions: [...tables.promotions, promotion] };
      }),
    listPromotions: () => read(({ promotions }) => [...promotions]),
    listMembers: () => read(({ members }) => [...members]),
    saveMember: (row) =>
      change((tables) => ({ ...tables, members: upsert(tables.members, row, ({ node_id: id }) => id) })),
    openLogins: () => Promise.resolve(),
    lockLogins: () => Promise.resolve([]),
    newestRotation: () => read(({ rotations }) => rotations.at(-1) ?? null),
    saveRotation: (row) =>
      change((tables) => ({
        ...tables,
        rotations: upsert(tables.rotations, row, ({ term, number }) => `${String(term)} ${String(number)}`),
      })),
    newestChecklist: () => read(({ checklists }) => checklists.at(-1) ?? null),
    findChecklist: (id) => read(({ checklists }) => checklists.find(({ promotion_id: its }) => its === id) ?? null),
    saveChecklist: (checklist) =>
      change((tables) => ({
        ...tables,
        checklists: upsert(tables.checklists, checklist, ({ promotion_id: id }) => id),
      })),
  };
}
