import { useApiQuery } from '../../../api/use-api-query.ts';

/** Reads one row of a list. */
export function useListedRow(listId: string | undefined, number: number | undefined) {
  const page = useApiQuery('lostRows', {
    params: { id: listId ?? '' },
    query: { after: number ?? 0, limit: 1 },
    enabled: listId !== undefined && number !== undefined,
  });
  return { page, row: page.data?.rows.find((row) => row.number === number) };
}
