/** Leaves out what retention and the build of the session index have changed, which is no loss (docs/safety.md#retention). */
import type { RowChange, WalChanges } from './wal-changes.ts';

export interface Housekeeping {
  /** The file of `cluster_housekeeping`. null: the database is from before its migration. */
  readonly markFile: number | null;
  readonly droppedIndexFile: number | null;
  /** The rows in PostgreSQL's catalog that describe the session index. */
  readonly indexRows: readonly CatalogRow[];
}

export interface CatalogRow {
  readonly file: number;
  readonly page: number;
  readonly item: number;
  readonly xid: number;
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
