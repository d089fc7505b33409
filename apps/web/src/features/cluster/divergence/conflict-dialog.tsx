import { t } from '@lingui/core/macro';
import type { ReplyOf } from '@proxpanel/contracts/api/endpoints';
import type { ConflictChoice, RowConflict, RowValues } from '@proxpanel/contracts/cluster/lost-rows';
import { Check } from 'lucide-react';
import { useState, type ReactNode } from 'react';
import { useStatus } from '../../../api/cluster-status.ts';
import { Button } from '../../../ui/button.tsx';
import { Dialog } from '../../../ui/dialog.tsx';
import { FormFault, type ShownFault } from '../../../ui/form-fault.tsx';
import { dateTimeText } from '../../../ui/format.ts';
import { cellText } from './row-words.ts';

type Choices = Record<string, ConflictChoice>;

interface ConflictDialogProps extends ReplyOf<'rowConflicts'> {
  rowName: string;
  /** The server whose list this is. */
  oldName: string;
  busy: boolean;
  fault: ShownFault | null;
  /** Called when each conflict has a choice. */
  onResolve: (keep: Choices) => void;
  onClose: () => void;
}

/** Shows the earlier values and both new ones. Nothing is chosen in advance. */
export function ConflictDialog({ conflicts, rowName, fault, onResolve, onClose, ...shared }: ConflictDialogProps) {
  const [choices, setChoices] = useState<Choices>({});
  const choose = (id: string, choice: ConflictChoice): void => {
    // A conflict gets a new id when main's values change.
    const current = Object.entries({ ...choices, [id]: choice }).filter(([key]) =>
      conflicts.some((each) => each.id === key),
    );
    setChoices(Object.fromEntries(current));
    if (current.length === conflicts.length) onResolve(Object.fromEntries(current));
  };
  return (
    <Dialog
      wide
      focusSelf
      title={t`Conflict: ${{ name: rowName }}`}
      description={
        conflicts.length === 1
          ? t`Your choice is saved at once. Changes to other fields are merged.`
          : t`Choose for each conflict; the last choice saves them all. Changes to other fields are merged.`
      }
      footer={<Button onClick={onClose}>{t`Cancel`}</Button>}
      onClose={onClose}
    >
      {conflicts.map((conflict) => (
        <OneConflict
          key={conflict.id}
          {...shared}
          conflict={conflict}
          chosen={choices[conflict.id]}
          onChoose={choose}
        />
      ))}
      <FormFault fault={fault} />
    </Dialog>
  );
}

interface OneConflictProps extends Pick<ConflictDialogProps, 'names' | 'oldName' | 'busy'> {
  conflict: RowConflict;
  chosen: ConflictChoice | undefined;
  onChoose: (id: string, choice: ConflictChoice) => void;
}

function OneConflict({ conflict, names, oldName, busy, chosen, onChoose }: OneConflictProps) {
  const { id, earlier, old, main, renews_to: renewsTo, renews = 'main' } = conflict;
  const mainName = useStatus(({ nodes }) => nodes.find((node) => node.is_main)?.display_name) ?? '';
  const columns = Object.keys(earlier).filter((name) => [old, main].some((side) => side?.[name] !== earlier[name]));
  const linesOf = (values: RowValues | null): string[] =>
    values === null ? [t`Deleted`] : columns.map((column) => cellText(values, column, names[column]));
  const buttonFor = (choice: ConflictChoice, label: ReactNode) => (
    <Button
      aria-pressed={chosen === choice}
      busy={busy && chosen === choice}
      disabled={busy && chosen !== choice}
      onClick={() => {
        onChoose(id, choice);
      }}
    >
      {chosen === choice ? <Check aria-hidden="true" className="size-4" /> : null}
      {label}
    </Button>
  );
  const sides = [
    ['old', t`${{ name: oldName }}, the old main`],
    ['main', t`${{ name: mainName }}, main now`],
  ] as const;
  return (
    <div className="flex flex-col gap-2 not-first:border-t not-first:border-line not-first:pt-3">
      <div className="grid gap-2 sm:grid-cols-3">
        <Version title={t`Before`} lines={linesOf(earlier)} />
        {sides.map(([side, title]) => (
          <Version key={side} title={title} lines={linesOf(conflict[side])}>
            {buttonFor(
              side,
              <>
                {conflict[side] === null ? t`Keep deleted` : t`Keep`} <span className="sr-only">{title}</span>
              </>,
            )}
          </Version>
        ))}
      </div>
      {renewsTo === undefined ? null : (
        <div className="flex flex-wrap items-center justify-between gap-2">
          <p className="min-w-0 flex-1 basis-64">
            {t`Renewed on both servers. If the subscriber has paid twice, renew until ${{ time: dateTimeText(renewsTo) }}.`}{' '}
            {columns
              .filter((name) => name !== 'expires_at')
              .map((name) => cellText(conflict[renews] ?? {}, name, names[name]))
              .join(' · ')}
          </p>
          {buttonFor('renew', t`Renew once more`)}
        </div>
      )}
    </div>
  );
}

function Version({ title, lines, children }: { title: string; lines: readonly string[]; children?: ReactNode }) {
  return (
    <div role="group" aria-label={title} className="flex min-w-0 flex-col gap-2 rounded-md border border-line p-3">
      <p className="text-sm wrap-anywhere text-muted">{title}</p>
      <ul className="grow">
        {lines.map((line) => (
          <li key={line} className="wrap-anywhere">
            {line}
          </li>
        ))}
      </ul>
      {children}
    </div>
  );
}
