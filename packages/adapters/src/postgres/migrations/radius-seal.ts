/**
 * How the database encrypts and decrypts passwords and secrets. The panel encrypts with AES-256-GCM, which pgcrypto does not
 * have. So the database encrypts in a second form, which both can read (`panel/src/seal-column.ts`): AES-256-CBC, and then
 * HMAC-SHA-256 over everything before it. The first byte says which form it is.
 */
import { OPEN_GCM } from './panel-migration.ts';

/** Two keys, because one key must not do two tasks. */
const KEY = `
  CREATE OR REPLACE FUNCTION panel_key(task text) RETURNS bytea LANGUAGE sql STABLE PARALLEL SAFE AS $$
    SELECT hmac(task::bytea, decode(current_setting('proxpanel.encryption_key', true), 'hex'), 'sha256')
  $$`;

const SEAL = `
  CREATE OR REPLACE FUNCTION panel_seal(clear text) RETURNS bytea LANGUAGE plpgsql AS $$
  DECLARE
    nonce bytea := gen_random_bytes(16);
    sealed bytea;
  BEGIN
    PERFORM panel_require_key();
    sealed := '\\x02'::bytea || nonce || encrypt_iv(convert_to(clear, 'UTF8'), panel_key('encrypt'), nonce, 'aes-cbc/pad:pkcs');
    RETURN sealed || hmac(sealed, panel_key('authenticate'), 'sha256');
  END $$`;

/** Returns null without the key, with another key, and for a second form of which a byte was changed. */
const OPEN = `
  CREATE OR REPLACE FUNCTION panel_open(sealed bytea) RETURNS text LANGUAGE plpgsql STABLE PARALLEL SAFE AS $$
  DECLARE
    key bytea := decode(coalesce(current_setting('proxpanel.encryption_key', true), ''), 'hex');
    enciphered bytea := substr(sealed, 14, greatest(0, length(sealed) - 29));
    stream bytea := '';
    signed bytea;
  BEGIN
    IF length(key) <> 32 OR sealed IS NULL OR length(sealed) < 30 THEN RETURN NULL; END IF;
    IF get_byte(sealed, 0) = 2 THEN
      signed := substr(sealed, 1, length(sealed) - 32);
      IF hmac(signed, panel_key('authenticate'), 'sha256') <> substr(sealed, length(signed) + 1) THEN RETURN NULL; END IF;
      RETURN convert_from(
        decrypt_iv(substr(signed, 18), panel_key('encrypt'), substr(signed, 2, 16), 'aes-cbc/pad:pkcs'), 'UTF8');
    END IF;
${OPEN_GCM}    RETURN convert_from(enciphered, 'UTF8');
  EXCEPTION WHEN character_not_in_repertoire THEN
    -- Another key than the one that it was sealed with.
    RETURN NULL;
  END $$`;

export const RADIUS_SEAL = [KEY, SEAL, OPEN] as const;
