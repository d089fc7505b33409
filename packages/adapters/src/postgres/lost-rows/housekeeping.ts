/** Reads the marks by which a list recognises the work of retention and the build of the session index (docs/safety.md#retention). */
import { onlyRow, type Session } from '../connections/session.ts';
import type { CatalogRow, Housekeeping } from '../formats/housekeeping-changes.ts';
import { unlessTableMissing } from '../connections/before-migration.ts';
import { SESSION_INDEX } from '../retention/session-index.ts';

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
