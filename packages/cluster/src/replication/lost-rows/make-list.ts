/** Lists the rows that this server has written since a fork. Another server adds its own versions, and keeps the list too. */
import { Fault } from '@proxpanel/contracts/fault';
import { MERGED_TABLES } from '@proxpanel/contracts/cluster/lost-row-kinds';
import type { FoundRow, LostRowList, MainsVersion, StoredRow } from '@proxpanel/contracts/cluster/lost-rows';
import type { Reason } from '@proxpanel/contracts/primitives';
import type { Peer } from '@proxpanel/contracts/cluster/peer';
import { lsnDistanceBytes, parseLsn } from '@proxpanel/failover/replication/lsn';
import type { CompareJournals, LostRowFilesPort, MissingRows, ReadRowsOptions } from '../../ports/lost-row-ports.ts';
import type { Membership } from '../../ports/node-file.ts';
import { targetOf } from '../../state/membership.ts';
import type { ReplicationContext } from '../context.ts';
import { asLostRow, createRowCounter, withoutPrivateFields } from './lost-row.ts';

const PART_TIMEOUT_MS = 30_000;
/** Another server reads at most 256 kB. */
const PART_BYTES = 200_000;
const PART_ROWS = 200;
/** A list's file may have 500 MB. RADIUS' rows leave a part of that to the others. */
const MAX_ACCOUNTING_BYTES = 350_000_000;

export interface ListOrder {
  readonly other: Peer;
  /** Only for main's last list in going back: the operation's id. Its rows may be added later, so it has their passwords. */
  readonly operationId?: string;
  /** Where the other server takes the rows. */
  readonly route: 'takeLostRows' | 'takeComparedRows';
  readonly files: LostRowFilesPort;
  readonly read: Omit<ReadRowsOptions, 'hide' | 'take'>;
  readonly head: Pick<LostRowList, 'fork_lsn' | 'last_lsn' | 'is_gap_accepted'>;
  readonly gapsOf: (missing: MissingRows, unknownRows: number) => Reason[];
}

/** @throws Fault of the database, of the disk, or of the other server. Then there is no list. */
export async function makeList(
  context: ReplicationContext,
  membership: Membership,
  order: ListOrder,
): Promise<LostRowList> {
  const { files } = order;
  const id = order.operationId ?? context.random.uuid();
  const counter = createRowCounter();
  const send = createSender(context, membership, id, order);
  const accounting = createAccountingBudget();
  const fork = { nextXid: 0 };
  await files.begin(id);
  const { tables, missing, forkedAt, usesJournal } = await context.lostRows.read({
    ...order.read,
    compareJournals: (body) => askForJournal(context, membership, order, body),
    hide: (secret) => codeOfSecret(context, membership, secret),
    async take(found, nextXid) {
      fork.nextXid = nextXid;
      // Nobody adds the rows of a comparison, so they need no passwords and no keys.
      const mayBeAdded = order.route === 'takeLostRows' || order.operationId !== undefined;
      const needed = mayBeAdded ? found : found.map(withoutPrivateFields);
      for (const part of partsOf(needed.filter(accounting.admits))) {
        const versions = await send({ rows: part, next_xid: nextXid, list: null });
        const rows = part.map((row, index) => lostRowOf(row, versions[index]));
        for (const [index, row] of part.entries()) counter.add(row, rows[index] ?? null);
        await files.append(
          id,
          rows.filter((row) => row !== null),
        );
      }
    },
  });
  const accountingLeftOut = missing.accountingLeftOut + accounting.leftOut();
  const list: LostRowList = {
    id,
    node_id: membership.node_id,
    node_name: membership.display_name,
    ...order.head,
    bytes: lsnDistanceBytes(parseLsn(order.head.last_lsn), order.read.fork),
    made_at: new Date(context.clock.nowMs()).toISOString(),
    ...(forkedAt === null ? {} : { forked_at: forkedAt }),
    ...(fork.nextXid === 0 ? {} : { next_xid: fork.nextXid }),
    cluster_id: membership.cluster_id,
    ...(usesJournal === true ? { uses_journal: true } : {}),
    tables: counter.tables(tables),
    gaps: order.gapsOf({ ...missing, accountingLeftOut }, counter.unknownRows()),
  };
  // The other server has the list first. If this server stops before it has written its own, it makes a new one.
  await send({ rows: [], next_xid: 0, list });
  await files.finish(list, context.memory.openListIds);
  return list;
}

async function askForJournal(
  { peers, log, memory }: ReplicationContext,
  membership: Membership,
  { other, read }: ListOrder,
  body: Parameters<CompareJournals>[0],
): ReturnType<CompareJournals> {
  try {
    const options = { timeoutMs: PART_TIMEOUT_MS, signal: read.signal };
    return (await peers.call('compareJournals', targetOf(membership, other), body, options)).body;
  } catch (error) {
    // An older panel does not know this call, so it does not sign its refusal.
    const mayBeOlder = body.range !== null && memory.probes.get(other.node_id)?.reply?.offers_journal !== true;
    if (!mayBeOlder || !(error instanceof Fault) || error.code !== 'BAD_REPLY') throw error;
    log.info(
      { node_id: other.node_id },
      'the other server offers no change journal, so all rows are read from the WAL',
    );
    return { range: null, missing_ids: [] };
  }
}

function createAccountingBudget() {
  let [bytes, leftOut] = [0, 0];
  return {
    admits: (row: FoundRow): boolean => {
      if (!MERGED_TABLES.includes(row.table)) return true;
      // The other server's version will be about as long.
      bytes += 2 * JSON.stringify(row).length;
      leftOut += Number(bytes > MAX_ACCOUNTING_BYTES);
      return leftOut === 0;
    },
    leftOut: () => leftOut,
  };
}

/** Returns what a list shows in place of a secret. */
export function codeOfSecret({ seal }: ReplicationContext, membership: Membership, secret: string): string {
  return seal.prove(membership.secret, secret).slice(0, 12);
}

function lostRowOf(found: FoundRow, version: MainsVersion | undefined): StoredRow | null {
  if (version === undefined)
    throw new Fault('BAD_REPLY', 'The other server has answered for fewer rows than it was sent.');
  return asLostRow(found, version);
}

interface Part {
  readonly rows: FoundRow[];
  readonly next_xid: number;
  readonly list: LostRowList | null;
}

function createSender(
  context: ReplicationContext,
  membership: Membership,
  id: string,
  { other, route, read }: ListOrder,
) {
  let isFirst = true;
  return async (part: Part): Promise<readonly MainsVersion[]> => {
    const body = { list_id: id, is_first: isFirst, ...part };
    isFirst = false;
    const options = { timeoutMs: PART_TIMEOUT_MS, signal: read.signal };
    return (await context.peers.call(route, targetOf(membership, other), body, options)).body.versions;
  };
}

function* partsOf(rows: readonly FoundRow[]): Generator<FoundRow[]> {
  let part: FoundRow[] = [];
  let bytes = 0;
  for (const row of rows) {
    const more = Buffer.byteLength(JSON.stringify(row));
    if (part.length === PART_ROWS || (part.length > 0 && bytes + more > PART_BYTES)) {
      yield part;
      [part, bytes] = [[], 0];
    }
    part.push(row);
    bytes += more;
  }
  if (part.length > 0) yield part;
}
