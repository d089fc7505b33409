/** The resellers' balances, one for each currency (docs/panel.md#a-resellers-balance). */
import { sql } from 'kysely';
import type { Reseller } from '@proxpanel/contracts/panel/resellers';
import type { DatabasePool } from '../connections/pool.ts';
import { currencyOf, readCurrency } from './currency.ts';

type Balances = Pick<Reseller, 'balance_minor' | 'currency' | 'other_balances'>;

export async function withBalances<Row extends { readonly id: number }>(
  db: DatabasePool['db'],
  resellers: readonly Row[],
): Promise<(Row & Balances)[]> {
  const { rows } = await sql<{ reseller_id: number; currency: string; balance_minor: number }>`
    SELECT reseller_id, ${await currencyOf(db, 'reseller_transactions')} AS currency, sum(amount_minor)::bigint AS balance_minor
      FROM reseller_transactions WHERE reseller_id = ANY (${resellers.map(({ id }) => id)}::integer[])
     GROUP BY 1, 2 HAVING sum(amount_minor) <> 0 ORDER BY 2`.execute(db);
  const present = await readCurrency(db);
  const byReseller = Map.groupBy(rows, (row) => row.reseller_id);
  return resellers.map((reseller) => {
    const own = (byReseller.get(reseller.id) ?? []).map(({ currency, balance_minor }) => ({ currency, balance_minor }));
    return {
      ...reseller,
      balance_minor: own.find(({ currency }) => currency === present)?.balance_minor ?? 0,
      currency: present,
      other_balances: own.filter(({ currency }) => currency !== present),
    };
  });
}
