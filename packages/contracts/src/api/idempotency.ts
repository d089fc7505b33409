/** The header that makes a write safe to repeat (docs/api.md#idempotency-keys). */
import { isForPeople, type Endpoint } from './endpoint.ts';

export const IDEMPOTENCY_HEADER = 'idempotency-key';
export const MAX_KEY_LENGTH = 255;

/** The cluster's operations and sign-outs have no single transaction that could hold a key. An import is repeatable as it is. */
const WITHOUT_KEY = /^\/api\/(cluster\/|subscribers\/import$|auth\/(logout$|sessions\/))/;

export function takesIdempotencyKey({ method, access, path }: Endpoint): boolean {
  return method !== 'GET' && isForPeople(access) && !WITHOUT_KEY.test(path);
}
