/** NAS devices: the routers that send RADIUS requests. Their secrets can be set, but no reply contains them. */
import { z } from 'zod';
import { lineSchema, missing, rowVersionSchema } from './primitives.ts';
import { timestampSchema } from '../primitives.ts';
import { DEFAULT_COA_PORT } from '../radius/coa.ts';
import { normalizeAddress } from '../values/address.ts';

export const nasTypeSchema = z.enum(['mikrotik', 'cisco', 'juniper', 'other']);

const fields = z.object({
  name: lineSchema('The name', 100),
  /** The address from which the router's RADIUS requests come, or a network in CIDR form. */
  address: z.union([z.ipv4(), z.ipv6(), z.cidrv4(), z.cidrv6()], {
    error: ({ input }) =>
      input === undefined
        ? 'The address is missing.'
        : 'The address must be an IP address or a network such as 10.0.0.0/24.',
  }),
  type: nasTypeSchema,
  ports: z.int().min(0).max(65_535).nullable(),
});

export const routerAddressSchema = z
  .string({ error: missing('The address') })
  .overwrite(normalizeAddress)
  .pipe(fields.shape.address);

/** Disconnect and CoA (docs/radius-setup.md#disconnect-and-coa). */
const coaFields = {
  coa_enabled: z.boolean(),
  /** Where requests go, for a router behind NAT. null: to the source of the session's accounting. */
  coa_address: z
    .string()
    .overwrite(normalizeAddress)
    .pipe(z.union([z.ipv4(), z.ipv6()], { error: 'The address for Disconnect and CoA must be one IP address.' }))
    .nullable(),
  coa_port: z.int().min(1).max(65_535),
};
/** Optional without a default, so that an older main gets no field that it would refuse. */
const givenCoaFields = z.object(coaFields).partial().shape;
export const COA_DEFAULTS = { coa_enabled: false, coa_address: null, coa_port: DEFAULT_COA_PORT } as const;

/** RADIUS allows any bytes, but a router's command line does not. So the secret may have only these characters. */
const radiusSecretSchema = z
  .string({ error: missing('The secret') })
  .min(8, 'The secret must have at least 8 characters.')
  .max(128, 'The secret may have at most 128 characters.')
  // FreeRADIUS adds a backslash before these two characters when it loads a router. Then its secret would differ from the
  // router's secret.
  .regex(
    /^[\x21-\x26\x28-\x5b\x5d-\x7e]+$/,
    "The secret may hold only printable ASCII characters without spaces, ' and \\.",
  );

export const nasSchema = fields.extend({
  id: z.int(),
  // An older main's reply lacks them.
  coa_enabled: coaFields.coa_enabled.default(COA_DEFAULTS.coa_enabled),
  coa_address: z.string().nullable().default(COA_DEFAULTS.coa_address),
  coa_port: coaFields.coa_port.default(COA_DEFAULTS.coa_port),
  created_at: timestampSchema,
  updated_at: timestampSchema,
  row_version: rowVersionSchema,
});
export type Nas = z.infer<typeof nasSchema>;

export const createNasBodySchema = fields
  .extend({
    address: routerAddressSchema,
    type: nasTypeSchema.default('mikrotik'),
    ports: fields.shape.ports.default(null),
    secret: radiusSecretSchema,
    ...givenCoaFields,
  })
  .strict();
export type CreateNasBody = z.infer<typeof createNasBodySchema>;

export const changeNasBodySchema = fields
  .partial()
  .extend({
    row_version: rowVersionSchema,
    address: routerAddressSchema.optional(),
    secret: radiusSecretSchema.optional(),
    ...givenCoaFields,
  })
  .strict();
export type ChangeNasBody = z.infer<typeof changeNasBodySchema>;

export const nasListReplySchema = z.object({
  devices: z.array(nasSchema),
  /** The address to which routers must send their requests now. */
  radius_address: z.string(),
});

/** The command that an admin pastes into one router. */
export const routerLineReplySchema = z.object({ name: z.string(), line: z.string() });

export const routerRecipeQuerySchema = z.object({
  /** The router whose switch and port for Disconnect and CoA apply. Missing: the recipe suits every router. */
  router_id: z.coerce.number().int().positive().optional(),
});
