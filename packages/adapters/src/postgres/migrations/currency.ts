/**
 * Gives each invoice and payment its own currency (docs/panel.md#currencies).
 *
 * The default is a STABLE function. So PostgreSQL calls it once for all existing rows, and writes none of them. Later it calls it for
 * each insert that names no currency, such as one by SQL or by 2.2.0.
 */
export const CURRENCY = [
  // It has its owner's rights, because a role that may insert invoices need not be allowed to read the settings.
  `CREATE OR REPLACE FUNCTION panel_currency() RETURNS text LANGUAGE sql STABLE SECURITY DEFINER SET search_path = public, pg_temp
     AS 'SELECT currency FROM panel_settings'`,
  'ALTER TABLE invoices ADD COLUMN IF NOT EXISTS currency text NOT NULL DEFAULT panel_currency()',
  'ALTER TABLE reseller_transactions ADD COLUMN IF NOT EXISTS currency text NOT NULL DEFAULT panel_currency()',
] as const;
