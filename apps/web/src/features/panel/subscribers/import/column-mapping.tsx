import { t } from '@lingui/core/macro';
import { IMPORT_FIELDS, type ImportField, type ImportReport } from '@proxpanel/contracts/panel/subscriber-import';
import type { ImportChoices } from '../../../../api/subscriber-import.ts';
import { CheckField, SelectField } from '../../../../ui/field.tsx';
import { columnLabel, fieldLabels } from './words.ts';

const NO_COLUMN = '0';

interface ColumnMappingProps {
  columns: ImportReport['columns'];
  choices: ImportChoices;
  /** An older main takes only one column for the note. */
  canJoinNotes: boolean;
  onChange: (changed: ImportChoices) => void;
}

/** Shows which column of the file fills each field. */
export function ColumnMapping({ columns, choices, canJoinNotes, onChange }: ColumnMappingProps) {
  /** Only the note may have several. */
  const columnsOf = (field: ImportField): string[] =>
    (choices[`${field}_column`] ?? String(columns.findIndex((column) => column.field === field) + 1))
      .split(',')
      .filter((column) => column !== NO_COLUMN);
  const fieldOf = (column: string): ImportField | undefined =>
    IMPORT_FIELDS.find((field) => columnsOf(field).includes(column));
  const without = (field: ImportField, column: string): string =>
    columnsOf(field)
      .filter((other) => other !== column)
      .join(',') || NO_COLUMN;
  const choose = (field: ImportField, column: string): void => {
    // A column fills only one field.
    const former = fieldOf(column);
    onChange({
      ...(former === undefined ? {} : { [`${former}_column`]: without(former, column) }),
      [`${field}_column`]: column,
    });
  };
  const forNote = columns
    .map(({ name, is_export_time: isExportTime }, index) => ({
      label: columnLabel(name, index),
      column: String(index + 1),
      isExportTime,
    }))
    .filter(({ column, isExportTime }) => isExportTime !== true && (fieldOf(column) ?? 'note') === 'note');
  return (
    <div className="grid grid-cols-2 gap-3 lg:grid-cols-4">
      {IMPORT_FIELDS.map((field) => (
        <SelectField
          key={field}
          label={fieldLabels()[field]}
          value={columnsOf(field)[0] ?? NO_COLUMN}
          onChange={(event) => {
            choose(field, event.currentTarget.value);
          }}
        >
          <option value={NO_COLUMN}>{t`No column`}</option>
          {columns.map(({ name }, index) => (
            <option key={index} value={index + 1} dir="auto">
              {columnLabel(name, index)}
            </option>
          ))}
        </SelectField>
      ))}
      {canJoinNotes && forNote.length > 1 ? (
        <fieldset className="col-span-full min-w-0">
          <legend className="mb-1 text-sm font-medium">{t`Columns that go into the note`}</legend>
          <div className="flex flex-wrap gap-x-5 gap-y-1 wrap-anywhere">
            {forNote.map(({ label, column }) => (
              <CheckField
                key={column}
                label={<bdi>{label}</bdi>}
                checked={fieldOf(column) === 'note'}
                onChange={({ currentTarget: { checked } }) => {
                  onChange({
                    note_column: checked ? [...columnsOf('note'), column].join(',') : without('note', column),
                  });
                }}
              />
            ))}
          </div>
        </fieldset>
      ) : null}
    </div>
  );
}
