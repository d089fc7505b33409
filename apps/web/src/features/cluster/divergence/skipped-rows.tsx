import { t } from '@lingui/core/macro';
import {
  SUSPECTED_DUPLICATE,
  UNIQUE_NAMES,
  type AddAllResult,
  type LostRowList,
} from '@proxpanel/contracts/cluster/lost-rows';
import { useState } from 'react';
import { notLoaded } from '../../../api/not-loaded.ts';
import { saidText } from '../../../api/said.ts';
import { useApiQuery } from '../../../api/use-api-query.ts';
import { Button } from '../../../ui/button.tsx';
import { countText } from '../../../ui/format.ts';
import { NotLoaded } from '../../../ui/loaded.tsx';
import { Said } from '../said.tsx';
import { thingsIn } from '../table-words.ts';
import { AddRowDialog } from './add-row-dialog.tsx';

type Skipped = AddAllResult['skipped'][number];

/** Names the rows that "Add all" skips, and lets the admin decide each one. */
export function SkippedRows({ list, skipped, count }: { list: LostRowList; skipped: Skipped[]; count: number }) {
  const [chosen, choose] = useState<Skipped | null>(null);
  return (
    <>
      {count === 0 ? null : (
        <div>
          <p className="font-medium">{t`Skipped: ${{ count: countText(count) }}`}</p>
          <ul tabIndex={0} className="max-h-60 overflow-y-auto text-sm">
            {skipped.map((row) => (
              <li key={row.number} className="flex items-center justify-between gap-3 py-0.5">
                <span className="min-w-0 wrap-anywhere">
                  <bdi className="font-medium">{row.name}</bdi> ({thingsIn(row.table)}): <Said of={row.reason} />
                </span>
                <Button
                  compact
                  className="shrink-0"
                  onClick={() => {
                    choose(row);
                  }}
                >
                  {t`Decide…`} <span className="sr-only">{row.name ?? thingsIn(row.table)}</span>
                </Button>
              </li>
            ))}
            {count > skipped.length ? <li>…</li> : null}
          </ul>
        </div>
      )}
      {chosen === null ? null : (
        <SkippedRowDialog
          key={chosen.number}
          list={list}
          skipped={chosen}
          onClose={() => {
            choose(null);
          }}
        />
      )}
    </>
  );
}

function SkippedRowDialog({ list, skipped, onClose }: { list: LostRowList; skipped: Skipped; onClose: () => void }) {
  const page = useApiQuery('lostRows', { params: { id: list.id }, query: { after: skipped.number, limit: 1 } });
  const row = page.data?.rows.find(({ number }) => number === skipped.number);
  const table = list.tables.find(({ name }) => name === skipped.table);
  if (row === undefined || table === undefined) return <NotLoaded {...notLoaded(page)} skeleton={null} />;
  const { code } = skipped.reason;
  const hasNamesake =
    code === 'DUPLICATE' && row.act === 'created' && row.earlier !== undefined && UNIQUE_NAMES.has(row.table);
  const suspicion = code === SUSPECTED_DUPLICATE || hasNamesake ? saidText(skipped.reason) : null;
  return (
    <AddRowDialog list={list} table={table} row={row} name={skipped.name} suspicion={suspicion} onClose={onClose} />
  );
}
