/** What a bulk action would do, and what it has done. */
import { t } from '@lingui/core/macro';
import type { BulkActionReply, BulkCounts, BulkExample } from '@proxpanel/contracts/panel/bulk-actions';
import { Banner } from '../../../../ui/banner.tsx';
import { Table, type Column } from '../../../../ui/table.tsx';
import { valueText } from '../../../change-text.ts';
import { Lines, Section, Username } from './report-parts.tsx';
import { UndoLink } from '../../undo-link.tsx';
import { countedTexts, doneText, plannedText, type BulkAction, type BulkDeed } from '../../mass-change-words.ts';

type Values = BulkExample['before'];

function leftAloneTexts(counts: BulkCounts): string[] {
  return countedTexts([
    [counts.never_expires, (count) => t`Left alone because they never expire: ${count}`],
    [counts.without_service, (count) => t`Left alone because they have no service: ${count}`],
    [counts.unchanged, (count) => t`Left alone because they have this value already: ${count}`],
    [counts.missing, (count) => t`No longer found: ${count}`],
  ]);
}

/** Returns the value that the action changes. For a removal it is the expiry, which shows what paid time is lost. */
function shownValue(action: BulkAction, values: Values): string {
  if (action === 'set_service') return values.service_name ?? t`none`;
  if (action === 'set_reseller') return values.reseller_name ?? t`none`;
  if (action === 'enable' || action === 'disable') return values.is_active ? t`active` : t`inactive`;
  return valueText('expires_at', values.expires_at);
}

function exampleColumns(action: BulkAction): Column<BulkExample>[] {
  const name: Column<BulkExample> = {
    key: 'name',
    title: t`User name`,
    cell: ({ username }) => <Username name={username} />,
  };
  const valueColumn = (key: 'before' | 'after', title: string): Column<BulkExample> => ({
    key,
    title,
    cell: ({ [key]: values }) => (values === null ? null : <bdi>{shownValue(action, values)}</bdi>),
  });
  if (action === 'delete') return [name, valueColumn('before', t`Expires`)];
  return [name, valueColumn('before', t`Now`), valueColumn('after', t`Afterwards`)];
}

export function BulkPreview({ deed, reply: { counts, examples = [] } }: { deed: BulkDeed; reply: BulkActionReply }) {
  return (
    <>
      <Banner tone={deed.action === 'delete' && counts.changed > 0 ? 'warn' : 'neutral'} role="status">
        <p className="font-semibold">
          {counts.changed === 0 ? t`Nothing would change.` : plannedText(deed, counts.changed)}
        </p>
        <Lines texts={leftAloneTexts(counts)} />
      </Banner>
      {examples.length === 0 ? null : (
        <Section title={t`Examples`}>
          <Table label={t`Examples`} columns={exampleColumns(deed.action)} rows={examples} rowKey={({ id }) => id} />
        </Section>
      )}
    </>
  );
}

export function BulkResult({ deed, counts }: { deed: BulkDeed; counts: BulkCounts }) {
  const hasChanged = counts.changed > 0;
  return (
    <>
      <Banner tone={hasChanged ? 'good' : 'neutral'} role="alert">
        <p className="font-semibold">{hasChanged ? doneText(deed, counts.changed) : t`Nothing was changed.`}</p>
        <Lines texts={leftAloneTexts(counts)} />
      </Banner>
      {hasChanged ? <UndoLink className="touchable w-fit text-accent underline" /> : null}
    </>
  );
}
