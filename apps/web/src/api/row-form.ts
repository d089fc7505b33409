/**
 * A form for one row. It checks the input with a schema and shows each error beside its field. It never overwrites another
 * person's change.
 */
import { t } from '@lingui/core/macro';
import { useEffect, useState, type SubmitEvent } from 'react';
import { useForm, type DefaultValues, type FieldPath, type FieldValues } from 'react-hook-form';
import type { z } from 'zod';
import { ApiError, wholeTextOf } from './errors.ts';
import { isRowChanged, shownFault } from './faults.ts';
import { forgetUnconfirmedWrite } from './idempotency.ts';
import { inputResolver } from './input-faults.ts';
import { queryKeys } from './query-keys.ts';
import { useChange } from './use-api-action.ts';
import { useWrites } from './writes.ts';

interface RowFormOptions<Row, Values extends FieldValues, Body extends object, Reply> {
  /** The row to change. null: add a new one. */
  row: Row | null;
  /**
   * Converts the typed values into the request's body. Fields have the same names in both, so that errors find their field.
   */
  schema: z.ZodType<Body, Values>;
  valuesOf: (row: Row | null) => Values;
  /** Returns the typed values as readable text, each with its label. A secret appears only as "typed". */
  said: (values: Values) => readonly (readonly [label: string, text: string])[];
  add: (body: Body) => Promise<Reply>;
  /** `body` contains only the fields that were changed. */
  change: (row: Row, body: Partial<Body>) => Promise<Reply>;
  readNewer: (row: Row) => Promise<Row>;
  onSaved: (reply: Reply) => void;
  /** True if the form changes the person's own account. Viewers may do this, too. */
  isOwnAccount?: boolean;
  /** True if the row is another person's account. */
  isAccount?: boolean;
}

export function useRowForm<Row, Values extends FieldValues, Body extends object, Reply>(
  options: RowFormOptions<Row, Values, Body, Reply>,
) {
  const { schema, valuesOf, said } = options;
  const writes = useWrites();
  const rowReasons = options.isAccount === true && options.row !== null ? writes.accountReasons : writes.reasons;
  const reasons = options.isOwnAccount === true ? writes.ownReasons : rowReasons;
  const [row, setRow] = useState(options.row);
  const [replaced, setReplaced] = useState<{ label: string; typed: string; now: string }[] | null>(null);
  const form = useForm<Values, unknown, Body>({
    resolver: inputResolver(schema),
    defaultValues: valuesOf(row) as DefaultValues<Values>,
  });
  useEffect(() => forgetUnconfirmedWrite, []);
  const { isDirty, dirtyFields } = form.formState;
  const save = useChange(
    queryKeys.panel,
    (body: Body) => (row === null ? options.add(body) : options.change(row, onlyNamed(body, dirtyFields))),
    options.onSaved,
  );
  const newer = useChange(queryKeys.panel, options.readNewer, (found) => {
    const now = valuesOf(found);
    const nowSaid = new Map(said(now));
    const lost = said(form.getValues()).map(([label, typed]) => ({ label, typed, now: nowSaid.get(label) ?? '' }));
    setReplaced(lost.filter((field) => field.typed !== field.now));
    setRow(found);
    form.reset(now);
    save.reset();
  });
  const submit = form.handleSubmit((body) => {
    save.mutate(body, {
      onError: (error) => {
        const field = fieldAtFault(error, valuesOf(row));
        if (field !== null) form.setError(field, { message: wholeTextOf(error) }, { shouldFocus: true });
      },
    });
  });
  const error = newer.error ?? save.error;
  const isConflict = row !== null && isRowChanged(save.error);
  const isInline = save.error !== null && fieldAtFault(save.error, valuesOf(row)) !== null;
  return {
    form,
    row,
    /** Props for the dialog that contains the form. */
    dialog: {
      onSubmit: (event: SubmitEvent<HTMLFormElement>) => void submit(event),
      busy: save.isPending,
      // Do not save a row without changes.
      reasons: row !== null && !isDirty ? [...reasons, t`Nothing is changed yet.`] : reasons,
      replaced,
      isDirty,
      conflict: isConflict
        ? {
            sentence: wholeTextOf(save.error),
            isLoading: newer.isPending,
            loadNewer: () => {
              newer.mutate(row);
            },
          }
        : null,
      // Show only errors that are not already shown beside a field or in the message about a conflict.
      fault: newer.error === null && (isInline || isConflict) ? null : shownFault(error),
    },
  };
}

type NewRowOptions<Values extends FieldValues, Body extends object, Reply> = Pick<
  RowFormOptions<never, Values, Body, Reply>,
  'schema' | 'add' | 'onSaved' | 'isOwnAccount'
> & { empty: Values };

const neverChanged = (): Promise<never> => Promise.reject(new Error('A new row has no version to change.'));

/** Like `useRowForm`, for rows that are never changed later, such as payments. */
export function useNewRowForm<Values extends FieldValues, Body extends object, Reply>({
  empty,
  ...options
}: NewRowOptions<Values, Body, Reply>) {
  return useRowForm<never, Values, Body, Reply>({
    ...options,
    row: null,
    valuesOf: () => empty,
    said: () => [],
    change: neverChanged,
    readNewer: neverChanged,
  });
}

/** Returns the form's field that the server refused. null: the error is not about a field of this form. */
function fieldAtFault<Values extends FieldValues>(error: Error, values: Values): FieldPath<Values> | null {
  if (!(error instanceof ApiError) || error.field === null || !(error.field in values)) return null;
  return error.field as FieldPath<Values>;
}

function onlyNamed<Body extends object>(body: Body, named: object): Partial<Body> {
  return Object.fromEntries(Object.entries(body).filter(([name]) => name in named)) as Partial<Body>;
}
