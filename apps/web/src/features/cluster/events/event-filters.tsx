import { t } from '@lingui/core/macro';
import { eventGroupSchema, type EventFilters as Filters } from '@proxpanel/contracts/cluster/events';
import { severitySchema } from '@proxpanel/contracts/roles';
import { ChevronDown, Search } from 'lucide-react';
import { eventFileAddress, useKnownActors } from '../../../api/cluster-history.ts';
import { Button, buttonClass } from '../../../ui/button.tsx';
import { DayFilterField } from '../../../ui/day-fields.tsx';
import { inputClass } from '../../../ui/field.tsx';
import { Popover } from '../../../ui/popover.tsx';
import { useDebouncedText } from '../../../ui/use-debounced-text.ts';
import { actorText } from '../words.ts';
import { daysText, type EventView } from './event-address.ts';
import { groupText, severityText } from './event-words.ts';

interface EventFiltersProps {
  view: EventView;
  onChange: (change: EventView) => void;
  /** Names of the servers by their numbers. */
  names: ReadonlyMap<number, string>;
}

/** The filters above the timeline. Each takes effect at once, and is kept in the page's address. */
export function EventFilters({ view, onChange, names }: EventFiltersProps) {
  const actors = useKnownActors();
  const servers = [...names].map(([id, name]): [string, string] => [String(id), name]);
  return (
    <>
      <SearchField
        text={view.q ?? ''}
        onChange={(q) => {
          onChange({ q });
        }}
      />
      <Pick
        label={t`Kind`}
        everything={t`Every kind`}
        value={view.group}
        choices={eventGroupSchema.options.map((group) => [group, groupText(group)])}
        onPick={(text) => {
          onChange({ group: eventGroupSchema.safeParse(text).data });
        }}
      />
      <Pick
        label={t`Severity`}
        everything={t`Any severity`}
        value={view.severity}
        choices={severitySchema.options.map((severity) => [severity, severityText(severity)])}
        onPick={(text) => {
          onChange({ severity: severitySchema.safeParse(text).data });
        }}
      />
      <Pick
        label={t`Server`}
        everything={t`Every server`}
        value={view.node === undefined ? undefined : String(view.node)}
        choices={servers}
        onPick={(text) => {
          onChange({ node: text === '' ? undefined : Number(text) });
        }}
      />
      <Pick
        label={t`Who`}
        everything={t`Anybody`}
        value={view.actor}
        choices={actors.map((actor) => [actor, actorText(actor)])}
        onPick={(text) => {
          onChange({ actor: text });
        }}
      />
      <Days view={view} onChange={onChange} />
    </>
  );
}

function SearchField({ text, onChange }: { text: string; onChange: (text: string) => void }) {
  const [typed, setTyped, commitNow] = useDebouncedText(text, onChange);
  return (
    <div className="relative min-w-40 flex-1 max-md:basis-full">
      <Search aria-hidden="true" className="pointer-events-none absolute inset-y-0 start-3 my-auto size-4 text-muted" />
      <input
        type="search"
        aria-label={t`Search`}
        placeholder={t`Search`}
        maxLength={100}
        autoComplete="off"
        value={typed}
        onChange={(event) => {
          setTyped(event.currentTarget.value);
        }}
        onBlur={commitNow}
        className={`${inputClass} ps-9`}
      />
    </div>
  );
}

interface PickProps {
  label: string;
  /** The text of the choice that filters nothing. */
  everything: string;
  value: string | undefined;
  /** Value and text of each choice. */
  choices: readonly (readonly [string, string])[];
  onPick: (value: string) => void;
}

function Pick({ label, everything, value = '', choices, onPick }: PickProps) {
  // The value may come from a link, and be missing in `choices`. Then it gets a choice of its own.
  const isKnown = value === '' || choices.some(([choice]) => choice === value);
  return (
    <span className="relative max-w-33 max-md:max-w-none max-md:flex-1 max-md:basis-[40%]">
      <select
        aria-label={label}
        value={value}
        onChange={(event) => {
          onPick(event.currentTarget.value);
        }}
        className={`${buttonClass('plain')} w-full appearance-none truncate pe-8 ${value === '' ? '' : 'bg-sunken'}`}
      >
        <option value="">{everything}</option>
        {isKnown ? null : (
          <option value={value} dir="auto">
            {value}
          </option>
        )}
        {choices.map(([choice, text]) => (
          <option key={choice} value={choice} dir="auto">
            {text}
          </option>
        ))}
      </select>
      <ChevronDown
        aria-hidden="true"
        className="pointer-events-none absolute inset-y-0 end-2.5 my-auto size-4 text-muted"
      />
    </span>
  );
}

function Days({ view, onChange }: Pick<EventFiltersProps, 'view' | 'onChange'>) {
  const days = [
    { name: 'from', label: t`First day` },
    { name: 'to', label: t`Last day` },
  ] as const;
  return (
    <Popover label={daysText(view) ?? t`Any time`} title={t`Choose days`}>
      {days.map(({ name, label }) => (
        <DayFilterField
          key={name}
          label={label}
          value={view[name] ?? ''}
          onChange={(event) => {
            const day = event.currentTarget.value;
            onChange({ [name]: day === '' ? undefined : day });
          }}
        />
      ))}
    </Popover>
  );
}

/**
 * Exports events. The server makes the files, with all events that match the filters. Print shows only the events that this
 * page has read.
 */
export function EventExport({ filters }: { filters: Filters }) {
  return (
    <Popover label={t`Export`} title={t`Export these events`}>
      {(['csv', 'json'] as const).map((format) => (
        <a key={format} href={eventFileAddress(format, filters)} download className={buttonClass('plain')}>
          {t`${{ format: format.toUpperCase() }} file`}
        </a>
      ))}
      <Button
        onClick={() => {
          window.print();
        }}
      >
        {t`Print`}
      </Button>
    </Popover>
  );
}
