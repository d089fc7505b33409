/** The choice of a bulk action and its value. */
import { t } from '@lingui/core/macro';
import { MAX_BULK_DAYS, type BulkActionBody } from '@proxpanel/contracts/panel/bulk-actions';
import { parseAmount } from '@proxpanel/contracts/values/amount';
import { useState } from 'react';
import { notLoaded } from '../../../../api/not-loaded.ts';
import { isAdmin, useMe } from '../../../../api/session.ts';
import { useApiQuery } from '../../../../api/use-api-query.ts';
import { SelectField, TextField } from '../../../../ui/field.tsx';
import { countText } from '../../../../ui/format.ts';
import { NotLoaded } from '../../../../ui/loaded.tsx';
import { Unsaved } from '../../../../ui/unsaved.tsx';
import type { BulkAction, BulkDeed } from '../../mass-change-words.ts';

const NO_RESELLER = 'none';

type WithoutIds<Body> = Body extends unknown ? Omit<Body, 'ids'> : never;

export interface BulkChoice {
  readonly values: WithoutIds<BulkActionBody>;
  readonly deed: BulkDeed;
}

interface Named {
  readonly id: number | typeof NO_RESELLER;
  readonly name: string;
}

export const actionLabels = (): Record<BulkAction, string> => ({
  add_days: t`Add days`,
  renew: t`Renew`,
  enable: t`Enable`,
  disable: t`Disable`,
  set_service: t`Change service`,
  set_reseller: t`Change reseller`,
  delete: t`Remove`,
});

const hints = (): Record<BulkAction, string> => ({
  add_days: t`Adds the days to each stored expiry, also to one that has passed.`,
  renew: t`Adds the service’s validity to the time that is left. It makes no invoice.`,
  enable: t`Those who have expired still cannot connect.`,
  disable: t`They can no longer connect. Many disconnects at once wait for an admin.`,
  set_service: t`Their expiry stays.`,
  set_reseller: t`Their service and expiry stay.`,
  delete: t`They can no longer connect. Their invoices stay. Many disconnects at once wait for an admin.`,
});

/** Returns a sentence if the value is missing or invalid. */
function choiceOf(action: BulkAction, text: string, options: readonly Named[]): BulkChoice | string {
  const { id, name = '' } = options.find((option) => String(option.id) === text) ?? {};
  if (action === 'add_days') {
    const days = parseAmount(text, 0) ?? 0;
    if (days < 1 || days > MAX_BULK_DAYS)
      return t`Type a whole number from 1 to ${{ count: countText(MAX_BULK_DAYS) }}.`;
    return { values: { action, days }, deed: { action, days } };
  }
  if (action === 'set_service')
    return typeof id === 'number'
      ? { values: { action, service_id: id }, deed: { action, service_name: name } }
      : t`Choose a service.`;
  if (action !== 'set_reseller') return { values: { action }, deed: { action } };
  if (id === NO_RESELLER) return { values: { action, reseller_id: null }, deed: { action, reseller_name: null } };
  return id === undefined
    ? t`Choose a reseller.`
    : { values: { action, reseller_id: id }, deed: { action, reseller_name: name } };
}

export interface Typed {
  readonly action: BulkAction;
  /** The days, or the id of a service or reseller. */
  readonly text: string;
}

interface BulkFormProps {
  id: string;
  typed: Typed;
  disabled: boolean;
  onType: (typed: Typed) => void;
  onPreview: (choice: BulkChoice) => void;
}

/** Sending it only asks for a preview, so the key Enter saves nothing. */
export function BulkForm({ id, typed: { action, text }, disabled, onType, onPreview }: BulkFormProps) {
  const mayChooseReseller = isAdmin(useMe().data);
  const services = useApiQuery('listServices');
  const resellers = useApiQuery('listResellers', { enabled: mayChooseReseller });
  const [error, setError] = useState<string>();
  const isService = action === 'set_service';
  const list = isService ? services : resellers;
  const options: readonly Named[] = isService
    ? (services.data?.services ?? [])
    : [
        { id: NO_RESELLER, name: t`none` },
        ...(resellers.data?.resellers ?? []).map((each) => ({ id: each.id, name: each.username })),
      ];
  const type = (typed: Typed): void => {
    setError(undefined);
    onType(typed);
  };
  const value = {
    value: text,
    error,
    disabled,
    onChange: (event: { currentTarget: { value: string } }) => type({ action, text: event.currentTarget.value }),
  };
  const hasList = isService || action === 'set_reseller';
  return (
    <form
      id={id}
      noValidate
      className="grid items-start gap-4 sm:grid-cols-2"
      onSubmit={(event) => {
        event.preventDefault();
        const choice = choiceOf(action, text, options);
        if (typeof choice !== 'string') return onPreview(choice);
        setError(choice);
        event.currentTarget.querySelector<HTMLElement>('[name=value]')?.focus();
      }}
    >
      <SelectField
        label={t`Action`}
        hint={hints()[action]}
        value={action}
        disabled={disabled}
        onChange={(event) => type({ action: event.currentTarget.value as BulkAction, text: '' })}
      >
        {Object.entries(actionLabels())
          .filter(([name]) => mayChooseReseller || name !== 'set_reseller')
          .map(([name, label]) => (
            <option key={name} value={name}>
              {label}
            </option>
          ))}
      </SelectField>
      {action === 'add_days' ? <TextField name="value" label={t`Days`} inputMode="numeric" {...value} /> : null}
      {hasList && list.data === undefined ? <NotLoaded {...notLoaded(list)} /> : null}
      {hasList && list.data !== undefined ? (
        <SelectField name="value" label={isService ? t`New service` : t`New reseller`} {...value}>
          <option value="">{t`Choose…`}</option>
          {options.map((option) => (
            <option key={option.id} value={option.id} dir="auto">
              {option.name}
            </option>
          ))}
        </SelectField>
      ) : null}
      {text === '' ? null : <Unsaved />}
    </form>
  );
}
