import { t } from '@lingui/core/macro';
import { IMPORT_FIELDS, type ImportField, type ImportReport } from '@proxpanel/contracts/panel/subscriber-import';
import type { ImportChoices } from '../../../../api/subscriber-import.ts';
import { SelectField } from '../../../../ui/field.tsx';
import { columnLabel, fieldLabels } from './words.ts';

const NO_COLUMN = '0';

interface ColumnMappingProps {
  columns: ImportReport['columns'];
  choices: ImportChoices;
  onChange: (changed: ImportChoices) => void;
}

/** Shows which column of the file fills each field. */
export function ColumnMapping({ columns, choices, onChange }: ColumnMappingProps) {
  const columnOf = (field: ImportField): string =>
    choices[`${field}_column`] ?? String(columns.findIndex((column) => column.field === field) + 1);
  const choose = (field: ImportField, column: string): void => {
    // A column fills only one field.
    const former = column === NO_COLUMN ? undefined : IMPORT_FIELDS.find((other) => columnOf(other) === column);
    onChange({ ...(former === undefined ? {} : { [`${former}_column`]: NO_COLUMN }), [`${field}_column`]: column });
  };
  return (
    <div className="grid grid-cols-2 gap-3 lg:grid-cols-4">
      {IMPORT_FIELDS.map((field) => (
        <SelectField
          key={field}
          label={fieldLabels()[field]}
          value={columnOf(field)}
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
    </div>
  );
}
