/** The values of the subscriber form, and how they become a request. */
import { t } from '@lingui/core/macro';
import type { BodyInputOf } from '@proxpanel/contracts/api/endpoints';
import { fixedIpSchema } from '@proxpanel/contracts/panel/fixed-ip';
import { subscriberNameSchema } from '@proxpanel/contracts/values/name';
import {
  changeSubscriberBodySchema,
  subscriberPasswordSchema,
  type Subscriber,
} from '@proxpanel/contracts/panel/subscribers';
import { z } from 'zod';
import { textAreaText } from '../../../ui/field.tsx';
import { chosenId, dayTimeValue, optionalTime, unlessEmpty } from '../../../api/typed-fields.ts';

/** A choice of its own, because it gives no speed limit and no end. An empty value means that nothing is chosen yet. */
export const NO_SERVICE = 'none';

export const subscriberFormSchema = z.object({
  username: subscriberNameSchema,
  password: unlessEmpty(subscriberPasswordSchema),
  service_id: z
    .string()
    .min(1, { error: () => t`Choose a service.` })
    .transform((text) => (text === NO_SERVICE ? null : Number(text))),
  reseller_id: chosenId,
  expires_at: optionalTime,
  fixed_ip: z
    .string()
    .transform((text) => (text.trim() === '' ? null : text))
    .pipe(fixedIpSchema.nullable()),
  is_active: z.boolean(),
  note: changeSubscriberBodySchema.shape.note.unwrap(),
});

export type SubscriberValues = z.input<typeof subscriberFormSchema>;
export type SubscriberOutput = z.output<typeof subscriberFormSchema>;

/**
 * Returns the form's first values. The server never sends the password, so its field is empty. Empty keeps the old password.
 */
export function valuesOf(subscriber: Subscriber | null): SubscriberValues {
  return {
    username: subscriber?.username ?? '',
    password: '',
    service_id: subscriber === null ? '' : String(subscriber.service_id ?? NO_SERVICE),
    reseller_id: String(subscriber?.reseller_id ?? ''),
    expires_at: dayTimeValue(subscriber?.expires_at ?? null),
    fixed_ip: subscriber?.fixed_ip ?? '',
    is_active: subscriber?.is_active ?? true,
    note: textAreaText(subscriber?.note ?? ''),
  };
}

/**
 * Returns the request for a new subscriber. Without an expiry, the server uses the service's validity. Only an admin may
 * choose the reseller.
 */
export function createBody(output: SubscriberOutput, seesAll: boolean): BodyInputOf<'createSubscriber'> {
  const { expires_at, reseller_id, fixed_ip, ...rest } = output;
  return {
    ...rest,
    ...(expires_at === null ? {} : { expires_at }),
    ...(fixed_ip === null ? {} : { fixed_ip }),
    ...(seesAll ? { reseller_id } : {}),
  };
}
