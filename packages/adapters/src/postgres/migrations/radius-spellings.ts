/** The dates and user names that other programs may write into `radcheck` (docs/api.md#dates-in-sql). */
import { WRITE_RADCHECK } from './radius-writes.ts';

/**
 * Eight digits are a date, not seconds of the early 1970s. Fewer are refused: a spreadsheet counts days so. A dotted date gets
 * its month's name, so that DateStyle cannot swap day and month.
 */
const PARSE_TIME = `
  CREATE OR REPLACE FUNCTION panel_parse_time(written text, in_zone text) RETURNS timestamptz LANGUAGE plpgsql STABLE SET TimeZone = 'UTC' AS $$
  DECLARE
    typed text := btrim(written, E' \\t\\r\\n');
    dotted text[] := regexp_match(typed, '^(|.*\\s)(\\d{1,2})\\. ?(0?[1-9]|1[0-2])\\. ?(\\d{2,4}.*)$');
  BEGIN
    PERFORM set_config('TimeZone', in_zone, true);
    IF typed ~ '^\\d{1,7}$' THEN RETURN NULL; END IF;
    IF typed ~ '^\\d{9,11}$' THEN RETURN to_timestamp(typed::bigint); END IF;
    IF dotted IS NOT NULL THEN
      typed := concat_ws(' ', dotted[1], dotted[2], to_char(make_date(2000, dotted[3]::integer, 15), 'Mon'), dotted[4]);
    END IF;
    RETURN typed::timestamptz;
  EXCEPTION WHEN data_exception THEN RETURN NULL;
  END $$`;

export const RADIUS_SPELLINGS = [
  PARSE_TIME,
  // The same function, with the characters of MAC addresses and phone numbers in a name.
  WRITE_RADCHECK.replace('._@-]', '._@:+-]').replace('. _ @ -', '. _ @ : + -'),
] as const;
