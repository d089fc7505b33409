/** The words for bulk actions and undos that the dialogs and the audit log share. */
import { plural, t } from '@lingui/core/macro';
import { MAX_BULK_IDS, type BulkActionBody } from '@proxpanel/contracts/panel/bulk-actions';
import type { UndoReply } from '@proxpanel/contracts/panel/undo';
import { countText } from '../../ui/format.ts';
import { subscribersText } from '../cluster/words.ts';

export type BulkAction = BulkActionBody['action'];

/** A bulk action as the audit log records it. */
export interface BulkDeed {
  readonly action: BulkAction;
  readonly days?: number;
  readonly service_name?: string;
  /** null: no reseller. */
  readonly reseller_name?: string | null;
}

export const tooManyText = (): string =>
  t`A bulk action takes at most ${{ count: countText(MAX_BULK_IDS) }} subscribers. Choose fewer.`;

export const daysText = (days: number): string => plural(days, { one: '# day', other: '# days' });

export function plannedText(deed: BulkDeed, changed: number): string {
  const subscribers = subscribersText(changed);
  const name = deed.service_name ?? deed.reseller_name ?? '';
  const texts: Record<BulkAction, string> = {
    add_days: t`Adds ${{ days: daysText(deed.days ?? 0) }} to ${subscribers}.`,
    renew: t`Renews ${subscribers}.`,
    enable: t`Enables ${subscribers}.`,
    disable: t`Disables ${subscribers}.`,
    set_service: t`Moves ${subscribers} to the service ${name}.`,
    set_reseller:
      deed.reseller_name === null
        ? t`Leaves ${subscribers} without a reseller.`
        : t`Moves ${subscribers} to the reseller ${name}.`,
    delete: t`Removes ${subscribers}.`,
  };
  return texts[deed.action];
}

/** undefined: an action of a newer server. */
export function doneText(deed: BulkDeed, changed: number): string | undefined {
  const subscribers = subscribersText(changed);
  const name = deed.service_name ?? deed.reseller_name ?? '';
  const texts: Record<BulkAction, string> = {
    add_days: t`Added ${{ days: daysText(deed.days ?? 0) }} to ${subscribers}`,
    renew: t`Renewed ${subscribers}`,
    enable: t`Enabled ${{ record: subscribers }}`,
    disable: t`Disabled ${{ record: subscribers }}`,
    set_service: t`Moved ${subscribers} to the service ${name}`,
    set_reseller:
      deed.reseller_name === null
        ? t`Left ${subscribers} without a reseller`
        : t`Moved ${subscribers} to the reseller ${name}`,
    delete: t`Removed ${{ record: subscribers }}`,
  };
  return texts[deed.action];
}

/** Returns the text of each count that is not zero. */
export function countedTexts(parts: readonly (readonly [count: number, text: (count: string) => string])[]): string[] {
  return parts.flatMap(([count, text]) => (count > 0 ? [text(countText(count))] : []));
}

export function undoneTexts(counts: Pick<UndoReply['counts'], 'reverted' | 'restored' | 'removed'>): string[] {
  return countedTexts([
    [counts.reverted, (count) => t`${count} changed back`],
    [counts.restored, (count) => t`${count} brought back`],
    [counts.removed, (count) => t`${count} removed`],
  ]);
}
