/** Reads a subscriber's user name (docs/api.md#values). */
import { z } from 'zod';
import { missing } from '../panel/primitives.ts';
import { normalizeTyped } from './text.ts';

/** It may be a MAC address or a phone number. The case stays, because RADIUS tells `Anna` from `anna`. */
export const subscriberNameSchema = z
  .string({ error: missing('The user name') })
  .overwrite(normalizeTyped)
  .min(1, 'The user name is empty.')
  .max(64, 'The user name may have at most 64 characters.')
  .regex(/^[A-Za-z0-9._@:+-]+$/, 'The user name may hold only Latin letters, digits and . _ @ : + -');
