import { t } from '@lingui/core/macro';
import { replacementSchemaOf } from '@proxpanel/contracts/cluster/replaceable-values';
import type { TakenValue } from '@proxpanel/contracts/cluster/row-decisions';
import { translatedInputFault } from '../../../api/input-faults.ts';
import { isRecoveryPage } from '../../../stores/cluster-address.ts';
import { TextField } from '../../../ui/field.tsx';
import { Unsaved } from '../../../ui/unsaved.tsx';
import { consequenceOf } from './decision-words.ts';
import { isName } from './decision.ts';
import { bareAddress } from './row-words.ts';

/** What the admin has typed, by column. */
export type Typed = Readonly<Record<string, string>>;

const textOf = ({ column, suggestion }: TakenValue, typed: Typed): string => typed[column] ?? suggestion ?? '';

/** Checks a replacement by the rule of the column's own form. */
export function replacementOf(
  table: string,
  taken: TakenValue,
  typed: Typed,
): { value: string | null; fault?: string } {
  const text = textOf(taken, typed).trim();
  const parsed = replacementSchemaOf(table, taken.column)?.safeParse(text === '' && taken.may_be_none ? null : text);
  if (parsed?.success !== true)
    return { value: text, fault: translatedInputFault(parsed?.error.issues[0]?.message ?? '') };
  const isTaken = parsed.data !== null && bareAddress(parsed.data) === bareAddress(taken.holder[taken.column] ?? '');
  return isTaken ? { value: text, fault: t`This one is taken.` } : { value: parsed.data };
}

interface TakenFieldsProps {
  table: string;
  taken: readonly TakenValue[];
  typed: Typed;
  /** The admin has pressed a button that needs these values. */
  wasTried: boolean;
  onChange: (typed: Typed) => void;
}

/** Asks for another value for each one that a row of main has. */
export function TakenFields({ table, taken, typed, wasTried, onChange }: TakenFieldsProps) {
  return (
    <div className="flex flex-col gap-2 empty:hidden">
      {taken.map((each) => {
        const { column } = each;
        const hints = [each.may_be_none ? t`Leave it empty for none.` : null, consequenceOf(table, column)];
        return (
          <TextField
            key={column}
            isInline
            label={isName(column) ? t`Another name` : t`Another address`}
            dir={column === 'name' ? 'auto' : 'ltr'}
            hint={hints.some((hint) => hint !== null) ? hints.join(' ').trim() : undefined}
            error={wasTried || column in typed ? replacementOf(table, each, typed).fault : undefined}
            value={textOf(each, typed)}
            onChange={({ currentTarget }) => onChange({ ...typed, [column]: currentTarget.value })}
          />
        );
      })}
      {taken.some(({ column }) => column in typed) ? <Unsaved staysAt={isRecoveryPage} /> : null}
    </div>
  );
}
