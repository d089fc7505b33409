/** Makes API tokens, and says what is stored of them: never the token itself. */
import { hash, randomBytes } from 'node:crypto';
import { TOKEN_PREFIX, type NewToken, type TokenRow } from '@proxpanel/contracts/accounts/api-tokens';

export const DAY_MS = 86_400_000;

/** A fast hash is enough, because 256 random bits cannot be guessed. */
export function hashToken(token: string): string {
  return hash('sha256', token, 'hex');
}

export function makeToken(
  { name, scopes, expires_in_days: days }: NewToken,
  origin: Pick<TokenRow, 'id' | 'created_by' | 'owner'>,
  nowMs: number,
): { token: string; row: TokenRow } {
  const token = TOKEN_PREFIX + randomBytes(32).toString('hex');
  const row = {
    ...origin,
    name: name.normalize(),
    scopes: [...new Set(scopes)],
    token_hash: hashToken(token),
    created_at: new Date(nowMs).toISOString(),
    expires_at: new Date(nowMs + days * DAY_MS).toISOString(),
  };
  return { token, row };
}
