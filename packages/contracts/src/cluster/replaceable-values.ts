/** The unique values of the panel's tables. If main has given one to another row, an admin may choose another (docs/failover.md#decisions). */
import type { ZodType } from 'zod';
import { tokenNameSchema } from '../accounts/api-tokens.ts';
import { fixedIpSchema } from '../panel/fixed-ip.ts';
import { routerAddressSchema } from '../panel/nas.ts';
import { accountNameSchema, lineSchema } from '../panel/primitives.ts';
import { subscriberNameSchema } from '../values/name.ts';

const nameSchema = lineSchema('The name', 100);

const SCHEMAS = new Map<string, ZodType<string | null>>([
  ['subscribers username', subscriberNameSchema],
  ['subscribers fixed_ip', fixedIpSchema.nullable()],
  ['services name', nameSchema],
  ['bandwidth_rules name', nameSchema],
  ['nas_devices name', nameSchema],
  ['nas_devices address', routerAddressSchema],
  ['users username', accountNameSchema],
  ['api_tokens name', tokenNameSchema],
]);

/** Returns the rule of the column's own form. undefined: the column takes no other value. */
export function replacementSchemaOf(table: string, column: string): ZodType<string | null> | undefined {
  return SCHEMAS.get(`${table} ${column}`);
}
