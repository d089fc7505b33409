/** The fields above a list. */
import { t } from '@lingui/core/macro';
import type { DayRange } from '@proxpanel/contracts/panel/day-range';
import type { ComponentProps } from 'react';
import { z } from 'zod';
import { DayFilterField } from '../../ui/day-fields.tsx';
import { SelectField, TextField } from '../../ui/field.tsx';
import { useDebouncedText } from '../../ui/use-debounced-text.ts';

const MAX_SEARCH_LENGTH = 64;

/** A search in the address. It is not trimmed, or a pause after a word would remove the space from the field. */
export const typedSearchSchema = z.string().max(MAX_SEARCH_LENGTH);

interface TextFilterProps extends Omit<ComponentProps<typeof TextField>, 'value' | 'onChange'> {
  value: string | undefined;
  onChange: (text: string) => void;
}

/** Calls `onChange` when the person stops typing. */
export function TextFilter({ value = '', onChange, ...field }: TextFilterProps) {
  const [typed, setTyped, commitNow] = useDebouncedText(value, onChange);
  return (
    <TextField
      type="search"
      maxLength={MAX_SEARCH_LENGTH}
      {...field}
      value={typed}
      onChange={(event) => {
        setTyped(event.currentTarget.value);
      }}
      onBlur={commitNow}
    />
  );
}

function DayFilter({ value = '', onChange, ...field }: TextFilterProps) {
  const [typed, setTyped, commitNow] = useDebouncedText(value, onChange);
  return (
    <DayFilterField
      {...field}
      value={typed}
      onChange={(event) => {
        setTyped(event.currentTarget.value);
      }}
      onBlur={commitNow}
    />
  );
}

interface ChoiceFilterProps<Id> {
  label: string;
  /** The name of the choice that filters nothing. */
  everything: string;
  id: Id | undefined;
  choices: readonly { id: Id; name: string }[];
  onChange: (id: Id | undefined) => void;
}

/** Also shows an `id` that is not among the choices, which may still be loading. */
export function ChoiceFilter<Id extends string | number>(props: ChoiceFilterProps<Id>) {
  const { label, everything, id, choices, onChange } = props;
  const isKnown = id === undefined || choices.some((choice) => choice.id === id);
  const all = isKnown ? choices : [{ id, name: typeof id === 'number' ? t`Number ${id}` : id }, ...choices];
  return (
    <SelectField
      label={label}
      value={id ?? ''}
      onChange={(event) => {
        onChange(all.find((choice) => String(choice.id) === event.currentTarget.value)?.id);
      }}
    >
      <option value="">{everything}</option>
      {all.map((choice) => (
        <option key={choice.id} value={choice.id} dir="auto">
          {choice.name}
        </option>
      ))}
    </SelectField>
  );
}

export function choicesOf<Id extends string>(names: Readonly<Record<Id, string>>): { id: Id; name: string }[] {
  return Object.entries<string>(names).map(([id, name]) => ({ id: id as Id, name }));
}

/** Two fields, for the first and the last day. They take two columns, and on a phone two lines, or the year would be cut off. */
export function DayFilters({ days: { from, to }, onChange }: { days: DayRange; onChange: (days: DayRange) => void }) {
  const isReversed = from !== undefined && to !== undefined && to < from;
  return (
    <div className="col-span-2 grid items-start gap-3 min-[26rem]:grid-cols-2">
      <DayFilter
        label={t`From`}
        value={from}
        onChange={(day) => {
          onChange({ from: day });
        }}
      />
      <DayFilter
        label={t`To`}
        error={isReversed ? t`This is before the first day.` : undefined}
        value={to}
        onChange={(day) => {
          onChange({ to: day });
        }}
      />
    </div>
  );
}

export const isFiltered = (filters: object): boolean =>
  Object.values(filters).some((value) => value !== undefined && value !== '');
