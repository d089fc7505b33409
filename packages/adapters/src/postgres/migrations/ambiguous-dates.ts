/** Refuses an `Expiration` such as 03/04/2031, unless its writer has said which number is the day (docs/api.md#dates-in-sql). */

/** The SET clause gives the caller's DateStyle back at the end. */
const PARSE_TIME_AS = `
  CREATE OR REPLACE FUNCTION panel_parse_time_as(written text, in_zone text, date_order text) RETURNS timestamptz
    LANGUAGE plpgsql STABLE SET DateStyle = 'ISO' AS $$
  BEGIN
    PERFORM set_config('DateStyle', date_order, true);
    RETURN panel_parse_time(written, in_zone);
  END $$`;

/**
 * A DateStyle of the server or the database says nothing about the program: it usually comes from the machine's locale. The
 * command is in the message and not in the hint, because many drivers show only the message, and so does PostgreSQL's log.
 */
const TIME_OF = `
  CREATE OR REPLACE FUNCTION panel_time_of(written text) RETURNS timestamptz LANGUAGE plpgsql STABLE AS $$
  DECLARE
    chosen jsonb := (SELECT jsonb_object_agg(name, setting) FROM pg_settings
                      WHERE name IN ('TimeZone', 'DateStyle') AND source IN ('session', 'client', 'user', 'database user'));
    in_zone text := coalesce(chosen ->> 'TimeZone', panel_time_zone());
    parsed timestamptz := panel_parse_time(written, in_zone);
  BEGIN
    IF parsed IS NULL OR parsed < '1970-01-01Z' OR parsed >= '9999-01-01Z' THEN
      PERFORM panel_refuse(format('"%s" is no time.', written), 'Write for example: 31 Dec 2026 23:59:59', '22007');
    END IF;
    IF chosen ->> 'DateStyle' IS NULL
       AND (parsed <> panel_parse_time_as(written, in_zone, 'MDY') OR parsed <> panel_parse_time_as(written, in_zone, 'DMY')) THEN
      PERFORM panel_refuse(
        format('"%s" does not say which number is the day. If the month comes first, run: ALTER ROLE %I SET DateStyle = ''ISO, MDY''',
               written, session_user),
        'If the day comes first, use ''ISO, DMY''. Then connect again. Or write for example: 2026-12-31', '22007');
    END IF;
    RETURN parsed;
  END $$`;

export const AMBIGUOUS_DATES = [PARSE_TIME_AS, TIME_OF] as const;
