import type { ReplyOf } from '@proxpanel/contracts/api/endpoints';
import { useState } from 'react';
import { isRowChanged } from './faults.ts';
import { useApiQuery } from './use-api-query.ts';

export type SettingsRow = ReplyOf<'readPanelSettings'>;

/** Returns the panel's currency as ISO 4217 code. '' until it is loaded. */
export function useCurrency(): string {
  return useApiQuery('readPanelSettings').data?.settings.currency ?? '';
}

interface FormCurrency {
  /** '' until it is loaded. */
  currency: string;
  /** Runs the write with the query that names this currency. */
  send: <Reply>(write: (query: { expected_currency: string }) => Promise<Reply>) => Promise<Reply>;
}

/**
 * Returns the currency of a form with an amount. It changes only after the server has refused it. Otherwise a typed amount would get
 * another meaning unnoticed, and the repeat of a write that may have been saved would count as a new write.
 */
export function useFormCurrency(): FormCurrency {
  const present = useCurrency();
  const [shown, setShown] = useState({ currency: present, isRefused: false });
  if (present !== shown.currency && (shown.currency === '' || shown.isRefused)) {
    setShown({ currency: present, isRefused: false });
  }
  return {
    currency: shown.currency,
    send: (write) =>
      write({ expected_currency: shown.currency }).catch((error: unknown) => {
        if (error instanceof Error && isRowChanged(error)) setShown({ ...shown, isRefused: true });
        throw error;
      }),
  };
}
