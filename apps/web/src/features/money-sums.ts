/** Sums of money. Amounts in two currencies are never added. */
import { moneyText } from '../ui/format.ts';

export interface Money {
  readonly amount_minor: number;
  /** Missing: the company's present one. */
  readonly currency?: string | undefined;
}

/** Returns the sum in each currency: "€12.50 · $3.00". */
export function sumsText(amounts: readonly Money[], present: string): string {
  const sums = [...Map.groupBy(amounts, ({ currency = present }) => currency)].map(([currency, own]) =>
    moneyText(
      own.reduce((sum, { amount_minor: amount }) => sum + amount, 0),
      currency,
    ),
  );
  return sums.join(' · ');
}
