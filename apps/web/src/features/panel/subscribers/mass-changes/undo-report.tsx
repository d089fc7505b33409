/** What an undo would do, and what it has done. */
import { t } from '@lingui/core/macro';
import { UNDO_DAYS, type RenewalOffer, type UndoExample, type UndoReply } from '@proxpanel/contracts/panel/undo';
import { Banner } from '../../../../ui/banner.tsx';
import { CheckField } from '../../../../ui/field.tsx';
import { countText } from '../../../../ui/format.ts';
import { Table, type Column } from '../../../../ui/table.tsx';
import { changeTexts, valueText } from '../../../change-text.ts';
import { listText, subscribersText } from '../../../cluster/words.ts';
import { useNamesForIds } from '../../use-names-for-ids.ts';
import { Lines, LongList, Section, Username } from './report-parts.tsx';
import { countedTexts, daysText, undoneTexts } from '../../mass-change-words.ts';

type Counts = UndoReply['counts'];

export const changedCount = ({ reverted, restored, removed }: Counts): number => reverted + restored + removed;

function untouchedTexts({ unchanged, left }: Counts): string[] {
  return countedTexts([
    [unchanged, (count) => t`Already as before the change: ${count}`],
    [left, (count) => t`Left as they are, wholly or in part: ${count}`],
  ]);
}

export function UndoPlan({ counts }: { counts: Counts }) {
  const { reverted, restored, removed } = counts;
  const untouched = untouchedTexts(counts);
  const onlyRemoves = removed > 0 && reverted + restored + untouched.length === 0;
  return (
    <div role="status" className="flex flex-col gap-2">
      {removed === 0 ? null : (
        <Banner tone="warn">
          <p className="font-semibold">{t`Removes ${{ subscribers: subscribersText(removed) }} that this change created.`}</p>
        </Banner>
      )}
      {onlyRemoves ? null : (
        <Banner tone="neutral">
          {changedCount(counts) === 0 ? <p className="font-semibold">{t`Nothing would change.`}</p> : null}
          {reverted === 0 ? null : (
            <p className="font-semibold">{t`Puts back the old values of ${{ subscribers: subscribersText(reverted) }}.`}</p>
          )}
          {restored === 0 ? null : (
            <p className="font-semibold">{t`Brings back ${{ subscribers: subscribersText(restored) }} that this change removed.`}</p>
          )}
          <Lines texts={untouched} />
        </Banner>
      )}
    </div>
  );
}

export function UndoResult({ counts }: { counts: Counts }) {
  const hasChanged = changedCount(counts) > 0;
  return (
    <Banner tone={hasChanged ? 'good' : 'neutral'} role="alert">
      <p className="font-semibold">
        {hasChanged ? t`Undone: ${{ counts: listText(undoneTexts(counts)) }}` : t`Nothing was changed.`}
      </p>
      <Lines texts={untouchedTexts(counts)} />
    </Banner>
  );
}

interface UndoRenewalsProps {
  reply: UndoReply;
  isOn: boolean;
  disabled: boolean;
  onChange: (isOn: boolean) => void;
}

export function UndoRenewals({ reply: { counts, renewals }, isOn, disabled, onChange }: UndoRenewalsProps) {
  if (counts.renewed === 0) return null;
  const expiryColumn = (key: keyof RenewalOffer & `${string}expires_at`, title: string): Column<RenewalOffer> => ({
    key,
    title,
    cell: (row) => valueText('expires_at', row[key]),
  });
  const columns: Column<RenewalOffer>[] = [
    { key: 'name', title: t`User name`, cell: ({ username }) => <Username name={username} /> },
    { ...expiryColumn('old_expires_at', t`Old expiry`), onlyWide: true },
    { key: 'renewals', title: t`Renewals`, onlyWide: true, cell: (row) => countText(row.renewals) },
    { ...expiryColumn('expires_at', t`Present expiry`), onlyWide: true },
    expiryColumn('new_expires_at', t`New expiry`),
  ];
  return (
    <Section title={t`Renewed since: ${{ subscribers: subscribersText(counts.renewed) }}`}>
      <CheckField
        label={t`Give them their old expiry plus these renewals`}
        hint={t`Otherwise they keep their present expiry, service and reseller.`}
        checked={isOn}
        disabled={disabled}
        onChange={(event) => onChange(event.currentTarget.checked)}
      />
      <LongList>
        <Table label={t`Renewals`} columns={columns} rows={renewals} rowKey={({ id }) => id} />
      </LongList>
      {renewals.length < counts.renewed ? (
        <p className="text-sm text-muted">{t`Only the first ${{ count: countText(renewals.length) }} are listed.`}</p>
      ) : null}
    </Section>
  );
}

export function UndoExamples({ examples }: { examples: readonly UndoExample[] }) {
  if (examples.length === 0) return null;
  const columns: Column<UndoExample>[] = [
    { key: 'name', title: t`User name`, cell: ({ username }) => <Username name={username} /> },
    { key: 'effect', title: t`Result`, cell: (example) => <Effect example={example} /> },
  ];
  return (
    <Section title={t`Examples`}>
      <Table label={t`Examples`} columns={columns} rows={examples} rowKey={({ id }) => id} />
    </Section>
  );
}

function Effect({ example: { act, changes } }: { example: UndoExample }) {
  const texts = changeTexts(useNamesForIds(changes));
  if (act === 'removed') return <strong className="font-semibold">{t`Is removed`}</strong>;
  if (act === 'restored') return t`Comes back`;
  return texts.map((text) => (
    <p key={text} className="wrap-anywhere">
      {text}
    </p>
  ));
}

export function UndoLimits() {
  return (
    <p className="text-sm text-muted">
      {t`An undo reaches back ${{ days: daysText(UNDO_DAYS) }}, and changes only subscribers, not invoices or other records. A removed subscriber comes back without the used quota and the router login.`}
    </p>
  );
}
