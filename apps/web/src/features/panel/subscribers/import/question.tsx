import { t } from '@lingui/core/macro';
import type { ImportQuestion } from '@proxpanel/contracts/panel/subscriber-import';
import { saidText } from '../../../../api/said.ts';
import type { ImportChoices } from '../../../../api/subscriber-import.ts';
import { Choice } from '../../../../ui/field.tsx';
import { dayText } from '../../../../ui/format.ts';

function labelOf(option: ImportQuestion['option'], value: string): string {
  if (option === 'encoding') return value;
  if (option === 'date_order' && value === 'ymd') return t`Year first`;
  if (option === 'date_order') return value === 'dmy' ? t`Day first` : t`Month first`;
  if (option === 'header_row') return value === '0' ? t`No headings` : t`Row ${{ number: value }}`;
  return t`Column ${{ number: value }}`;
}

interface QuestionProps {
  question: ImportQuestion;
  answer: string | undefined;
  onChange: (changed: ImportChoices) => void;
}

/** Asks how to read an ambiguous file. Nothing is preselected, because a wrong guess would look valid. */
export function Question({ question, answer, onChange }: QuestionProps) {
  const { option, choices } = question;
  return (
    <fieldset className="min-w-0">
      <legend className="mb-2 font-medium">{saidText(question)}</legend>
      <div className="grid gap-2 wrap-anywhere sm:grid-cols-2 lg:grid-cols-4">
        {choices.map(({ value, example }) => (
          <Choice
            key={value}
            name={option}
            label={labelOf(option, value)}
            // A date without a time would be UTC, and show as the day before in the west.
            explanation={<bdi>{option === 'date_order' ? dayText(example) : example}</bdi>}
            checked={answer === value}
            onChange={() => {
              onChange({ [option]: value });
            }}
          />
        ))}
      </div>
    </fieldset>
  );
}
