/** Converts the changes of an audit row, or of a row of an old main, into readable text. */
import { t } from '@lingui/core/macro';
import { leftToRight } from '../stores/language.ts';
import { bytesText, countText, dateTimeText, moneyText, speedText } from '../ui/format.ts';
import { typedText } from '../ui/typed-text.ts';
import { fieldWord, secretWord, valueWord } from './field-words.ts';

const TIME = /^\d{4}-\d\d-\d\dT[\d:.]+Z$/;

/** Not ids or ports, which get no separators. */
const COUNT = /(^|_)(value|limit|days|seconds|count|added|updated|rows_to_delete|invoices|payments)$/;

const isEmpty = (value: unknown): boolean => value === null || value === undefined || value === '';

/** Without a `currency`, an amount of money is a bare number. */
export function valueText(field: string, value: unknown, currency = ''): string {
  if (field === 'expires_at' && value === null) return t`never`;
  if (isEmpty(value)) return t`nothing`;
  if (typeof value === 'boolean') return value ? t`yes` : t`no`;
  // In an entry about an old main's row, an amount is a text.
  if (field.endsWith('_minor') && Number.isFinite(Number(value))) return moneyText(Number(value), currency);
  if (typeof value === 'number') {
    if (field.endsWith('_kbps')) return speedText(value);
    if (field.endsWith('_bytes')) return bytesText(value);
    if (COUNT.test(field)) return countText(value);
  }
  if (typeof value !== 'string') return leftToRight(JSON.stringify(value));
  return TIME.test(value) ? dateTimeText(value) : (valueWord(field, value) ?? `“${typedText(value)}”`);
}

/** Returns one line for each changed field, with its old and new value if both are known. Secrets appear without values. */
export function changeTexts(changes: Readonly<Record<string, unknown>>, currency?: string): string[] {
  return Object.entries(changes)
    .filter(([, change]) => !isEmpty(change))
    .map(([field, change]) => {
      const name = fieldWord(field);
      if (Array.isArray(change) && change.length === 2)
        return t`${name}: ${{ before: valueText(field, change[0], currency) }} → ${{ after: valueText(field, change[1], currency) }}`;
      // For a secret, the value is only a word, such as "changed" or "set".
      const isSecret = change === 'changed' || change === 'set';
      return t`${name}: ${{ value: isSecret ? secretWord(change) : valueText(field, change, currency) }}`;
    });
}
