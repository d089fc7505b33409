/** Recognises what retention and the build of the session index have changed, which is no loss (docs/safety.md#retention). */
import { onlyRow, type Session } from '../connections/session.ts';
import type { RowChange, WalChanges } from '../formats/wal-changes.ts';
import { unlessTableMissing } from '../connections/before-migration.ts';
import { SESSION_INDEX } from '../retention/session-index.ts';

export interface Housekeeping {
  /** The file of `cluster_housekeeping`. null: the database is from before its migration. */
  readonly markFile: number | null;
  readonly droppedIndexFile: number | null;
  /** The rows in PostgreSQL's catalog that describe the session index. */
  readonly indexRows: readonly CatalogRow[];
}

interface CatalogRow {
  readonly file: number;
  readonly page: number;
  readonly item: number;
  readonly xid: number;
}

const INDEX_ROWS_SQL = `
  SELECT pg_relation_filenode(tableoid)::bigint AS file, (ctid::text::point)[0] AS page, (ctid::text::point)[1] AS item,
         xmin::text::bigint AS xid
    FROM (SELECT tableoid, ctid, xmin FROM pg_class WHERE oid = to_regclass($1)
          UNION ALL SELECT tableoid, ctid, xmin FROM pg_index WHERE indexrelid = to_regclass($1)
          UNION ALL SELECT tableoid, ctid, xmin FROM pg_attribute WHERE attrelid = to_regclass($1)
          UNION ALL SELECT tableoid, ctid, xmin FROM pg_depend WHERE classid = 'pg_class'::regclass AND objid = to_regclass($1)
         ) AS described (tableoid, ctid, xmin)`;

const FILES_SQL = `
  SELECT pg_relation_filenode('cluster_housekeeping')::bigint AS "markFile",
         (SELECT dropped_index_file FROM cluster_housekeeping) AS "droppedIndexFile"`;

export async function readHousekeeping(session: Pick<Session, 'query'>): Promise<Housekeeping> {
  const files = session.query<Omit<Housekeeping, 'indexRows'>>(FILES_SQL);
  return {
    ...onlyRow(await unlessTableMissing(files, [{ markFile: null, droppedIndexFile: null }])),
    indexRows: await session.query<CatalogRow>(INDEX_ROWS_SQL, [SESSION_INDEX]),
  };
}

/** @param catalogs the files of PostgreSQL's catalog. */
export function withoutHousekeeping(
  found: WalChanges,
  { droppedIndexFile, indexRows }: Housekeeping,
  catalogs: ReadonlySet<number>,
): WalChanges {
  const drop = found.removedFiles.find(({ file }) => file === droppedIndexFile);
  const isOwn = ({ file, place, xid, commit }: RowChange): boolean => {
    if (place === null) return catalogs.has(file) ? commit.xid === drop?.xid : found.markedXids.has(commit.xid);
    return indexRows.some(
      (row) => row.file === file && row.xid === xid && row.page === place.page && row.item === (place.item ?? row.item),
    );
  };
  return {
    ...found,
    changes: found.changes.filter((change) => !isOwn(change)),
    removedFiles: found.removedFiles.filter((each) => each !== drop),
  };
}
