import type { Reseller } from '@proxpanel/contracts/panel/resellers';
import { moneyText } from '../../../ui/format.ts';

/** Returns the balance in the present currency, and then those in former ones. */
export function balanceTexts({ balance_minor, currency = '', other_balances: others = [] }: Reseller): string[] {
  return [{ balance_minor, currency }, ...others].map((each) => moneyText(each.balance_minor, each.currency));
}
